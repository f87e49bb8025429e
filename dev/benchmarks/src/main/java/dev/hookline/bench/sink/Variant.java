package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;

/** The compared ways to write rows. */
public enum Variant {
  /** client-v2 with prepared blocks. */
  CLIENT('a', "client", Duration.ZERO),
  EXACTLY_ONCE_1S('b', "exactly_once_1s", Duration.ofSeconds(1)),
  EXACTLY_ONCE_5S('b', "exactly_once_5s", Duration.ofSeconds(5)),
  AT_LEAST_ONCE('c', "at_least_once", Duration.ofSeconds(5)),
  /** Flink's JDBC sink with ClickHouse's driver. */
  JDBC('d', "jdbc", Duration.ofSeconds(5));

  private final char letter;
  private final String label;
  private final Duration checkpointInterval;

  Variant(char letter, String label, Duration checkpointInterval) {
    this.letter = letter;
    this.label = label;
    this.checkpointInterval = checkpointInterval;
  }

  /** The name in reports. */
  String label() {
    return label;
  }

  /** Zero without a job. */
  Duration checkpointInterval() {
    return checkpointInterval;
  }

  /** Long enough for two checkpoints. */
  Duration window() {
    return this == EXACTLY_ONCE_5S ? checkpointInterval.multipliedBy(2) : Duration.ofSeconds(5);
  }

  /**
   * The variants of some letters.
   *
   * @throws IllegalArgumentException for an unknown letter
   */
  static List<Variant> ofLetters(List<String> letters) {
    return letters.stream().flatMap(letter -> ofLetter(letter).stream()).toList();
  }

  private static List<Variant> ofLetter(String letter) {
    List<Variant> found =
        Arrays.stream(values())
            .filter(variant -> letter.strip().equals(String.valueOf(variant.letter)))
            .toList();
    if (found.isEmpty()) {
      throw new IllegalArgumentException("no variant '" + letter + "': there are a, b, c and d");
    }
    return found;
  }
}
