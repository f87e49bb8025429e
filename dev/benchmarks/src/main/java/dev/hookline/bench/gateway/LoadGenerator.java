package dev.hookline.bench.gateway;

import java.io.IOException;

/** Sends deliveries to a system under test. One failed request ends the benchmark. */
interface LoadGenerator {

  int MAX_IN_FLIGHT = 512;

  /**
   * The rate that means "as fast as possible", with {@link #MAX_IN_FLIGHT} requests in flight.
   * Latencies are meaningless at this rate.
   */
  double UNLIMITED = Double.POSITIVE_INFINITY;

  /** The measurements of one run, in which every request succeeded. */
  record Result(long requests, double perSecond, double p99Millis) {}

  Result run(double perSecond, int seconds) throws IOException, InterruptedException;
}
