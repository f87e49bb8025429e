package dev.hookline.facts.catalog;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A case-insensitive wildcard pattern from the catalog, in which {@code *} matches any text. The
 * special form {@code * prod *} matches any name that contains {@code prod} as a word, such as
 * {@code aws-prod}, {@code deployProd} and {@code prod2}.
 *
 * @param text the pattern as written, with its {@code !} if it excludes
 * @param literals the texts between the asterisks, in lower case
 * @param isWord whether it has the form {@code * prod *}
 */
public record Glob(String text, List<String> literals, boolean isWord) {

  private static final Pattern WORD_FORM = Pattern.compile("\\* ([^*]+) \\*");

  /**
   * Matches word boundaries: punctuation, a switch between letters and digits, and camel case as in
   * {@code deployProd} and {@code AWSProd}.
   */
  private static final Pattern WORD_BOUNDARY =
      Pattern.compile(
          "[^\\p{L}\\d]+|(?<=\\d)(?=\\p{L})|(?<=\\p{L})(?=\\d)"
              + "|(?<=\\p{Ll})(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll})");

  /** Parses a pattern. This never fails, because any string is a valid pattern. */
  public static Glob of(String text) {
    String body = (text.startsWith("!") ? text.substring(1) : text).toLowerCase(Locale.ROOT);
    Matcher word = WORD_FORM.matcher(body);
    boolean isWord = word.matches();
    // The pattern's words are split like a name's, so that "* sev1 *" finds sev1.
    String form = isWord ? "*" + words(word.group(1)) + "*" : body;
    return new Glob(text, List.of(form.split("\\*", -1)), isWord);
  }

  /** Returns whether this is an exclusion, which is a pattern that starts with {@code !}. */
  public boolean excludes() {
    return text.startsWith("!");
  }

  /**
   * Returns whether a name matches this pattern. The {@code !} of an exclusion is ignored, so
   * {@code !dev} matches {@code dev}.
   */
  public boolean matches(String name) {
    String lowerCase = name.toLowerCase(Locale.ROOT);
    if (!isWord) {
      return matchesLiterals(lowerCase);
    }
    // A capital may start a word, as in deployProd, or stand inside a word, as in GitHub.
    return matchesLiterals(words(name).toLowerCase(Locale.ROOT))
        || matchesLiterals(words(lowerCase));
  }

  private boolean matchesLiterals(String lowerCase) {
    String first = literals.get(0);
    if (literals.size() == 1) {
      return lowerCase.equals(first);
    }
    if (!lowerCase.startsWith(first)) {
      return false;
    }
    int position = first.length();
    for (String literal : literals.subList(1, literals.size() - 1)) {
      int found = lowerCase.indexOf(literal, position);
      if (found < 0) {
        return false;
      }
      position = found + literal.length();
    }
    String last = literals.get(literals.size() - 1);
    return lowerCase.endsWith(last) && position + last.length() <= lowerCase.length();
  }

  /**
   * Returns the longest literal that every matching name must contain, in lower case. It may be
   * empty.
   */
  String longestLiteral() {
    return (isWord ? Stream.of(literals.get(1).split(" ", -1)) : literals.stream())
        .max(Comparator.comparingInt(String::length))
        .orElse("");
  }

  /** Returns the words of a name, with one space before and after each. */
  private static String words(String name) {
    return WORD_BOUNDARY.matcher(" " + name + " ").replaceAll(" ");
  }

  @Override
  public String toString() {
    return text;
  }
}
