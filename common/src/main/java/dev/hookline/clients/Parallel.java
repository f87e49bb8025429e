package dev.hookline.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;

/** Runs independent slices of work, which mostly wait for a server, a few at a time. */
public final class Parallel {
  /** The number of threads. Each keeps up to two ClickHouse cores busy. */
  public static final int THREADS = Math.min(8, Runtime.getRuntime().availableProcessors());

  private Parallel() {}

  /** Returns the results in the order of the slices, or throws the first failure in that order. */
  public static <S, T> List<T> map(List<S> slices, Function<S, T> work) {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    try {
      List<Future<T>> running =
          slices.stream().map(slice -> threads.submit(() -> work.apply(slice))).toList();
      List<T> results = new ArrayList<>();
      for (Future<T> result : running) {
        results.add(result.get());
      }
      return results;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause
          ? cause
          : new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw HooklineException.error("interrupted", e);
    } finally {
      threads.shutdownNow();
    }
  }
}
