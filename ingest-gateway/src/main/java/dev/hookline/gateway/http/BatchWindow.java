package dev.hookline.gateway.http;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.publish.PublishOutcome;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Passes the elements of all batches through one sliding window, so that the publisher's queue
 * keeps room for single deliveries. The organisations take turns, and so do the batches of one
 * organisation, so a small batch waits neither for a large one nor for many of another sender.
 * Thread-safe.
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

  /** The unfinished batches of each organisation. Only the thread of {@link #turns} uses it. */
  private final Map<String, Queue<Batch>> waiting = new HashMap<>();

  /** The queue holds at most one task for each batch. The thread ends when it is idle. */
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
      String org,
      List<WebhookRecord> records,
      Function<WebhookRecord, CompletableFuture<PublishOutcome>> publish,
      Deadline deadline) {
    Batch batch = new Batch(records, publish, deadline);
    turns.execute(() -> add(org, batch));
    return batch.done;
  }

  private void add(String org, Batch batch) {
    Queue<Batch> batches = waiting.computeIfAbsent(org, any -> new ArrayDeque<>());
    batches.add(batch);
    if (batches.size() == 1) {
      takeTurn(org);
    }
  }

  private void takeTurn(String org) {
    Queue<Batch> batches = waiting.get(org);
    Batch batch = batches.remove();
    if (batch.startSome()) {
      batches.add(batch);
    } else {
      batch.end();
    }
    if (batches.isEmpty()) {
      waiting.remove(org);
    } else {
      turns.execute(() -> takeTurn(org));
    }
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

    /** Returns false after the last record, a failure or the deadline. */
    boolean startSome() {
      int count = Math.min(TURN, records.size() - next);
      if (count == 0 || failure.isPresent() || !awaitSlots(count)) {
        return false;
      }
      CompletableFuture<?>[] outcomes =
          records.subList(next, next + count).stream()
              .map(this::start)
              .toArray(CompletableFuture<?>[]::new);
      started.add(
          CompletableFuture.allOf(outcomes).whenComplete((nothing, error) -> slots.release(count)));
      next += count;
      return next < records.size();
    }

    /** Completes the batch as soon as all records that it has started have an outcome. */
    void end() {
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
