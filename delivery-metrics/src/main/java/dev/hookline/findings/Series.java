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
 * @param weeks the items of each week, oldest week first; the last week is still running
 */
record Series(Measure measure, List<double[]> weeks) {

  static final int WEEKS = 26;

  /** Returns a series in which all weeks are empty. Its list of weeks is mutable. */
  static Series empty(Measure measure) {
    return new Series(measure, new ArrayList<>(Collections.nCopies(WEEKS, new double[0])));
  }

  /** Returns all values of the weeks from {@code from} (inclusive) to {@code to} (exclusive). */
  double[] items(int from, int to) {
    return weeks.subList(from, to).stream().flatMapToDouble(Arrays::stream).toArray();
  }

  double[] items() {
    return items(0, WEEKS);
  }

  /**
   * Returns the {@link Measure#summarize median or mean} of the given weeks, or NaN if they are
   * empty.
   */
  double value(int from, int to) {
    return measure.summarize(items(from, to));
  }

  /** Returns the indexes of the weeks that are not empty, in ascending order. */
  int[] activeWeeks() {
    return IntStream.range(0, WEEKS).filter(week -> weeks.get(week).length > 0).toArray();
  }

  Series map(DoubleUnaryOperator function) {
    return new Series(
        measure, weeks.stream().map(week -> Arrays.stream(week).map(function).toArray()).toList());
  }

  /**
   * Returns a series with one value per week: the number of values that this series has in that
   * week. Weeks that {@code isKnown} rejects are empty.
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
