package dev.hookline.findings;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which of an organisation's series have shifted. It is a pure function.
 *
 * <p>Each series gets the test of {@link ChangePoint}. Among many series some look shifted by
 * chance, so the false discovery rate is limited to 10 % (Benjamini and Hochberg, "Controlling the
 * false discovery rate", JRSS B 57, 1995). A shift also needs a p-value of at most 0.01, and must
 * be {@link Shift#isLarge large}.
 */
final class ShiftDetector {

  static final double MAX_P_VALUE = 0.01;
  static final int MIN_PERMUTATIONS = 10_000;

  private static final double FALSE_DISCOVERY_RATE = 0.1;
  private static final int PERMUTATIONS_PER_SERIES = 100;

  /**
   * A p-value below this is imprecise, because it means that fewer than ten of the {@link
   * #MIN_PERMUTATIONS} permutations scored as high as the real order.
   */
  private static final double IMPRECISE_P_VALUE = 10.0 / MIN_PERMUTATIONS;

  /**
   * The result of testing all series, by the keys of the input map.
   *
   * @param tested the best split of each series that has enough data
   * @param maxPValue the largest significant p-value, given the false discovery rate
   */
  record Result<K>(Map<K, Shift> tested, double maxPValue) {

    Optional<Shift> shift(K key) {
      return Optional.ofNullable(tested.get(key))
          .filter(shift -> shift.pValue() <= maxPValue && shift.isLarge());
    }
  }

  private ShiftDetector() {}

  static <K> Result<K> detect(Map<K, Series> allSeries) {
    Map<K, Shift> tested = new LinkedHashMap<>();
    allSeries.forEach(
        (key, series) ->
            ChangePoint.test(series, MIN_PERMUTATIONS).ifPresent(shift -> tested.put(key, shift)));
    refineSmallPValues(tested);
    double[] pValues = tested.values().stream().mapToDouble(Shift::pValue).sorted().toArray();
    double limit = 0;
    for (int rank = 1; rank <= pValues.length; rank++) {
      if (pValues[rank - 1] <= FALSE_DISCOVERY_RATE * rank / pValues.length) {
        limit = pValues[rank - 1];
      }
    }
    return new Result<>(tested, Math.min(limit, MAX_P_VALUE));
  }

  /**
   * Retests the series whose p-value is very small, with more permutations to make it more precise.
   * This is needed because one shift among many series is significant only at a tiny p-value. The
   * retested series share a fixed budget of permutations, because the more series have shifted, the
   * larger a significant p-value may be.
   */
  private static <K> void refineSmallPValues(Map<K, Shift> tested) {
    int imprecise = (int) tested.values().stream().filter(ShiftDetector::isImprecise).count();
    int permutations = PERMUTATIONS_PER_SERIES * tested.size() / Math.max(1, imprecise);
    if (permutations > MIN_PERMUTATIONS) {
      tested.replaceAll(
          (key, shift) ->
              isImprecise(shift)
                  ? ChangePoint.test(shift.series(), permutations).orElseThrow()
                  : shift);
    }
  }

  private static boolean isImprecise(Shift shift) {
    return shift.pValue() < IMPRECISE_P_VALUE;
  }
}
