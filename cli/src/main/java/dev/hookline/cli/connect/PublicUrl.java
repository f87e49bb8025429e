package dev.hookline.cli.connect;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Validates the base address of a server, and removes its trailing slashes. */
final class PublicUrl implements ITypeConverter<String> {
  private static final String PATH = "(:\\d{1,5})?(/[\\w.~/-]*)?";

  @Override
  public String convert(String text) {
    if (!text.matches("(https://[A-Za-z0-9.-]+|http://(127\\.0\\.0\\.1|localhost))" + PATH)) {
      throw new TypeConversionException(
          "must be https://HOST, with an optional port and path; http:// only for 127.0.0.1");
    }
    // People paste the address of a webhook.
    return text.replaceAll("/webhooks(/.*)?$|/+$", "");
  }
}
