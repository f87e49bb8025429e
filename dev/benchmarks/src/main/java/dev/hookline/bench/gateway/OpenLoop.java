package dev.hookline.bench.gateway;

import dev.hookline.bench.BenchException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/**
 * Sends requests on a fixed schedule. A latency starts when the request was due, so a server that
 * stalls is charged for all requests that it delays.
 */
final class OpenLoop {

  static final int MAX_IN_FLIGHT = 512;

  private static final long TIMEOUT_SECONDS = 60;

  private OpenLoop() {}

  /** The system under load. */
  interface Endpoint {
    /** Sends a request. {@code onResponse} gets null for a success, or the failure. */
    void send(int number, Consumer<Exception> onResponse) throws IOException;
  }

  /** The successful requests of a run. */
  record Result(int requests, double perSecond, double p99Millis) {}

  /**
   * Sends requests for the given time. One failed request ends the benchmark.
   *
   * @param perSecond infinite to find the maximum; the latencies then mean nothing
   */
  static Result run(Endpoint endpoint, double perSecond, Duration time)
      throws IOException, InterruptedException {
    Semaphore free = new Semaphore(MAX_IN_FLIGHT);
    LongStream.Builder latencies = LongStream.builder();
    AtomicReference<Exception> failure = new AtomicReference<>();
    long start = System.nanoTime();
    double planned = perSecond * time.toNanos() / 1e9;
    for (int number = 0;
        Double.isFinite(planned) ? number < planned : System.nanoTime() - start < time.toNanos();
        number++) {
      long due = start + (long) (number * 1e9 / perSecond);
      while (due - System.nanoTime() > 0) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      acquire(free, 1, failure);
      endpoint.send(
          number,
          error -> {
            failure.compareAndSet(null, error);
            synchronized (latencies) {
              latencies.add(System.nanoTime() - due);
            }
            free.release();
          });
    }
    acquire(free, MAX_IN_FLIGHT, failure);
    long nanos = System.nanoTime() - start;
    long[] sorted = latencies.build().sorted().toArray();
    return new Result(
        sorted.length, sorted.length * 1e9 / nanos, sorted[(int) (sorted.length * 0.99)] / 1e6);
  }

  private static void acquire(Semaphore free, int permits, AtomicReference<Exception> failure)
      throws InterruptedException {
    if (!free.tryAcquire(permits, TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new BenchException("no response within " + TIMEOUT_SECONDS + " s");
    }
    if (failure.get() != null) {
      throw new BenchException("a request failed: " + failure.get());
    }
  }
}
