package dev.hookline.jobs.metrics;

/**
 * A row of {@code employee_metrics_hourly}.
 *
 * @param source the provider that sent the events
 * @param hour start of the hour, in epoch millis
 */
public record PersonHour(String org, String source, String personId, long hour, HourTotals totals) {

  /**
   * The job always writes epoch 0. Higher epochs are reserved for rows that must replace the job's.
   */
  private static final long EPOCH = 0;

  private static final int EVENT_BITS = 48;

  /**
   * Returns the row's version. Of two rows for the same hour, the one with more events wins. The
   * version depends only on the data, so a replay writes the same one.
   *
   * @return the epoch in the upper 16 bits, the number of events in the lower 48
   */
  public long version() {
    return EPOCH << EVENT_BITS | totals.events();
  }
}
