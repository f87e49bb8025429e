package dev.hookline.chaos.checker;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** Compares the cells of aggregates. */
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

  /** Compares two averages, where NaN stands for none. */
  static boolean sameAverage(double actual, double expected) {
    return (Double.isNaN(actual) && Double.isNaN(expected))
        || Math.abs(actual - expected) <= RELATIVE_TOLERANCE * Math.abs(expected);
  }
}
