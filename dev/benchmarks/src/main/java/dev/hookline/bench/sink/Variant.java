package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.Locale;

/** The compared ways to write rows. */
enum Variant {
  /** The baseline: client-v2 with prepared blocks. */
  CLIENT(Duration.ZERO),
  EXACTLY_ONCE_1S(Duration.ofSeconds(1)),
  EXACTLY_ONCE_5S(Duration.ofSeconds(5)),
  /** The shaded connector for Flink SQL, exactly once. */
  SQL_1S(Duration.ofSeconds(1)),
  AT_LEAST_ONCE(Duration.ofSeconds(5)),
  /** Flink's JDBC sink with ClickHouse's driver. */
  JDBC(Duration.ofSeconds(5));

  final Duration checkpointInterval;

  Variant(Duration checkpointInterval) {
    this.checkpointInterval = checkpointInterval;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
