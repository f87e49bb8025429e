package dev.hookline.cli.connect;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/**
 * Validates a server's base URL, which must use HTTPS unless the host is local. Removes trailing
 * slashes, and a path from {@code /webhooks} onwards.
 */
final class PublicUrlConverter implements ITypeConverter<String> {
  private static final String PATH = "(:\\d{1,5})?(/[\\w.~/-]*)?";

  @Override
  public String convert(String text) {
    if (!text.matches("(https://[A-Za-z0-9.-]+|http://(127\\.0\\.0\\.1|localhost))" + PATH)) {
      throw new TypeConversionException(
          "must be https://HOST, with an optional port and path; http:// only for 127.0.0.1");
    }
    // Also remove a webhook's path, because users often paste the whole webhook URL.
    return text.replaceAll("/webhooks(/.*)?$|/+$", "");
  }
}
