package dev.hookline.chaos.workload;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.random.RandomGenerator;

/**
 * Generates event times. Most are recent, many lie on an hour boundary, some are days old or on the
 * verge of counting as late, and a few are in the future.
 */
final class EventTimeGenerator {

  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private static final DateTimeFormatter WHOLE_SECONDS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ssXXX", Locale.ROOT);
  private static final DateTimeFormatter MILLIS =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT);
  private static final DateTimeFormatter JIRA =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSxx", Locale.ROOT);

  private final RandomGenerator random;
  private final Clock clock;

  EventTimeGenerator(RandomGenerator random, Clock clock) {
    this.random = random;
    this.clock = clock;
  }

  /** Returns the next event time in epoch milliseconds. */
  long next() {
    long now = clock.millis();
    int draw = random.nextInt(100);
    if (draw < 56) {
      return now - random.nextLong(3 * HOUR);
    } else if (draw < 72) {
      return now - now % HOUR - random.nextInt(3) * HOUR + random.nextInt(-1, 2);
    } else if (draw < 82) {
      return now - random.nextLong(DAY, 3 * DAY);
    } else if (draw < 86) {
      // The last millisecond of the newest late hour, or the first millisecond of the next hour.
      long latenessLimit = now - 4 * DAY;
      return latenessLimit - latenessLimit % HOUR + random.nextInt(-1, 1);
    } else if (draw < 96) {
      return now - random.nextLong(5 * DAY, 10 * DAY);
    } else if (draw < 98) {
      return now + random.nextLong(MINUTE, 10 * MINUTE);
    }
    return now + 3 * DAY + random.nextLong(HOUR);
  }

  /** Returns whether a time is so far in the future that the event feeds no metric. */
  boolean isFuture(long millis) {
    return millis > clock.millis() + 2 * DAY;
  }

  /**
   * Formats a time as GitHub does: in varying time zones, and with milliseconds only if they are
   * not zero.
   */
  String github(long millis) {
    ZoneOffset zone = random.nextInt(4) == 0 ? ZoneOffset.ofHours(2) : ZoneOffset.UTC;
    return (millis % SECOND == 0 ? WHOLE_SECONDS : MILLIS)
        .format(Instant.ofEpochMilli(millis).atOffset(zone));
  }

  /** Formats a time as Jira does: with milliseconds, and an offset without a colon. */
  String jira(long millis) {
    ZoneOffset zone = ZoneOffset.ofHours(random.nextInt(-8, 6));
    return JIRA.format(Instant.ofEpochMilli(millis).atOffset(zone));
  }

  /** Returns a random duration in whole milliseconds. */
  Duration between(Duration min, Duration max) {
    return Duration.ofMillis(random.nextLong(min.toMillis(), max.toMillis() + 1));
  }
}
