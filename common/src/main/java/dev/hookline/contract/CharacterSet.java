package dev.hookline.contract;

/**
 * A set of ASCII characters, for validating names and ids. It is a lookup table, because every
 * event has several strings to check, and a regular expression would be slow.
 */
final class CharacterSet {

  private final boolean[] members = new boolean[128];

  /** Creates a set from a regular expression that matches one character, such as {@code [a-z]}. */
  CharacterSet(String regex) {
    for (char c = 0; c < members.length; c++) {
      members[c] = String.valueOf(c).matches(regex);
    }
  }

  /**
   * Returns whether a text consists only of characters in this set, and its length is within the
   * inclusive bounds. Returns false for null.
   */
  boolean matches(String text, int minLength, int maxLength) {
    if (text == null || text.length() < minLength || text.length() > maxLength) {
      return false;
    }
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c >= members.length || !members[c]) {
        return false;
      }
    }
    return true;
  }
}
