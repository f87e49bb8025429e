package dev.hookline.maintenance.erasure;

import java.lang.Character.UnicodeScript;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The offsets in a text at which a login, a name or an address can start and end.
 *
 * <p>A word ends at a space, at punctuation, and where the script changes, as in {@code annさん}.
 * However, a {@linkplain #isJoiner joiner} between two letters does not end it, so {@code
 * ann-marie} is one word. In a script that is written without spaces, a word can end after any
 * character.
 */
record WordBoundaries(BitSet starts, BitSet ends) {

  /**
   * The scripts in which a word can end after any character. Korean is included although it has
   * spaces, because it attaches particles to a name.
   */
  private static final Set<UnicodeScript> SCRIPTS_WITHOUT_SPACES =
      EnumSet.of(
          UnicodeScript.HAN,
          UnicodeScript.HIRAGANA,
          UnicodeScript.KATAKANA,
          UnicodeScript.HANGUL,
          UnicodeScript.THAI,
          UnicodeScript.LAO,
          UnicodeScript.KHMER,
          UnicodeScript.MYANMAR,
          UnicodeScript.TIBETAN);

  /**
   * Matches what follows the login in the branch name of an edit in the web UI, such as {@code
   * ann-patch-1}. GitLab inserts the base branch, as in {@code ann-main-patch-1}. Only the usual
   * base branches match, because {@code ann-marie-patch-1} belongs to ann-marie.
   */
  static final String WEB_EDIT = "(-(main|master|develop))?-patch-\\d";

  /**
   * Matches suffixes that providers append to a login, such as {@code -patch-1}, {@code .github.io}
   * and {@code .png}.
   */
  private static final Pattern PROVIDER_SUFFIX =
      Pattern.compile(WEB_EDIT + "|\\.git(hub|lab)\\.io\\b|\\.(png|git|keys|gpg)\\b");

  /**
   * Matches the start of a revert branch on GitHub, such as {@code revert-12-} in {@code
   * revert-12-ann-patch-1}. The original branch name follows, and may start with a login.
   */
  private static final Pattern PROVIDER_PREFIX = Pattern.compile("\\brevert-\\d+-");

  /** Finds the boundaries in a text, which must be in lower case. */
  static WordBoundaries of(String text) {
    BitSet starts = new BitSet();
    BitSet ends = new BitSet();
    for (int i = 0; i < text.length(); i++) {
      if (!isLetter(text, i)) {
        continue;
      }
      if (!continues(text, i, -1)) {
        starts.set(i);
      }
      // No word starts or ends within a run of ASCII letters and digits.
      while (isAsciiLetter(text.charAt(i))
          && i + 1 < text.length()
          && isAsciiLetter(text.charAt(i + 1))) {
        i++;
      }
      if (!continues(text, i, 1) || hasProviderSuffix(text, i + 1)) {
        ends.set(i + 1);
      }
    }
    if (text.contains("revert-")) {
      PROVIDER_PREFIX.matcher(text).results().forEach(prefix -> starts.set(prefix.end()));
    }
    return new WordBoundaries(starts, ends);
  }

  private static boolean hasProviderSuffix(String text, int index) {
    return !isLetter(text, index)
        && PROVIDER_SUFFIX.matcher(text).region(index, text.length()).lookingAt();
  }

  /**
   * Returns whether the word at {@code index} continues to the right (direction 1) or left (-1).
   */
  private static boolean continues(String text, int index, int direction) {
    int next = index + direction;
    if (next < 0 || next >= text.length()) {
      return false;
    }
    return isSameWord(text, index, isJoiner(text.charAt(next)) ? next + direction : next);
  }

  /** These characters join letters into one word, so that "ann" does not match in "ann-marie". */
  private static boolean isJoiner(char c) {
    return c == '-' || c == '_' || c == '.';
  }

  /**
   * Returns whether both characters are letters of the same script, and that script separates its
   * words by spaces.
   */
  static boolean isSameWord(String text, int index, int neighbour) {
    if (!isLetter(text, neighbour) || !isLetter(text, index)) {
      return false;
    }
    UnicodeScript script = scriptAt(text, index);
    UnicodeScript neighbourScript = scriptAt(text, neighbour);
    if (SCRIPTS_WITHOUT_SPACES.contains(script)
        || SCRIPTS_WITHOUT_SPACES.contains(neighbourScript)) {
      return false;
    }
    // An accent has the script INHERITED.
    return script == neighbourScript
        || script == UnicodeScript.INHERITED
        || neighbourScript == UnicodeScript.INHERITED;
  }

  /** Returns the script of a character. ASCII digits count as Latin, so "ann2" is one word. */
  private static UnicodeScript scriptAt(String text, int index) {
    int letter = codePointAt(text, index);
    return letter < 128 ? UnicodeScript.LATIN : UnicodeScript.of(letter);
  }

  /** Returns true for letters, digits and accents, as {@link Term#normalize} defines them. */
  private static boolean isLetter(String text, int index) {
    if (index < 0 || index >= text.length()) {
      return false;
    } else if (text.charAt(index) < 128) {
      return isAsciiLetter(text.charAt(index));
    }
    int letter = codePointAt(text, index);
    int type = Character.getType(letter);
    return Character.isLetterOrDigit(letter)
        || type == Character.NON_SPACING_MARK
        || type == Character.ENCLOSING_MARK
        || type == Character.COMBINING_SPACING_MARK;
  }

  private static boolean isAsciiLetter(char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z');
  }

  private static int codePointAt(String text, int index) {
    return Character.isLowSurrogate(text.charAt(index))
        ? text.codePointBefore(index + 1)
        : text.codePointAt(index);
  }
}
