package dev.hookline.sink.clickhouse;

import java.util.concurrent.CompletableFuture;

/** Runs a step of a test in another thread. */
final class Background {

  interface Work {
    void run() throws Exception;
  }

  private Background() {}

  /** Starts the work. The future completes with its exception, if any. */
  static CompletableFuture<Void> run(Work work) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    Thread thread =
        new Thread(
            () -> {
              try {
                work.run();
                done.complete(null);
              } catch (Exception e) {
                done.completeExceptionally(e);
              }
            },
            "commit");
    thread.setDaemon(true);
    thread.start();
    return done;
  }
}
