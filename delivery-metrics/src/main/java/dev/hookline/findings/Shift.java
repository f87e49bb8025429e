package dev.hookline.findings;

/**
 * The most likely change point of a series. {@link ShiftDetector} decides whether it is a finding.
 *
 * @param week index of the first week after the split
 * @param pValue the probability that chance alone gives an equally clear change point, estimated by
 *     shuffling the series
 * @param previous the median or mean before that week
 * @param current the median or mean from that week on
 */
record Shift(Series series, int week, double pValue, double previous, double current) {

  private static final double MIN_RATIO = 1.5;

  /**
   * A duration must change by more than this for a shift to be reported. A wait that doubles from
   * one minute to two does not matter.
   */
  private static final double MIN_SECONDS = 300;

  boolean hasGrown() {
    return current > previous;
  }

  /**
   * Returns whether the value changed by a factor of at least 1.5 and, if it is a duration, by more
   * than five minutes.
   */
  boolean isLarge() {
    return isFarFromPrevious(current);
  }

  /**
   * Returns whether a change from {@code previous} to the given value would be {@link #isLarge
   * large}, and in the same direction as this shift.
   */
  boolean isFarFromPrevious(double value) {
    double high = hasGrown() ? value : previous;
    double low = hasGrown() ? previous : value;
    double minDifference = series.measure().unit == Measure.Unit.SECONDS ? MIN_SECONDS : 0;
    return high >= MIN_RATIO * low && high - low > minDifference;
  }

  /** Formats the current and the previous value, as in {@code 6 d instead of 1 d}. */
  String comparison() {
    return series.measure().format(current) + " instead of " + series.measure().format(previous);
  }
}
