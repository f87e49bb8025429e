package dev.hookline.gateway.publish;

import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.outbox.OutboxException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Commits events to the outbox. One thread inserts all queued events in a single transaction. */
public final class OutboxPublisher implements EventPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(OutboxPublisher.class);
  private static final int QUEUE_CAPACITY = 10_000;
  private static final Duration HEALTH_CHECK_INTERVAL = Duration.ofSeconds(2);

  /** By default, a broker refuses a timestamp that is more than this far ahead of its clock. */
  private static final Duration MAX_CLOCK_DIFFERENCE = Duration.ofHours(1);

  private final Outbox outbox;
  private final Clock clock;
  private final BlockingQueue<Queued> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final Thread writer = new Thread(this::run, "outbox");
  private volatile boolean reachable;

  private record Queued(WebhookRecord record, CompletableFuture<PublishOutcome> outcome) {}

  /**
   * Creates a publisher, which connects in the background.
   *
   * @param clock the clock from which events get their time of receipt
   */
  public OutboxPublisher(OutboxConfig config, Clock clock) {
    this.clock = clock;
    outbox = new Outbox(new OutboxDatabase(config));
    writer.setDaemon(true);
    writer.start();
  }

  /** Returns whether the last insert or health check succeeded. */
  public boolean isReachable() {
    return reachable;
  }

  @Override
  public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
    CompletableFuture<PublishOutcome> outcome = new CompletableFuture<>();
    if (!queue.offer(new Queued(record, outcome))) {
      outcome.complete(
          new PublishOutcome.Failed("the outbox queue is full (" + QUEUE_CAPACITY + " records)"));
    }
    Deadline.in(timeout)
        .onExpiry(
            outcome,
            () -> {
              outcome.complete(
                  new PublishOutcome.Unknown(
                      "the outbox did not respond within " + timeout.toMillis() + " ms"));
              queue.removeIf(queued -> queued.outcome().isDone());
            });
    return outcome;
  }

  private void run() {
    try {
      write(List.of());
      while (true) {
        List<Queued> batch = new ArrayList<>();
        long bytes = 0;
        Queued next = queue.poll(HEALTH_CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        while (next != null) {
          batch.add(next);
          bytes += next.record().body().length;
          next = bytes < Outbox.BATCH_BYTES ? queue.poll() : null;
        }
        write(batch);
      }
    } catch (InterruptedException e) {
      LOG.debug("the outbox is closed");
    } finally {
      reachable = false;
    }
  }

  /** Inserts a batch and completes its outcomes. An empty batch serves as a health check. */
  private void write(List<Queued> batch) {
    try {
      insert(batch.stream().map(queued -> Message.of(queued.record())).toList());
      reachable = true;
      batch.forEach(queued -> queued.outcome().complete(new PublishOutcome.InOutbox()));
    } catch (RuntimeException e) { // an uncaught exception would end the only writer thread
      LOG.warn("failed to insert into the outbox: {}", e.getMessage());
      reachable = false;
      batch.forEach(
          queued ->
              queued
                  .outcome()
                  .complete(new PublishOutcome.Unknown(String.valueOf(e.getMessage()))));
    }
  }

  /**
   * Inserts the messages and retries once, in case the connection was broken. The retry is safe
   * because the insert is idempotent.
   */
  private void insert(List<Message> messages) {
    try {
      insertIfClocksAgree(messages);
    } catch (OutboxException e) {
      reachable = false;
      insertIfClocksAgree(messages);
    }
  }

  /**
   * Inserts the messages unless the gateway's clock disagrees with PostgreSQL's. If a broker has
   * refused an event's timestamp, this shows whether the gateway's clock is the wrong one. In that
   * case, the event has a wrong time of receipt and must not reach Kafka through the outbox.
   */
  private void insertIfClocksAgree(List<Message> messages) {
    Instant theirs = outbox.database().now();
    Instant ours = clock.instant();
    if (Duration.between(theirs, ours).abs().compareTo(MAX_CLOCK_DIFFERENCE) > 0) {
      throw new IllegalStateException(
          "the gateway's clock shows %s, but PostgreSQL's shows %s; synchronize both with NTP"
              .formatted(ours, theirs));
    }
    outbox.insert(messages);
  }

  /**
   * Stops the writer thread and closes the outbox, ignoring the timeout. Queued records are
   * dropped, which is safe because the gateway accepts a delivery only after its record is stored.
   */
  @Override
  public void close(Duration timeout) {
    writer.interrupt();
    outbox.database().close();
  }
}
