package dev.hookline.reports.query;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;

/** A query that runs in the background, so that the queries of a page can run concurrently. */
public final class AsyncQuery<T> {

  /**
   * The shared thread pool. It has four threads because the ClickHouse client runs at most four
   * queries at a time. Its queue needs no bound, because only the web server's few request threads
   * fill it.
   */
  private static final Executor THREADS =
      Executors.newFixedThreadPool(
          4,
          task -> {
            Thread thread = new Thread(task, "trace-query");
            thread.setDaemon(true);
            return thread;
          });

  private final CompletableFuture<T> future;

  private AsyncQuery(CompletableFuture<T> future) {
    this.future = future;
  }

  /**
   * Starts a query. The query must not wait for another {@code AsyncQuery}, because all of them
   * share a small thread pool and could deadlock.
   */
  public static <T> AsyncQuery<T> start(Supplier<T> query) {
    return new AsyncQuery<>(CompletableFuture.supplyAsync(query, THREADS));
  }

  /** Starts a query that needs the result of this query. */
  public <R> AsyncQuery<R> then(Function<T, R> query) {
    return new AsyncQuery<>(future.thenApplyAsync(query, THREADS));
  }

  /**
   * Waits for the result, or rethrows the query's exception. It relies on the ClickHouse client's
   * timeout, and has none of its own.
   */
  public T get() {
    try {
      return future.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
