package dev.hookline.contract;

import java.util.Optional;

/** The supported media types of a webhook body. */
public enum ContentType {
  /** The whole body is JSON. */
  JSON("application/json"),
  /** The JSON is in the form's {@code payload} field, as GitHub can be configured to send it. */
  FORM("application/x-www-form-urlencoded");

  private final String wireName;

  ContentType(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the media type without parameters. */
  public String wireName() {
    return wireName;
  }

  /**
   * Parses a Content-Type header (RFC 9110, section 8.3). Ignores case and parameters such as
   * charset.
   *
   * @param header may be null
   * @return empty if the type is not supported
   */
  public static Optional<ContentType> ofHeader(String header) {
    if (header == null) {
      return Optional.empty();
    }
    int end = header.indexOf(';');
    String type = (end < 0 ? header : header.substring(0, end)).strip();
    for (ContentType candidate : values()) {
      if (candidate.wireName.equalsIgnoreCase(type)) {
        return Optional.of(candidate);
      }
    }
    return Optional.empty();
  }
}
