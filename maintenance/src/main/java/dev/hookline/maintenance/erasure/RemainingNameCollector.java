package dev.hookline.maintenance.erasure;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Collects examples of the strings that will still contain a person's name after the erasure, such
 * as {@code feature/ann-cache} or {@code Müller, Ann}. The search is looser than the {@link
 * Scrubber}: it finds parts of words and parts of a name, and it ignores accents. Not thread-safe.
 */
public final class RemainingNameCollector {

  private static final int MAX_EXAMPLES = 100;

  /** Keeps one frequent word, such as {@code main}, from displacing all other examples. */
  private static final int MAX_EXAMPLES_PER_WORD = 10;

  /**
   * The minimum length at which a name also matches inside a word. A shorter name would match too
   * often, such as "ann" in "planning".
   */
  private static final int MIN_SUBSTRING_CHARS = 5;

  private static final int MIN_SUBSTRING_DIGITS = 7;
  private static final int MAX_CONTEXT_CHARS = 40;

  /** Matches a hash or a UUID, in which a name such as {@code ada} can occur by chance. */
  private static final Pattern HEX_ID =
      Pattern.compile("\\p{XDigit}{32,}+|\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}");

  private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\p{Cf}\\p{Cs}]");

  private final List<String> names;
  private final boolean seeksNumbers;
  private final Set<String> examples = new LinkedHashSet<>();
  private final Map<String, Integer> examplesByWord = new HashMap<>();
  private boolean isTruncated;

  RemainingNameCollector(List<Term> terms) {
    this.names =
        terms.stream()
            .flatMap(term -> namesIn(fold(term.text())))
            .filter(name -> !name.matches("\\p{ASCII}?\\.?"))
            .distinct()
            .toList();
    this.seeksNumbers = names.stream().anyMatch(NumberNotation::isNumber);
  }

  /**
   * Returns the words of a term. For a phone number, it adds the plain digits without leading
   * zeros, because a sender may store it as a number.
   */
  private static Stream<String> namesIn(String term) {
    Stream<String> words = Arrays.stream(term.split("[\\s,]+", -1));
    String number = term.replaceAll("[\\s()/-]", "").replaceFirst("^0+", "");
    return NumberNotation.isNumber(number) ? Stream.concat(words, Stream.of(number)) : words;
  }

  /** Returns what it searches for, in lower case and without accents. */
  List<String> names() {
    return names;
  }

  /** Returns whether any of the names is a number, so that numeric values must be searched too. */
  boolean seeksNumbers() {
    return seeksNumbers;
  }

  /** Returns up to 100 distinct excerpts, in the order in which they were found. */
  public List<String> examples() {
    return List.copyOf(examples);
  }

  /** Returns whether more matches were found than {@link #examples} lists. */
  public boolean isTruncated() {
    return isTruncated;
  }

  /**
   * Collects examples of the person's name from a value in which erased strings were already
   * replaced.
   *
   * @param place where the value is stored; it is shown next to a matching number, which has no
   *     surrounding text
   */
  void search(String value, String place) {
    JsonStrings.replace(
        value,
        () -> FieldRole.TEXT,
        (string, role) -> {
          String text = DecodedText.of(string).text();
          searchText(text, place);
          if (seeksNumbers) {
            NumberNotation.findNotPlain(text)
                .forEach(number -> searchText(NumberNotation.plain(number), place));
          }
          return string;
        },
        seeksNumbers);
  }

  private void searchText(String text, String place) {
    String folded = fold(text);
    for (String name : names) {
      for (int start = folded.indexOf(name); start >= 0; start = folded.indexOf(name, start + 1)) {
        int end = start + name.length();
        if (seeksNumbers && isInLongerNumber(text, start, end)) {
          continue;
        }
        if (name.length() >= MIN_SUBSTRING_CHARS
            || (isWholeWord(text, start, end) && !isInHexId(text, start, end))) {
          String suffix = NumberNotation.isNumber(name) ? " (in " + place + ")" : "";
          add(wordAround(folded, start, end) + suffix, excerpt(text, start, end) + suffix);
        }
      }
    }
  }

  /**
   * Returns whether the match is a short number inside a longer one, such as 4711 in 1947110. Such
   * matches occur by chance in ids and timestamps, and would displace the useful examples.
   */
  private static boolean isInLongerNumber(String text, int start, int end) {
    return end - start < MIN_SUBSTRING_DIGITS
        && NumberNotation.isNumber(text.substring(start, end))
        && ((start > 0
                && text.charAt(start - 1) != '0'
                && Character.isDigit(text.charAt(start - 1)))
            || (end < text.length() && Character.isDigit(text.charAt(end))));
  }

  /** Returns whether the match is a whole word. Digits end a word here, so "ann" matches "ann2". */
  private static boolean isWholeWord(String text, int start, int end) {
    return !(WordBoundaries.isSameWord(text, start, start - 1)
            && Character.isLetter(text.charAt(start - 1)))
        && !(WordBoundaries.isSameWord(text, end - 1, end)
            && Character.isLowerCase(text.charAt(end)));
  }

  private static boolean isInHexId(String text, int start, int end) {
    return HEX_ID
        .matcher(text)
        .region(
            Math.max(0, start - MAX_CONTEXT_CHARS),
            Math.min(text.length(), end + MAX_CONTEXT_CHARS))
        .results()
        .anyMatch(id -> id.start() <= start && end <= id.end());
  }

  private void add(String word, String excerpt) {
    if (examples.contains(excerpt)) {
      return;
    }
    if (examples.size() < MAX_EXAMPLES
        && examplesByWord.merge(word, 1, Integer::sum) <= MAX_EXAMPLES_PER_WORD) {
      examples.add(excerpt);
    } else {
      isTruncated = true;
    }
  }

  /**
   * Returns the matched name with its adjacent characters. Examples are grouped by this text, so
   * {@code ann_wip} and {@code ann.yaml} fall into different groups.
   */
  private static String wordAround(String text, int start, int end) {
    int from = start > 0 && text.charAt(start - 1) != ' ' ? start - 1 : start;
    int to = end < text.length() && text.charAt(end) != ' ' ? end + 2 : end;
    return text.substring(from, Math.min(text.length(), to));
  }

  /**
   * Returns the name with the surrounding text. Control characters become spaces, because payloads
   * are untrusted and the result is printed to a terminal.
   */
  private static String excerpt(String text, int start, int end) {
    int from = Math.max(0, start - MAX_CONTEXT_CHARS);
    int to = Math.min(text.length(), end + MAX_CONTEXT_CHARS);
    String excerpt = INVISIBLE.matcher(text.substring(from, to)).replaceAll(" ").strip();
    return (from > 0 ? "..." : "") + excerpt + (to < text.length() ? "..." : "");
  }

  /** Converts a text to lower case without accents or full-width forms, keeping all offsets. */
  private static String fold(String text) {
    char[] chars = text.toCharArray();
    for (int i = 0; i < chars.length; i++) {
      if (chars[i] > 127 && (Character.isLowerCase(chars[i]) || Character.isUpperCase(chars[i]))) {
        chars[i] = Normalizer.normalize(String.valueOf(chars[i]), Normalizer.Form.NFKD).charAt(0);
      }
      chars[i] = Character.toLowerCase(Character.toUpperCase(chars[i]));
    }
    return new String(chars);
  }
}
