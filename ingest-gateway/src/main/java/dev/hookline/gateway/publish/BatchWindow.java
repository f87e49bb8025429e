package dev.hookline.gateway.publish;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.limit.Deadline;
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
 * Limits how many batch elements are being published at a time, across all batches, so that the
 * publisher's queue always has room for single events. Thread-safe.
 *
 * <p>Elements are scheduled round-robin, first among organisations and then among the batches of
 * one organisation. A small batch therefore does not have to wait until a large batch, or another
 * organisation's many batches, have finished.
 */
public final class BatchWindow {

  /**
   * The maximum number of elements in flight. A smaller window would not fill the producer's
   * requests to Kafka.
   */
  public static final int SIZE = 2_000;

  /** How many elements a batch may start publishing before the next batch gets its turn. */
  private static final int TURN = 100;

  private static final PublishOutcome NOT_STARTED =
      new PublishOutcome.Unknown("the deadline passed before all elements were sent");

  private final Semaphore slots = new Semaphore(SIZE);

  /** The unfinished batches by organisation. Accessed only from the {@link #turns} thread. */
  private final Map<String, Queue<Batch>> waiting = new HashMap<>();

  /**
   * Runs the turns on a single thread, which ends when it is idle. The queue needs no bound,
   * because it holds at most one task per batch.
   */
  private final Executor turns =
      new ThreadPoolExecutor(
          0,
          1,
          10,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          Thread.ofPlatform().name("batch-window").daemon().factory());

  /**
   * Publishes the records of a batch, and stops early after a failure or at the deadline.
   *
   * @param publish publishes one record without blocking
   * @return a future that completes once the publisher no longer references any of the records; the
   *     outcome is a success only if all of them are stored
   */
  public CompletableFuture<PublishOutcome> publish(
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

    /**
     * Starts publishing the next few records. Returns false if the batch needs no further turn,
     * because all records are started, one has failed, or the deadline has passed.
     */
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
