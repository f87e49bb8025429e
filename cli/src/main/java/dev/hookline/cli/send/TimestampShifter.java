package dev.hookline.cli.send;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.time.Duration;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Shifts the timestamps in a JSON payload by the same duration, so that an old example payload
 * looks recent. Fractions of a second, time zones and all other bytes stay as they are.
 */
final class TimestampShifter {

  /** Matches a date and time at the start of a JSON string, in ISO 8601 or in GitLab's format. */
  private static final Pattern TEXT =
      Pattern.compile("(?<=\")(\\d{4}-\\d\\d-\\d\\d)([T ])(\\d\\d:\\d\\d:\\d\\d)");

  /**
   * Matches a numeric timestamp field up to its tenth digit. These ten digits are the epoch
   * seconds, whether the value is in seconds (GitHub) or in milliseconds (Jira).
   */
  private static final Pattern NUMBER =
      Pattern.compile("(\"(?:created_at|updated_at|pushed_at|timestamp)\"\\s*:\\s*)(\\d{10})");

  private TimestampShifter() {}

  /** Returns the body with its timestamps shifted by {@code offset}, truncated to seconds. */
  static byte[] shift(byte[] body, Duration offset) {
    long seconds = offset.toSeconds();
    // This charset maps each byte to one character, so it preserves any encoding.
    String text = new String(body, ISO_8859_1);
    text = TEXT.matcher(text).replaceAll(time -> shiftText(time, seconds));
    text =
        NUMBER.matcher(text).replaceAll(time -> "$1" + (Long.parseLong(time.group(2)) + seconds));
    return text.getBytes(ISO_8859_1);
  }

  private static String shiftText(MatchResult time, long seconds) {
    try {
      return LocalDateTime.parse(time.group(1) + "T" + time.group(3))
          .plusSeconds(seconds)
          .format(DateTimeFormatter.ISO_LOCAL_DATE_TIME)
          .replace("T", time.group(2));
    } catch (DateTimeParseException e) {
      return time.group();
    }
  }
}
