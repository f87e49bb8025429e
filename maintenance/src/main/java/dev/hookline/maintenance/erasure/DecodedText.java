package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.text.Normalizer.Form.NFC;

import java.net.URLDecoder;
import java.text.Normalizer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A text in which JSON, URL and form escapes are decoded, normalized to Unicode NFC. It can map
 * each offset back to the original text.
 */
final class DecodedText {

  private static final Pattern LOOKS_LIKE_JSON = Pattern.compile("[\\s\\uFEFF]*+[{\\[]");
  private static final Pattern LOOKS_LIKE_FORM = Pattern.compile("[\\w.%\\[\\]-]++=[^\\s@]*+\\s*+");
  private static final Pattern JSON_ESCAPE =
      Pattern.compile("\\\\(u\\p{XDigit}{4}|[\"\\\\/bfnrt])");

  /** Matches one percent-encoded character in UTF-8. */
  private static final String PERCENT =
      "%[0-7]\\p{XDigit}|%[cdCD]\\p{XDigit}%[89abAB]\\p{XDigit}|%[eE]\\p{XDigit}(%[89abAB]\\p{XDigit}){2}"
          + "|%[fF][0-4](%[89abAB]\\p{XDigit}){3}";

  private static final Pattern URL_ESCAPE = Pattern.compile(PERCENT);
  private static final Pattern FORM_ESCAPE = Pattern.compile(PERCENT + "|\\+");
  private static final Pattern GRAPHEME = Pattern.compile("\\X");

  private final String text;

  /**
   * For each index in the decoded text, including its end, the index in the original text. Null if
   * nothing was decoded.
   */
  private final int @Nullable [] offsets;

  private DecodedText(String text, int @Nullable [] offsets) {
    this.text = text;
    this.offsets = offsets;
  }

  static DecodedText of(String original) {
    DecodedText decoded = new DecodedText(original, null);
    // The payload of a rejected record is stored as received, so it may be form-encoded.
    boolean isForm =
        original.startsWith("payload=")
            || (original.contains("=") && LOOKS_LIKE_FORM.matcher(original).matches());
    if (isForm) {
      decoded = decoded.replace(FORM_ESCAPE, escape -> URLDecoder.decode(escape, UTF_8));
    }
    // Outside JSON, a backslash can be literal, as in C:\tom.
    if (decoded.text.contains("\\")
        && (isForm || looksLikeJson(original) || original.contains("\\u"))) {
      decoded = decoded.replace(JSON_ESCAPE, DecodedText::unescape);
    }
    if (decoded.text.contains("%")) {
      decoded = decoded.replace(URL_ESCAPE, escape -> URLDecoder.decode(escape, UTF_8));
    }
    return Normalizer.isNormalized(decoded.text, NFC)
        ? decoded
        : decoded.replace(GRAPHEME, letter -> Normalizer.normalize(letter, NFC));
  }

  /** Returns whether a text is ASCII, and neither it nor any part of it has anything to decode. */
  static boolean isPlain(String text) {
    if (text.contains("\\") || text.contains("%") || (text.contains("+") && text.contains("="))) {
      return false;
    }
    int bits = 0;
    for (int i = 0; i < text.length(); i++) {
      bits |= text.charAt(i);
    }
    return bits < 128;
  }

  static boolean looksLikeJson(String text) {
    return (text.contains("{") || text.contains("[")) && LOOKS_LIKE_JSON.matcher(text).lookingAt();
  }

  String text() {
    return text;
  }

  int originalOffset(int index) {
    return offsets == null ? index : offsets[index];
  }

  private static String unescape(String escape) {
    return switch (escape.charAt(1)) {
      case 'u' -> String.valueOf((char) Integer.parseInt(escape.substring(2), 16));
      case 'b' -> "\b";
      case 'f' -> "\f";
      case 'n' -> "\n";
      case 'r' -> "\r";
      case 't' -> "\t";
      default -> escape.substring(1);
    };
  }

  /** Replaces each escape by its decoded text. */
  private DecodedText replace(Pattern escapes, UnaryOperator<String> decoder) {
    StringBuilder result = new StringBuilder(text.length());
    IntStream.Builder origins = IntStream.builder();
    Matcher escape = escapes.matcher(text);
    int nextEscape = escape.find() ? escape.start() : -1;
    int index = 0;
    while (index < text.length()) {
      if (index == nextEscape) {
        String replacement = decoder.apply(escape.group());
        for (int i = 0; i < replacement.length(); i++) {
          origins.add(originalOffset(Math.min(index + i, escape.end() - 1)));
        }
        result.append(replacement);
        index = escape.end();
        nextEscape = escape.find() ? escape.start() : -1;
      } else {
        origins.add(originalOffset(index));
        result.append(text.charAt(index++));
      }
    }
    return new DecodedText(result.toString(), origins.add(originalOffset(index)).build().toArray());
  }
}
