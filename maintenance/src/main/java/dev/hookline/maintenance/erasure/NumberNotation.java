package dev.hookline.maintenance.erasure;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Converts numbers such as {@code 4.2e3} and {@code 4200.0} to their plain form, {@code 4200}. */
final class NumberNotation {

  private static final Pattern NUMBER = Pattern.compile("-?\\d++(\\.\\d++)?+([eE][-+]?\\d++)?+");

  /** Matches a number with a fraction or an exponent, but no part of a version or an IP address. */
  private static final Pattern NOT_PLAIN =
      Pattern.compile(
          "\\d(?<![\\w.]\\d)\\d{0,999}+(?=\\.\\d|[eE])(\\.\\d{1,999}+)?+([eE][-+]?0*\\d{1,3})?(?!\\w|\\.\\d)");

  private NumberNotation() {}

  static boolean isNumber(String text) {
    return NUMBER.matcher(text).matches();
  }

  /**
   * Returns the numbers with a fraction or an exponent. A loop finds where one may start, because
   * the pattern's own search is much slower.
   */
  static List<MatchResult> findNotPlain(String text) {
    List<MatchResult> numbers = new ArrayList<>();
    for (int end = 0; end < text.length(); end++) {
      int start = end;
      while (end < text.length() && text.charAt(end) <= '9' && text.charAt(end) >= '0') {
        end++;
      }
      if (start < end && end < text.length() && ".eE".indexOf(text.charAt(end)) >= 0) {
        Matcher number = NOT_PLAIN.matcher(text).useTransparentBounds(true);
        if (number.region(start, text.length()).lookingAt()) {
          numbers.add(number.toMatchResult());
          end = number.end();
        }
      }
    }
    return numbers;
  }

  /**
   * Returns whether a text may have a JSON number that has an exponent, as in {@code [4.2e3]}, or
   * to which {@link BigDecimal#toString} gives one, as in {@code [0.0000001]}.
   */
  static boolean mayHaveJsonExponent(String text) {
    if (text.contains("0.000000")) {
      return true;
    }
    for (int i = 1; i < text.length(); i++) {
      if ((text.charAt(i) == 'e' || text.charAt(i) == 'E')
          && Character.isDigit(text.charAt(i - 1))) {
        int before = i - 1;
        while (before > 0 && "0123456789.-".indexOf(text.charAt(before)) >= 0) {
          before--;
        }
        if (":,[ \t\r\n".indexOf(text.charAt(before)) >= 0) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the plain form of a result of {@link #findNotPlain}. */
  static String plain(MatchResult number) {
    return new BigDecimal(number.group()).stripTrailingZeros().toPlainString();
  }
}
