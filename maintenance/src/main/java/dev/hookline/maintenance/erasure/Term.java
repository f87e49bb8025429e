package dev.hookline.maintenance.erasure;

import dev.hookline.model.Placeholders;
import java.text.Normalizer;
import java.util.regex.Pattern;

/**
 * One string to erase.
 *
 * @param text a login, name or address as {@link #normalize} returns it
 * @param isWord whether it is also an ordinary word, such as {@code main}. It is then replaced only
 *     where it identifies the person
 * @param origin where it was found, for the preview
 */
public record Term(String text, boolean isWord, String origin) {

  /** The maximum length of an e-mail address (RFC 5321). */
  static final int MAX_LENGTH = 254;

  /**
   * The {@link #origin} of a string that the user gave, as opposed to one that the search found.
   */
  static final String GIVEN = "given";

  private static final Pattern EDGES =
      Pattern.compile("^[^\\p{L}\\p{Nd}\\p{M}]+|[^\\p{L}\\p{Nd}\\p{M}]+$");

  /**
   * Matches logins and addresses that belong to no person, such as {@code ghost} (GitHub's deleted
   * user), bots, and {@code noreply@} addresses.
   */
  private static final Pattern NOBODY =
      Pattern.compile("ghost|unknown|redacted|github|web-flow|.*\\[bot.*|(no-?reply|root)@.*");

  /**
   * Returns the text composed (NFC) and in lower case, without spaces and punctuation at its ends.
   */
  public static String normalize(String text) {
    return lower(EDGES.matcher(Normalizer.normalize(text, Normalizer.Form.NFC)).replaceAll(""));
  }

  /** Converts to lower case. Unlike {@link String#toLowerCase}, it keeps the length. */
  static String lower(String text) {
    char[] chars = text.toCharArray();
    for (int i = 0; i < chars.length; i++) {
      chars[i] = Character.toLowerCase(chars[i]);
    }
    return new String(chars);
  }

  /**
   * Returns whether a normalized text may be erased. Empty or overlong texts, placeholders, and
   * names that belong to no person, such as bots, may not.
   */
  static boolean isErasable(String text) {
    return !text.isEmpty()
        && text.length() <= MAX_LENGTH
        && !NOBODY.matcher(text).matches()
        && !Placeholders.occursIn(text);
  }

  /** Returns whether a text is neither an address nor a name of several words. */
  static boolean isSingleWord(String text) {
    return text.indexOf(' ') < 0 && text.indexOf('@') < 0;
  }
}
