package dev.hookline.findings;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * The observed values ("items") of one measure in the last {@link #WEEKS} weeks, such as the lead
 * time of each change. An item belongs to the week in which it ends.
 *
 * @param weeks the items of each week, oldest week first; the last week is still running /
 */
record Series(Measure measure, List<double[]> weeks) {

  static final int WEEKS = 26;

  /** Returns a series without items, whose weeks can be set. */
  static Series empty(Measure measure) {
    return new Series(measure, new ArrayList<>(Collections.nCopies(WEEKS, new double[0])));
  }

  /** Returns the items of the weeks from {@code from} (inclusive) to {@code to} (exclusive). */
  double[] items(int from, int to) {
    return weeks.subList(from, to).stream().flatMapToDouble(Arrays::stream).toArray();
  }

  double[] items() {
    return items(0, WEEKS);
  }

  /** Returns the median or mean of {@link #items(int, int)}, or NaN if there are no items. */
  double value(int from, int to) {
    return measure.summarize(items(from, to));
  }

  /** Returns the indexes of the weeks that have items, in ascending order. */
  int[] activeWeeks() {
    return IntStream.range(0, WEEKS).filter(week -> weeks.get(week).length > 0).toArray();
  }

  Series map(DoubleUnaryOperator function) {
    return new Series(
        measure, weeks.stream().map(week -> Arrays.stream(week).map(function).toArray()).toList());
  }

  /**
   * Returns a series whose only item per week is the number of items in this series. Weeks that
   * {@code isKnown} rejects stay empty.
   */
  Series count(IntPredicate isKnown) {
    return new Series(
        measure,
        IntStream.range(0, WEEKS)
            .mapToObj(
                week -> isKnown.test(week) ? new double[] {weeks.get(week).length} : new double[0])
            .toList());
  }
}
