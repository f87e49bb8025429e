package dev.hookline.provider.json;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.ResolverStyle;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a time whose format only its sender knows. Digits can be a Unix time or a date without
 * separators, and where both are plausible, the time is unreadable.
 *
 * <p>Typed columns apply the same rules in SQL, so the public patterns are also valid in RE2.
 */
public final class PayloadTime {
  private static final String MONTH = "(?:0[1-9]|1[0-2])";
  private static final String DAY = "(?:0[1-9]|[12]\\d|3[01])";
  private static final String HOUR = "(?:[01]\\d|2[0-3])";
  private static final String MINUTE = "[0-5]\\d";

  /** A positive number. Digits with a leading zero are not a number, but some kind of date. */
  public static final Pattern NUMBER =
      Pattern.compile("^[+]?[1-9]\\d{0,18}(?:[.]\\d{1,40})?(?:[eE][-+]?\\d{1,2})?$");

  /**
   * ISO 8601 without separators, such as {@code 20260304}, {@code 202603040930} or {@code
   * 20260304T093000.123Z}. The groups are the six fields, the fraction with and without its dot,
   * and the offset.
   */
  public static final Pattern COMPACT =
      Pattern.compile(
          "^((?:19|20)\\d\\d)(%s)(%s)(?:T?(%s)(%s)(?:(%4$s)(?:[.](\\d{1,9})|(\\d{3}))?)?(Z|[-+]\\d\\d(?::?\\d\\d)?)?)?$"
              .formatted(MONTH, DAY, HOUR, MINUTE));

  /** The separators of the fields that a {@link #COMPACT} time lacks. Group 1 follows them. */
  public static final Pattern UNUSED_SEPARATORS = Pattern.compile("(?:T:)?:?[.]($|[-+Z])");

  /**
   * Numbers that are more likely something else than a Unix time before 2001: a date with an
   * impossible month, with its year last or with a year of two digits, a Windows FILETIME, and the
   * ticks of .NET.
   */
  public static final Pattern OTHER_NOTATION =
      Pattern.compile(
          "^(?:(?:19|20)\\d\\d[0-3]\\d[0-3]\\d[0-2]\\d{3}|[0-3]\\d[0-3]\\d(?:19|20)\\d\\d%3$s%4$s|\\d\\d%1$s%2$s%3$s%4$s%4$s(?:\\d{3})?|(?:13|6[34])\\d{16})(?:[.]\\d+)?$"
              .formatted(MONTH, DAY, HOUR, MINUTE));

  /** Matches a time before 2001 in a unit below seconds. Group 1 is the time in milliseconds. */
  public static final Pattern EARLY_MILLIS = Pattern.compile("^(\\d{12})(?:000){0,2}$");

  /** A day starts at a multiple of this in almost every zone, and so does a date of birth. */
  public static final Duration ROUND_TIME = Duration.ofMinutes(30);

  /** Ten digits that spell an hour or a minute. One of the two groups is the year since 2000. */
  public static final Pattern TEN_DIGIT_DATE =
      Pattern.compile(
          "^(?:20(\\d\\d)%1$s%2$s%3$s|(\\d\\d)%1$s%2$s%3$s%4$s)$"
              .formatted(MONTH, DAY, HOUR, MINUTE));

  /**
   * Every Unix time of our days has ten digits, so a {@link #TEN_DIGIT_DATE} is ambiguous only if
   * its year is this near to the year of receipt, and the Unix time is {@link #FAR_AHEAD}.
   */
  public static final int NEAR_YEARS = 5;

  /** See {@link #NEAR_YEARS}. */
  public static final Duration FAR_AHEAD = Duration.ofDays(366);

  /** A smaller number is a count, a year, a placeholder such as 0, or a time in another unit. */
  private static final Instant FIRST_UNIX_TIME = Instant.ofEpochSecond(100_000_000);

  private static final DateTimeFormatter RFC_2822 =
      DateTimeFormatter.RFC_1123_DATE_TIME.withResolverStyle(ResolverStyle.STRICT);

