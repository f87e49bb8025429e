package dev.hookline.contract;

/**
 * The deduplication key of an event: {@code org:source:eventId}. It depends only on the delivery,
 * so retries, redeliveries and replays have the same identity.
 *
 * @param org the configured organisation: 1 to 64 of {@code a-z 0-9 _ -}, starting with a letter or
 *     digit
 * @param source the provider's name: 1 to 32 of {@code a-z 0-9 -}, starting with a letter or digit
 * @param eventId the provider's id of the event, or a hash if it has none: 1 to 255 printable ASCII
 *     characters without spaces
 */
public record EventIdentity(String org, String source, String eventId) {
  /** The maximum length of an organisation's name, in characters. */
  public static final int MAX_ORG_LENGTH = 64;

  /** The maximum length of an event id, in characters. */
  public static final int MAX_EVENT_ID_LENGTH = 255;

  private static final int MAX_SOURCE_LENGTH = 32;
  private static final CharacterSet ORG = new CharacterSet("[a-z0-9_-]");
  private static final CharacterSet SOURCE = new CharacterSet("[a-z0-9-]");
  private static final CharacterSet EVENT_ID = new CharacterSet("[!-~]");

  /**
   * Validates the fields.
   *
   * @throws IllegalArgumentException if a field is too long, empty or has an invalid character
   */
  public EventIdentity {
    if (!isOrg(org)) {
      throw new IllegalArgumentException(
          "org must be 1 to 64 characters of a-z, 0-9, _ and -, starting with a letter or digit; got "
              + quote(org));
    }
    if (!isSource(source)) {
      throw new IllegalArgumentException(
          "source must be 1 to 32 characters of a-z, 0-9 and -, starting with a letter or digit; got "
              + quote(source));
    }
    if (!isEventId(eventId)) {
      throw new IllegalArgumentException(
          "event id must be 1 to 255 printable ASCII characters without spaces; got "
              + quote(eventId));
    }
  }

  /** Returns whether the text is a valid organisation name; false for null. */
  public static boolean isOrg(String org) {
    return ORG.matches(org, 1, MAX_ORG_LENGTH) && Character.isLetterOrDigit(org.charAt(0));
  }

  /**
   * Returns whether the text is a valid source name; false for null. The provider need not exist.
   */
  public static boolean isSource(String source) {
    return SOURCE.matches(source, 1, MAX_SOURCE_LENGTH) && source.charAt(0) != '-';
  }

  /** Returns whether the text is a valid event id; false for null. */
  public static boolean isEventId(String eventId) {
    return EVENT_ID.matches(eventId, 1, MAX_EVENT_ID_LENGTH);
  }

  /**
   * Parses the result of {@link #toString()}. Only the event id may contain colons.
   *
   * @throws IllegalArgumentException if the text is not a valid identity
   */
  public static EventIdentity parse(String text) {
    int first = text == null ? -1 : text.indexOf(':');
    int second = first < 0 ? -1 : text.indexOf(':', first + 1);
    if (second < 0) {
      throw new IllegalArgumentException("identity must be org:source:eventId; got " + quote(text));
    }
    return new EventIdentity(
        text.substring(0, first), text.substring(first + 1, second), text.substring(second + 1));
  }

  /** Returns {@code org:source:eventId}, as used in Kafka keys, Redis keys and logs. */
  @Override
  public String toString() {
    return org + ":" + source + ":" + eventId;
  }

  private static String quote(String text) {
    if (text == null) {
      return "null";
    }
    String head = text.length() > 80 ? text.substring(0, 80) + "…" : text;
    return "'" + head.replaceAll("\\p{Cntrl}", "?") + "'";
  }
}
