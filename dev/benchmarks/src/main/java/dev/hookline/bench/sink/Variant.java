package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.Locale;

/** The ways of writing rows that {@link SinkBench} compares, each with its checkpoint interval. */
enum Variant {
  /** The baseline, which inserts prepared blocks with ClickHouse's Java client, without Flink. */
  CLIENT(Duration.ZERO),
  EXACTLY_ONCE_1S(Duration.ofSeconds(1)),
  EXACTLY_ONCE_5S(Duration.ofSeconds(5)),
  EXACTLY_ONCE_60S(Duration.ofSeconds(60)),
  /**
   * The exactly-once sink writing to a Distributed table that is sharded by the hash of a string.
   */
  TWO_SHARDS_1S(Duration.ofSeconds(1)),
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
    long interval = Math.max(1, checkpointInterval.toSeconds());
    return (int) ((seconds + interval - 1) / interval * interval);
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
