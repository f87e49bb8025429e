package dev.hookline.facts.deployment;

import static dev.hookline.facts.catalog.CatalogDefaults.PRE_RELEASE_WORDS;

import dev.hookline.facts.catalog.Glob;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * A tag name split around its version number. For example, cart-v1.2.0-rc.1 consists of {@code
 * cart-v}, {@code 1.2.0} and {@code -rc.1}.
 *
 * @param prefix the text before the version, in lower case
 * @param version numbers, separated by dots, underscores or dashes
 * @param suffix the text after the version, in lower case
 */
public record VersionTag(String prefix, String version, String suffix) {

  /** Sorts by version. A pre-release comes before its release. */
  static final Comparator<VersionTag> VERSION_ORDER =
      Comparator.comparing((VersionTag tag) -> numbers(tag.version), Arrays::compare)
          .thenComparing(tag -> !tag.isPreRelease())
          .thenComparing(tag -> words(tag.suffix).toString())
          .thenComparing(tag -> numbers(tag.suffix), Arrays::compare);

  /**
   * Matches a version with several numbers, as in {@code go1.21} and {@code curl-8_5_0}. In {@code
   * web3-1.0}, the 3 is part of the name.
   */
  private static final Pattern SEVERAL_NUMBERS =
      Pattern.compile(
          "\\d+(?:\\.\\d+)+|(?<![a-uw-z\\d])\\d+([_-])\\d+(?:\\1\\d+)*(?![.\\d]*\\.\\d)");

  /**
   * Matches a version with a single number, as in {@code v2rc1} and {@code live-7}, but not digits
   * in a commit hash.
   */
  private static final Pattern ONE_NUMBER =
      Pattern.compile("(?<=v)(?<![a-z]v)\\d+|(?<![a-z\\d])\\d+(?![a-z\\d])");

  /**
   * Matches a short pre-release suffix: Python's alpha or beta, as in 5.0b1 (PEP 440), or a
   * milestone, as in 1.1-M1.
   */
  private static final Pattern SHORT_PRE_RELEASE = Pattern.compile("[ab]\\d+|[-.]?m\\d+");

  private static final Pattern WORD = Pattern.compile("[a-z]+");
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  /** Splits a tag's name. Returns nothing if it has no version. */
  public static Optional<VersionTag> parse(String tag) {
    String name = tag.toLowerCase(Locale.ROOT);
    return SEVERAL_NUMBERS
        .matcher(name)
        .results()
        .findFirst()
        .or(() -> ONE_NUMBER.matcher(name).results().findFirst())
        .map(
            version ->
                new VersionTag(
                    name.substring(0, version.start()),
                    version.group(),
                    name.substring(version.end())));
  }

  /** Returns whether a word such as {@code rc} or {@code beta} follows the version. */
  public boolean isPreRelease() {
    return !preReleaseWords().isEmpty();
  }

  /**
   * Returns whether a pattern contains the word that makes this tag a pre-release, such as {@code
   * rc}.
   */
  boolean hasPreReleaseWordIn(Glob glob) {
    // Skip the tag's prefix: in next-*, "next" is a package name and not a pre-release word.
    String pattern = glob.text().toLowerCase(Locale.ROOT);
    int prefixLength = Arrays.mismatch(pattern.toCharArray(), prefix.toCharArray());
    return words(pattern.substring(Math.max(0, prefixLength))).stream()
        .anyMatch(preReleaseWords()::contains);
  }

  /**
   * Returns the product name before the version: {@code cart} for {@code cart-v1.2}, and an empty
   * string for {@code v1.2}.
   */
  String product() {
    int end = prefix.length();
    if (prefix.endsWith("v") && (end == 1 || !Character.isLetter(prefix.charAt(end - 2)))) {
      end--;
    }
    while (end > 0 && !Character.isLetterOrDigit(prefix.charAt(end - 1))) {
      end--;
    }
    return prefix.substring(0, end);
  }

  /**
   * Returns whether the tag has a plain counter instead of a version, such as {@code build-7}. A
   * single number after a {@code v}, as in {@code v7}, is a version.
   */
  public boolean isCounter() {
    return NUMBER.matcher(version).matches() && !prefix.endsWith("v");
  }

  /** Returns whether the tag has no suffix other than build metadata such as {@code +b7}. */
  boolean isPlain() {
    return suffix.isEmpty() || suffix.startsWith("+");
  }

  private List<String> preReleaseWords() {
    return SHORT_PRE_RELEASE.matcher(suffix).matches()
        ? words(suffix)
        : words(suffix).stream().filter(PRE_RELEASE_WORDS::contains).toList();
  }

  private static List<String> words(String text) {
    return WORD.matcher(text).results().map(MatchResult::group).toList();
  }

  private static BigInteger[] numbers(String text) {
    return NUMBER
        .matcher(text)
        .results()
        .map(number -> new BigInteger(number.group()))
        .toArray(BigInteger[]::new);
  }
}