  private PayloadTime() {}

  /**
   * Parses a time, truncated to milliseconds.
   *
   * @param fractionDigits the unit of a number, if it is known: 0 for seconds to 9 for nanoseconds
   * @param zone of a time without an offset, which is unreadable without it
   * @return empty if the text is ambiguous, or not a time in the years 1970 to 2099
   */
  public static Optional<Instant> parse(
      String text, Optional<Integer> fractionDigits, Optional<ZoneId> zone, Instant receivedAt) {
    if (Timestamps.isUtcSeconds(text)) {
      return Timestamps.parse(text); // the usual format, which needs none of the patterns
    } else if (!NUMBER.matcher(text).matches()) {
      return ofText(text, zone);
    }
    BigDecimal number = new BigDecimal(text).stripTrailingZeros();
    String digits = number.toPlainString();
    if (fractionDigits.isPresent()) {
      return ofUnixTime(number, fractionDigits.get());
    } else if (isAmbiguous(digits, receivedAt)) {
      return Optional.empty();
    } else if (COMPACT.matcher(digits).matches()) {
      return ofText(digits, zone);
    }
    // From 1973 to 2099, seconds have 9 or 10 digits, and each smaller unit has three more.
    int length = number.precision() - number.scale();
    return ofUnixTime(number, Math.max(0, Math.min(9, (length - 9) / 3 * 3)));
  }

  /** Returns whether a time is late enough to have been meant as a Unix time. */
  public static boolean isPlausibleUnixTime(Instant time) {
    return !time.isBefore(FIRST_UNIX_TIME);
  }

  private static boolean isAmbiguous(String digits, Instant receivedAt) {
    Matcher date = TEN_DIGIT_DATE.matcher(digits);
    if (date.matches()) {
      int year = 2000 + Integer.parseInt(date.replaceFirst("$1$2"));
      return Math.abs(year - receivedAt.atOffset(ZoneOffset.UTC).getYear()) <= NEAR_YEARS
          && Long.parseLong(digits) > receivedAt.plus(FAR_AHEAD).getEpochSecond();
    }
    Matcher early = EARLY_MILLIS.matcher(digits);
    boolean isRound =
        early.matches() && Long.parseLong(early.group(1)) % ROUND_TIME.toMillis() == 0;
    return COMPACT.matcher(digits).matches()
        ? isRound
        : !isRound && OTHER_NOTATION.matcher(digits).matches();
  }

  private static Optional<Instant> ofUnixTime(BigDecimal number, int fractionDigits) {
    BigDecimal millis = number.movePointLeft(fractionDigits - 3);
    return millis.doubleValue() < Timestamps.END.toEpochMilli()
        ? Optional.of(Instant.ofEpochMilli(millis.longValue()))
            .filter(PayloadTime::isPlausibleUnixTime)
        : Optional.empty();
  }

  private static Optional<Instant> ofText(String text, Optional<ZoneId> zone) {
    Matcher compact = COMPACT.matcher(text);
    String iso =
        compact.matches()
            ? UNUSED_SEPARATORS
                .matcher(compact.replaceFirst("$1-$2-$3T$4:$5:$6.$7$8$9"))
                .replaceFirst("$1")
            : Timestamps.toIso(text);
    return Timestamps.parse(iso).or(() -> Timestamps.inRange(ofOtherText(iso, zone)));
  }

  /** If a local time occurs twice because clocks were set back, the earlier instant is returned. */
  private static Optional<Instant> ofOtherText(String text, Optional<ZoneId> zone) {
    try {
      if (text.indexOf('-') != "2026".length()) {
        return Optional.of(RFC_2822.parse(text, Instant::from));
      }
      LocalDateTime local =
          text.length() == "2026-03-04".length()
              ? LocalDate.parse(text).atStartOfDay()
              : LocalDateTime.parse(text.replace(' ', 'T'));
      return zone.map(id -> local.atZone(id).toInstant());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }
}
