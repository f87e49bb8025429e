package dev.hookline.reports.trace;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/** A query that runs beside others. A page needs up to ten, each with a fixed cost of some ms. */
public record Pending<T>(CompletableFuture<T> future) {

  /** As many as the client runs at a time. The server's threads bound the queue. */
  private static final Executor THREADS =
      Executors.newFixedThreadPool(
          4,
          task -> {
            Thread thread = new Thread(task, "trace-query");
            thread.setDaemon(true);
            return thread;
          });

  /** Starts a query. It must not wait for another one, because all share a few threads. */
  public static <T> Pending<T> start(Supplier<T> query) {
    return new Pending<>(CompletableFuture.supplyAsync(query, THREADS));
  }

  <R> Pending<R> then(Function<T, R> query) {
    return new Pending<>(future.thenApplyAsync(query, THREADS));
  }

  /** Waits for the result, or throws what the query threw. The client has the timeout. */
  public T get() {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
