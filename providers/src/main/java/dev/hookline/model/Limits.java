package dev.hookline.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.UUID;

/**
 * The size limits for the fields of a {@link ModelObject}. A value over its limit is truncated,
 * never rejected. Lengths are in UTF-16 chars. Applying a limit twice changes nothing.
 */
public final class Limits {
  /** The maximum length of an id, a commit hash or a ref. */
  public static final int MAX_ID_LENGTH = 255;

  /** The maximum length of a title or a name. */
  public static final int MAX_TEXT_LENGTH = 300;

  /** The maximum length of a URL. */
  public static final int MAX_URL_LENGTH = 2048;

  /** The maximum number of entries of a list, such as labels. */
  public static final int MAX_LIST_SIZE = 100;

  /** The maximum number of commits of a push. GitHub lists no more than this. */
  public static final int MAX_COMMITS = 2048;

  /** The maximum number of {@link ModelObject}s that are read from one event. */
  public static final int MAX_OBJECTS = MAX_COMMITS + 16;

  private Limits() {}

  /**
   * Truncates an id to {@link #MAX_ID_LENGTH}. A truncated id ends with a hash of the original, so
   * that two ids stay different.
   */
  public static String id(String id) {
    if (id.length() <= MAX_ID_LENGTH) {
      return id;
    }
    String hash = "~" + UUID.nameUUIDFromBytes(id.getBytes(UTF_8));
    return truncate(id, MAX_ID_LENGTH - hash.length()) + hash;
  }

  static String text(String text) {
    return truncate(text, MAX_TEXT_LENGTH);
  }

  static String url(String url) {
    return truncate(url, MAX_URL_LENGTH);
  }

  static List<String> list(List<String> list) {
    return list(list, MAX_LIST_SIZE, MAX_TEXT_LENGTH);
  }

  static List<String> list(List<String> list, int maxSize, int maxLength) {
    return list.isEmpty()
        ? List.of()
        : list.stream().limit(maxSize).map(entry -> truncate(entry, maxLength)).toList();
  }

  /** Truncates a text, but never within a surrogate pair. */
  private static String truncate(String text, int maxLength) {
    if (text.length() <= maxLength) {
      return text;
    }
    boolean splitsPair = Character.isHighSurrogate(text.charAt(maxLength - 1));
    return text.substring(0, splitsPair ? maxLength - 1 : maxLength);
  }
}
