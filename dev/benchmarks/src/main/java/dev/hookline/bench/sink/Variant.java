package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.Locale;

/** The compared ways to write rows. */
enum Variant {
  /** The baseline: client-v2 with prepared blocks. */
  CLIENT(Duration.ZERO),
  EXACTLY_ONCE_1S(Duration.ofSeconds(1)),
  EXACTLY_ONCE_5S(Duration.ofSeconds(5)),
  EXACTLY_ONCE_60S(Duration.ofSeconds(60)),
  /** Exactly once into a Distributed table, by the hash of a string. */
  TWO_SHARDS_1S(Duration.ofSeconds(1)),
  /** The shaded connector for Flink SQL, exactly once. */
  SQL_1S(Duration.ofSeconds(1)),
  AT_LEAST_ONCE(Duration.ofSeconds(5)),
  /** Flink's JDBC sink with ClickHouse's driver. */
  JDBC(Duration.ofSeconds(5));

  final Duration checkpointInterval;

  Variant(Duration checkpointInterval) {
    this.checkpointInterval = checkpointInterval;
  }

  /** Rounds up to whole checkpoint intervals, because rows arrive in one burst for each. */
  int wholeIntervals(int seconds) {
    long interval = Math.max(1, checkpointInterval.toSeconds());
    return (int) ((seconds + interval - 1) / interval * interval);
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
