package dev.hookline.chaos.checker;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Helpers for comparing expected and stored aggregates, value by value. */
final class CellComparison {

  private static final double RELATIVE_TOLERANCE = 1e-9;

  private CellComparison() {}

  /** Returns the keys of all maps, once each and in a stable order. */
  static <K> List<K> keys(List<Map<K, ?>> maps) {
    return maps.stream()
        .flatMap(map -> map.keySet().stream())
        .distinct()
        .sorted(Comparator.comparing(Object::toString))
        .toList();
  }

  /**
   * Returns whether two averages are equal within a rounding tolerance. NaN stands for a missing
   * average and equals NaN.
   */
  static boolean sameAverage(double actual, double expected) {
    return (Double.isNaN(actual) && Double.isNaN(expected))
        || Math.abs(actual - expected) <= RELATIVE_TOLERANCE * Math.abs(expected);
  }
}
