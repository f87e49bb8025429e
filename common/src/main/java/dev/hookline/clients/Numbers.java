package dev.hookline.clients;

import java.util.Locale;

/** Formats numbers for display. */
public final class Numbers {

  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;

  private Numbers() {}

  /** Formats a count or rate, such as {@code 2,000} or {@code 1.5}. */
  public static String count(double value) {
    return decimal(value, Math.abs(value) < 100);
  }

  /** Formats a count with a regular noun, such as {@code 1 row} or {@code 2,000 rows}. */
  public static String count(long number, String noun) {
    return count((double) number) + " " + noun + (number == 1 ? "" : "s");
  }

  /** Formats a number with thousands separators, rounded to tenths or to a whole number. */
  public static String decimal(double value, boolean withTenths) {
    String text = String.format(Locale.ROOT, withTenths ? "%,.1f" : "%,.0f", value);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  /** Formats a duration, such as {@code 45 s} or {@code 2 d 3 h}. The smaller unit is rounded. */
  public static String duration(double exactSeconds) {
    long seconds = Math.round(exactSeconds);
    if (seconds < MINUTE) {
      return seconds + " s";
    }
    long minutes = Math.round(exactSeconds / MINUTE);
    if (minutes < 60) {
      return minutes + " min";
    }
    if (minutes < 24 * 60) {
      return twoUnits(minutes / 60, "h", minutes % 60, "min");
    }
    long hours = Math.round(exactSeconds / HOUR);
    return twoUnits(hours / 24, "d", hours % 24, "h");
  }

  /**
   * Formats working time, such as {@code 27 working min} or {@code 42 working h}. The largest unit
   * is the hour, because the length of a working day differs between teams.
   */
  public static String workingDuration(double seconds) {
    long minutes = Math.round(seconds / MINUTE);
    return minutes < 60
        ? minutes + " working min"
        : decimal(seconds / HOUR, seconds < 10 * HOUR) + " working h";
  }

  private static String twoUnits(long large, String unit, long small, String smallUnit) {
    return large + " " + unit + (small == 0 ? "" : " " + small + " " + smallUnit);
  }
}
