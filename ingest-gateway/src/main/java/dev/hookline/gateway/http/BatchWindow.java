package dev.hookline.gateway.http;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.publish.PublishOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Passes the elements of all batches through one sliding window, so that the publisher's queue
 * keeps room for single deliveries. Batches take turns, so a small batch does not wait for a large
 * batch. Thread-safe.
 */
final class BatchWindow {

  /**
   * The maximum number of elements that are being stored. Fewer would not fill Kafka's requests.
   */
  static final int SIZE = 2_000;

  /** How many elements a batch starts in one turn. */
  private static final int TURN = 100;

  private static final PublishOutcome NOT_STARTED =
      new PublishOutcome.Unknown("the deadline passed before all elements were sent");

  private final Semaphore slots = new Semaphore(SIZE);

  /** The queue holds one task for each batch. The thread ends when it is idle. */
  private final Executor turns =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          task -> GatewayServer.daemon(task, "batch-window"));

  /**
   * Publishes the records, and stops after a failure or at the deadline.
   *
   * @param publish publishes one record without blocking
   * @return completes when no record is in use any more; with a success only if all are stored
   */
  CompletableFuture<PublishOutcome> publish(
      List<WebhookRecord> records,
      Function<WebhookRecord, CompletableFuture<PublishOutcome>> publish,
      Deadline deadline) {
    Batch batch = new Batch(records, publish, deadline);
    turns.execute(batch::takeTurn);
    return batch.done;
  }

  private final class Batch {
    private final List<WebhookRecord> records;
    private final Function<WebhookRecord, CompletableFuture<PublishOutcome>> publish;
    private final Deadline deadline;
    private final List<CompletableFuture<?>> started = new ArrayList<>();
    private final CompletableFuture<PublishOutcome> done = new CompletableFuture<>();
    private volatile Optional<PublishOutcome> failure = Optional.empty();
    private int next;

    Batch(
        List<WebhookRecord> records,
        Function<WebhookRecord, CompletableFuture<PublishOutcome>> publish,
        Deadline deadline) {
      this.records = records;
      this.publish = publish;
      this.deadline = deadline;
    }

    /** Starts some records. After the last record, a failure or the deadline, it ends the batch. */
    void takeTurn() {
      int count = Math.min(TURN, records.size() - next);
      if (count > 0 && failure.isEmpty() && awaitSlots(count)) {
        CompletableFuture<?>[] outcomes =
            records.subList(next, next + count).stream()
                .map(this::start)
                .toArray(CompletableFuture<?>[]::new);
        started.add(
            CompletableFuture.allOf(outcomes)
                .whenComplete((nothing, error) -> slots.release(count)));
        next += count;
        turns.execute(this::takeTurn);
        return;
      }
      var unused =
          CompletableFuture.allOf(started.toArray(CompletableFuture<?>[]::new))
              .handle(
                  (nothing, error) ->
                      error == null ? done.complete(outcome()) : done.completeExceptionally(error));
    }

    private CompletableFuture<?> start(WebhookRecord record) {
      return CompletableFuture.completedFuture(record)
          .thenCompose(publish)
          .thenAccept(
              outcome -> {
                if (!outcome.isStored()) {
                  failure = Optional.of(new PublishOutcome.Unknown(outcome.reason()));
                }
              });
    }

    private PublishOutcome outcome() {
      return failure.orElse(next < records.size() ? NOT_STARTED : new PublishOutcome.AllStored());
    }

    private boolean awaitSlots(int count) {
      long nanos = deadline.remaining().toNanos();
      try {
        return nanos > 0 && slots.tryAcquire(count, nanos, TimeUnit.NANOSECONDS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
  }
}
