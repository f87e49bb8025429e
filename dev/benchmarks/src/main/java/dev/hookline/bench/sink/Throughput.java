package dev.hookline.bench.sink;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Computes rows per second from repeated counts of the table. */
final class Throughput {

  private Throughput() {}

  /**
   * One count of the table.
   *
   * @param nanos as {@link System#nanoTime()}
   */
  record Sample(long nanos, long rows) {}

  /**
   * The rates of successive time windows. Rows arrive in bursts, so a window starts and ends with
   * an arrival.
   *
   * @param samples sorted by time
   * @param window the shortest duration of a window
   * @return rows per second for each complete window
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

  /**
   * The median.
   *
   * @throws IllegalArgumentException for an empty list
   */
  static double median(List<Double> values) {
    if (values.isEmpty()) {
      throw new IllegalArgumentException("no values");
    }
    List<Double> sorted = values.stream().sorted().toList();
    int middle = sorted.size() / 2;
    return sorted.size() % 2 == 1
        ? sorted.get(middle)
        : (sorted.get(middle - 1) + sorted.get(middle)) / 2;
  }
}
