package dev.hookline.config;

import java.io.Serializable;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An amount of memory or data.
 *
 * @param bytes not negative
 */
public record Size(long bytes) implements Comparable<Size>, Serializable {

  private static final Pattern FORMAT = Pattern.compile("(\\d{1,9}) ?(KiB|MiB|GiB)");
  private static final List<String> UNITS = List.of("KiB", "MiB", "GiB");

  /**
   * Parses an integer followed by KiB, MiB or GiB, such as {@code 96MiB}.
   *
   * @throws IllegalArgumentException if the format is invalid
   */
  public static Size parse(String text) {
    Matcher matcher = FORMAT.matcher(text);
    if (!matcher.matches()) {
      throw new IllegalArgumentException("not a size: " + text);
    }
    int shift = 10 * (UNITS.indexOf(matcher.group(2)) + 1);
    return new Size(Long.parseLong(matcher.group(1)) << shift);
  }

  @Override
  public int compareTo(Size other) {
    return Long.compare(bytes, other.bytes);
  }

  /** Formats the size in the largest unit that gives an integer, such as {@code 96MiB}. */
  @Override
  public String toString() {
    for (int unit = UNITS.size(); unit > 0; unit--) {
      if (bytes > 0 && bytes % (1L << (10 * unit)) == 0) {
        return (bytes >> (10 * unit)) + UNITS.get(unit - 1);
      }
    }
    return bytes + "B";
  }
}
