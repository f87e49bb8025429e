package dev.hookline.findings;

/**
 * The most likely change point of a series. {@link ShiftDetector} decides whether it is a finding.
 *
 * @param week index of the first week after the split
 * @param pValue the share of shuffled series that split at least as well
 * @param previous the median or mean before that week
 * @param current the median or mean from that week on
 */
record Shift(Series series, int week, double pValue, double previous, double current) {

  private static final double MIN_RATIO = 1.5;

  /**
   * The difference that a shift of a duration must exceed. A wait that doubles from one minute to
   * two is not worth reporting.
   */
  private static final double MIN_SECONDS = 300;

  boolean hasGrown() {
    return current > previous;
  }

  /** Returns whether the difference is large enough to matter. */
  boolean isLarge() {
    return isFarFromPrevious(current);
  }

  /**
   * Returns whether a value differs enough from {@code previous}, in the direction of this shift.
   */
  boolean isFarFromPrevious(double value) {
    double high = hasGrown() ? value : previous;
    double low = hasGrown() ? previous : value;
    double minDifference = series.measure().unit == Measure.Unit.SECONDS ? MIN_SECONDS : 0;
    return high >= MIN_RATIO * low && high - low > minDifference;
  }

  /** Returns both values, such as {@code 6 d instead of 1 d}. */
  String comparison() {
    return series.measure().format(current) + " instead of " + series.measure().format(previous);
  }
}
