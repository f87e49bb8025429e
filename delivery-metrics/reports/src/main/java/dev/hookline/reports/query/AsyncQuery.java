package dev.hookline.reports.query;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/** A query that runs concurrently with other queries, because a page needs up to ten. */
public record AsyncQuery<T>(CompletableFuture<T> future) {

  /** The client runs at most four queries at a time. The server's threads bound the queue. */
  private static final Executor THREADS =
      Executors.newFixedThreadPool(
          4,
          task -> {
            Thread thread = new Thread(task, "trace-query");
            thread.setDaemon(true);
            return thread;
          });

  /**
   * Starts a query. It must not wait for another query, because all queries share a few threads.
   */
  public static <T> AsyncQuery<T> start(Supplier<T> query) {
    return new AsyncQuery<>(CompletableFuture.supplyAsync(query, THREADS));
  }

  /** Starts a query that needs the result of this query. */
  public <R> AsyncQuery<R> then(Function<T, R> query) {
    return new AsyncQuery<>(future.thenApplyAsync(query, THREADS));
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
