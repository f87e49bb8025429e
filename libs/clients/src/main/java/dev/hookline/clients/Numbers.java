package dev.hookline.clients;

import java.util.Locale;

/** Formats numbers for display. */
public final class Numbers {

  private static final long MINUTE = 60;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private Numbers() {}

  /** Formats a count or rate, such as {@code 2,000} or {@code 1.5}. */
  public static String count(double value) {
    return decimal(value, Math.abs(value) < 100);
  }

  /** Formats a number with at most one decimal place. */
  public static String decimal(double value, boolean withTenths) {
    String text = String.format(Locale.ROOT, withTenths ? "%,.1f" : "%,.0f", value);
    return text.endsWith(".0") ? text.substring(0, text.length() - 2) : text;
  }

  /** Formats a duration, such as {@code 45 s} or {@code 2 d 3 h}. */
  public static String duration(double exactSeconds) {
    long seconds = Math.round(exactSeconds);
    if (seconds < MINUTE) {
      return seconds + " s";
    }
    if (seconds < HOUR) {
      return seconds / MINUTE + " min";
    }
    if (seconds < DAY) {
      return twoUnits(seconds / HOUR, "h", seconds % HOUR / MINUTE, "min");
    }
    return twoUnits(seconds / DAY, "d", seconds % DAY / HOUR, "h");
  }

  private static String twoUnits(long large, String unit, long small, String smallUnit) {
    return large + " " + unit + (small == 0 ? "" : " " + small + " " + smallUnit);
  }
}
