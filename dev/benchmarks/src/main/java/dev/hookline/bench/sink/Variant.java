package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.Locale;

/** The ways of writing rows that {@link SinkBench} compares, each with its checkpoint interval. */
enum Variant {
  EXACTLY_ONCE_1S(Duration.ofSeconds(1)),
  /** The shaded Flink SQL connector in exactly-once mode. */
  SQL_1S(Duration.ofSeconds(1)),
  AT_LEAST_ONCE(Duration.ofSeconds(5)),
  /** Flink's JDBC sink with ClickHouse's driver. */
  JDBC(Duration.ofSeconds(5));

  final Duration checkpointInterval;

  Variant(Duration checkpointInterval) {
    this.checkpointInterval = checkpointInterval;
  }

  /**
   * Rounds a duration up to a whole number of checkpoint intervals, because the rows arrive in one
   * burst per checkpoint.
   */
  int wholeIntervals(int seconds) {
    long interval = checkpointInterval.toSeconds();
    return (int) ((seconds + interval - 1) / interval * interval);
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
