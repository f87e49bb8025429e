package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Computes rows per second from repeated counts of the table. */
final class Throughput {

  private Throughput() {}

  /** The table's row count at a {@link System#nanoTime}. */
  record Sample(long nanos, long rows) {}

  /**
   * Returns the rows per second of each complete window of at least the given length. Rows arrive
   * in bursts, so a window starts and ends with an arrival.
   */
  static List<Double> rates(List<Sample> samples, Duration window) {
    List<Double> rates = new ArrayList<>();
    Sample begin = null;
    for (int i = 1; i < samples.size(); i++) {
      Sample sample = samples.get(i);
      if (sample.rows() == samples.get(i - 1).rows()) {
        continue;
      }
      if (begin == null) {
        begin = sample;
      } else if (sample.nanos() - begin.nanos() >= window.toNanos()) {
        rates.add((sample.rows() - begin.rows()) * 1e9 / (sample.nanos() - begin.nanos()));
        begin = sample;
      }
    }
    return rates;
  }

  static double median(List<Double> values) {

    List<Double> sorted = values.stream().sorted().toList();
    int middle = sorted.size() / 2;
    return sorted.size() % 2 == 1
        ? sorted.get(middle)
        : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }
}
