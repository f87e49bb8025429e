package dev.hookline.reconciler;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.progress.JobBarrier;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import java.time.Duration;
import java.util.Optional;

/** Waits for the accepted events in Kafka, and fails while the outbox has any. */
public final class AcceptedEventsWait implements JobWait {

  /** How long the callers give the job to catch up. */
  public static final Duration TIMEOUT = Duration.ofMinutes(5);

  private final OutboxConfig outbox;
  private final JobBarrier job;

  /** Prepares the wait. The outbox is skipped if it has no URL. */
  public AcceptedEventsWait(OutboxConfig outbox, JobBarrier job) {
    this.outbox = outbox;
    this.job = job;
  }

  @Override
  public void await() throws InterruptedException {
    if (outbox.url().isPresent()) {
      try (OutboxDatabase database = new OutboxDatabase(outbox)) {
        if (new Outbox(database).hasEvents()) {
          throw HooklineException.error(
              "accepted events still wait for Kafka; try again when 'hookline outbox list --to webhook-events' is empty");
        }
      }
    }
    Optional<String> behind = job.await();
    if (behind.isPresent()) {
      throw HooklineException.error(
          "the job is behind, " + behind.get() + "; run 'hookline status'");
    }
  }
}
