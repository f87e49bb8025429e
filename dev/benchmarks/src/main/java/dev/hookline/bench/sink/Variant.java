package dev.hookline.bench.sink;

import dev.hookline.bench.BenchException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** The compared ways to write rows. */
enum Variant {
  /** client-v2 with prepared blocks. */
  CLIENT("a", Duration.ZERO),
  EXACTLY_ONCE_1S("b", Duration.ofSeconds(1)),
  EXACTLY_ONCE_5S("b", Duration.ofSeconds(5)),
  AT_LEAST_ONCE("c", Duration.ofSeconds(5)),
  /** Flink's JDBC sink with ClickHouse's driver. */
  JDBC("d", Duration.ofSeconds(5));

  private final String letter;
  final Duration checkpointInterval;

  Variant(String letter, Duration checkpointInterval) {
    this.letter = letter;
    this.checkpointInterval = checkpointInterval;
  }

  String label() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns the period for one rate. In exactly-once mode it spans at least two commits. */
  Duration window() {
    return this == EXACTLY_ONCE_5S ? checkpointInterval.multipliedBy(2) : Duration.ofSeconds(5);
  }

  static List<Variant> ofLetters(List<String> letters) {
    if (!Arrays.stream(values()).map(variant -> variant.letter).toList().containsAll(letters)) {
      throw new BenchException("--variants must be a, b, c or d; got " + letters);
    }
    return Arrays.stream(values()).filter(variant -> letters.contains(variant.letter)).toList();
  }
}
