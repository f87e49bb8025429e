package dev.hookline.maintenance.erasure;

import java.math.BigDecimal;
import java.util.List;
import java.util.regex.MatchResult;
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

  /** Returns the numbers with a fraction or an exponent. A loop rules out most texts sooner. */
  static List<MatchResult> findNotPlain(String text) {
    for (int i = 1; i < text.length(); i++) {
      if (Character.isDigit(text.charAt(i - 1)) && ".eE".indexOf(text.charAt(i)) >= 0) {
        return NOT_PLAIN.matcher(text).results().toList();
      }
    }
    return List.of();
  }

  /** Returns the plain form of a result of {@link #findNotPlain}. */
  static String plain(MatchResult number) {
    return new BigDecimal(number.group()).stripTrailingZeros().toPlainString();
  }
}
