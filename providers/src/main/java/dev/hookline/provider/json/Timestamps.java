package dev.hookline.provider.json;

import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the providers' timestamps: epoch numbers, and ISO 8601 with an offset such as {@code
 * -08:00} or {@code -0800}. A time without an offset is ambiguous, so only {@link PayloadTime}
 * reads it.
 */
public final class Timestamps {
  /** The earliest timestamp that is accepted, inclusive: 1970-01-01T00:00:00Z. */
  public static final Instant EARLIEST = Instant.EPOCH;

  /** The exclusive upper bound of the accepted timestamps: 2100-01-01T00:00:00Z. */
  public static final Instant END = Instant.parse("2100-01-01T00:00:00Z");

  private static final DateTimeFormatter FORMAT =
      new DateTimeFormatterBuilder()
          .append(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .appendPattern("[XXX][XX][X]")
          .toFormatter(Locale.ROOT)
          // Otherwise February 30 is read as February 28.
          .withResolverStyle(ResolverStyle.STRICT);

  /**
   * The most common timestamp format, where 0 stands for any digit. It has a fast path, because an
   * event has many such timestamps and {@link #FORMAT} is slow.
   */
  private static final String UTC_SECONDS = "0000-00-00T00:00:00Z";

  private static final Pattern GITLAB_FORMAT =
      Pattern.compile("([0-9-]{10})[ T]([0-9:.]{8,18}) ?(UTC|Z|[+-][0-9:]{2,5})");

  private static final Pattern EPOCH_NUMBER = Pattern.compile("[0-9]{1,13}(\\.[0-9]{1,20})?");

  /**
   * The smallest number that is read as epoch milliseconds instead of seconds. As milliseconds it
   * is in 1973, and as seconds it would be in the year 5138.
   */
  private static final double MIN_EPOCH_MILLIS = 1e11;

  private Timestamps() {}

  /**
   * Parses the time of a signature: ISO 8601, epoch seconds, or epoch milliseconds if the number is
   * at least 10^11. The result is truncated to milliseconds, and empty outside the years 1970 to
   * 2099.
   */
  public static Optional<Instant> parseAny(String text) {
    if (isUtcSeconds(text)) {
      return parse(text);
    } else if (!EPOCH_NUMBER.matcher(text).matches()) {
      return parse(toIso(text));
    }
    BigDecimal number = new BigDecimal(text);
    BigDecimal millis = number.doubleValue() < MIN_EPOCH_MILLIS ? number.movePointRight(3) : number;
    return inRange(Optional.of(Instant.ofEpochMilli(millis.longValue())));
  }

  /**
   * Reads the time at a path, truncated to milliseconds.
   *
   * @param unit the unit of a numeric timestamp
   * @return empty if the value is not a time in the years 1970 to 2099
   */
  public static Optional<Instant> read(Fields fields, String path, ChronoUnit unit) {
    OptionalLong integer = fields.number(path);
    return integer.isPresent()
        ? inRange(ofInteger(integer.getAsLong(), unit))
        : parse(fields.string(path));
  }

  /**
   * Parses ISO 8601 with an offset, truncated to milliseconds. Returns empty for other text, and
   * outside the years 1970 to 2099.
   */
  public static Optional<Instant> parse(String text) {
    return inRange(ofText(text));
  }

  /**
   * Rewrites GitLab's timestamps, such as {@code 2026-03-02 09:00:00 UTC} or {@code 2026-03-02
   * 11:00:00.123 +0200}, as ISO 8601. Returns other text unchanged.
   */
  public static String toIso(String text) {
    Matcher time = GITLAB_FORMAT.matcher(text);
    return time.matches()
        ? time.group(1) + "T" + time.group(2) + time.group(3).replace("UTC", "Z")
        : text;
  }

  /** Truncates a time to milliseconds; empty if it is outside the years 1970 to 2099. */
  public static Optional<Instant> inRange(Optional<Instant> time) {
    return time.map(instant -> instant.truncatedTo(ChronoUnit.MILLIS))
        .filter(instant -> !instant.isBefore(EARLIEST) && instant.isBefore(END));
  }

  private static Optional<Instant> ofInteger(long count, ChronoUnit unit) {
    // The limit is after 2100 in both units, and low enough to prevent an overflow.
    return count > 1L << 42 ? Optional.empty() : Optional.of(Instant.EPOCH.plus(count, unit));
  }

  private static Optional<Instant> ofText(String text) {
    if (text.isEmpty()) {
      return Optional.empty(); // avoids the cost of an exception for an absent field
    }
    try {
      OffsetDateTime time =
          isUtcSeconds(text) ? ofUtcSeconds(text) : FORMAT.parse(text, OffsetDateTime::from);
      return Optional.of(time.toInstant());
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  static boolean isUtcSeconds(String text) {
    boolean matches = text.length() == UTC_SECONDS.length();
    for (int i = 0; matches && i < text.length(); i++) {
      char c = text.charAt(i);
      matches = (c >= '0' && c <= '9' ? '0' : c) == UTC_SECONDS.charAt(i);
    }
    return matches;
  }

  private static OffsetDateTime ofUtcSeconds(String text) {
    return OffsetDateTime.of(
        Integer.parseInt(text, 0, 4, 10),
        Integer.parseInt(text, 5, 7, 10),
        Integer.parseInt(text, 8, 10, 10),
        Integer.parseInt(text, 11, 13, 10),
        Integer.parseInt(text, 14, 16, 10),
        Integer.parseInt(text, 17, 19, 10),
        /* nanoOfSecond= */ 0,
        ZoneOffset.UTC);
  }
}
