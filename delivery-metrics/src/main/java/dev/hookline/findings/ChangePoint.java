package dev.hookline.findings;

import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A change-point test, which finds the week at which the values of a series most clearly shift. The
 * result is deterministic, because the random seed is fixed.
 *
 * <p>The rank statistic is that of Pettitt, "A non-parametric approach to the change-point problem"
 * (Applied Statistics 28, 1979), divided by its standard deviation. The p-value comes from
 * permuting whole weeks, because the items of a week share reviewers and deployments. Permuting
 * stops early where the p-value is large (Besag and Clifford, "Sequential Monte Carlo p-values",
 * Biometrika 78, 1991).
 */
final class ChangePoint {

  /**
   * Minimum number of weeks with data. With fewer, even a perfect split is too likely by chance.
   */
  private static final int MIN_ACTIVE_WEEKS = 10;

  /** Minimum number of weeks with data on each side of a split. */
  private static final int MIN_WEEKS = 3;

  private static final int MIN_ITEMS = 6;
  private static final int MIN_FAILURES = 5;

  /**
   * The test stops early once this many permutations of the weeks have scored at least as high as
   * the real order, because the p-value is then known precisely enough.
   */
  private static final int MAX_EXCEEDANCES = 100;

  private static final long SEED = 1979;

  private final int items;

  // These arrays have one element per week with items. Empty weeks do not take part in the test.
  private final int[] weeks;
  private final int[] counts;
  private final double[] rankSums;

  private ChangePoint(Series series) {
    double[] sorted = series.items();
    Arrays.sort(sorted);
    items = sorted.length;
    weeks = series.activeWeeks();
    counts = Arrays.stream(weeks).map(week -> series.weeks().get(week).length).toArray();
    rankSums =
        Arrays.stream(weeks).mapToDouble(w -> rankSum(series.weeks().get(w), sorted)).toArray();
  }

  /**
   * Returns the best split of a series with its p-value, or empty if there is too little data.
   *
   * @param permutations the maximum number of permutations; its reciprocal is the smallest possible
   *     p-value
   */
  static Optional<Shift> test(Series series, int permutations) {
    ChangePoint point = new ChangePoint(series);
    boolean hasFewFailures =
        series.measure() == Measure.FAILED && Arrays.stream(series.items()).sum() < MIN_FAILURES;
    if (point.weeks.length < MIN_ACTIVE_WEEKS || point.items < 2 * MIN_ITEMS || hasFewFailures) {
      return Optional.empty();
    }
    Split best = point.bestSplit(IntStream.range(0, point.weeks.length).toArray());
    if (best.position() == 0) {
      return Optional.empty();
    }
    int week = point.weeks[best.position() - 1] + 1;
    return Optional.of(
        new Shift(
            series,
            week,
            point.pValue(best.score(), permutations),
            series.value(0, week),
            series.value(week, Series.WEEKS)));
  }

  /**
   * A split of the series after {@code position} weeks with data. A position of 0 means that no
   * split leaves enough values on both sides.
   */
  private record Split(int position, double score) {}

  private Split bestSplit(int[] order) {
    int bestPosition = 0;
    double bestScore = -1;
    double rankSum = 0;
    int before = 0;
    for (int position = 1; position <= order.length - MIN_WEEKS; position++) {
      rankSum += rankSums[order[position - 1]];
      before += counts[order[position - 1]];
      double score = rankSum * rankSum / ((double) before * (items - before));
      if (score > bestScore
          && position >= MIN_WEEKS
          && Math.min(before, items - before) >= MIN_ITEMS) {
        bestPosition = position;
        bestScore = score;
      }
    }
    return new Split(bestPosition, bestScore);
  }

  private double pValue(double score, int permutations) {
    SplittableRandom random = new SplittableRandom(SEED);
    int[] order = IntStream.range(0, weeks.length).toArray();
    // The real order is the first permutation.
    int tried = 1;
    int exceedances = 1;
    for (; tried < permutations && exceedances < MAX_EXCEEDANCES; tried++) {
      shuffle(order, random);
      if (bestSplit(order).score() >= score) {
        exceedances++;
      }
    }
    return (double) exceedances / tried;
  }

  private static void shuffle(int[] order, SplittableRandom random) {
    for (int i = order.length - 1; i > 0; i--) {
      int other = random.nextInt(i + 1);
      int swapped = order[i];
      order[i] = order[other];
      order[other] = swapped;
    }
  }

  /**
   * Returns the sum of the values' ranks in {@code sorted}, centred on 0. Ties get their mean rank.
   */
  private static double rankSum(double[] values, double[] sorted) {
    double sum = 0;
    for (double value : values) {
      sum += countBelow(sorted, value) + countBelow(sorted, Math.nextUp(value)) - sorted.length;
    }
    return sum / 2;
  }

  private static int countBelow(double[] sorted, double value) {
    int low = 0;
    int high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (sorted[middle] < value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
