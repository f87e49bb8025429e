package dev.hookline.config;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses and formats durations: an integer followed by ms, s, min, h or d. */
public final class Durations {

  private static final Pattern FORMAT = Pattern.compile("(\\d{1,9}) ?(ms|s|min|h|d)");
  private static final Map<String, ChronoUnit> UNITS = new LinkedHashMap<>();

  static {
    UNITS.put("d", ChronoUnit.DAYS);
    UNITS.put("h", ChronoUnit.HOURS);
    UNITS.put("min", ChronoUnit.MINUTES);
    UNITS.put("s", ChronoUnit.SECONDS);
    UNITS.put("ms", ChronoUnit.MILLIS);
  }

  private Durations() {}

  /**
   * Parses a duration such as {@code 8s}.
   *
   * @throws IllegalArgumentException if the format is invalid
   */
  public static Duration parse(String text) {
    Matcher matcher = FORMAT.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("not a duration: " + text);
    }
    return Duration.of(Long.parseLong(matcher.group(1)), UNITS.get(matcher.group(2)));
  }

  /** Formats whole milliseconds in the largest unit that gives an integer, such as {@code 8s}. */
  public static String format(Duration duration) {
    for (Map.Entry<String, ChronoUnit> unit : UNITS.entrySet()) {
      long length = unit.getValue().getDuration().toMillis();
      if (!duration.isZero() && duration.toMillis() % length == 0) {
        return duration.toMillis() / length + unit.getKey();
      }
    }
    return "0s";
  }
}
