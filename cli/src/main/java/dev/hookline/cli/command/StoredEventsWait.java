package dev.hookline.cli.command;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.progress.JobBarrier;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxDatabase;
import java.time.Duration;
import java.util.Optional;

/** Waits until every accepted event is a row, so that a command does not send it again. */
public final class StoredEventsWait {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(5);

  private StoredEventsWait() {}

  /** Fails if the outbox holds events, or if the job does not catch up in time. */
  public static void run(Installation installation, Terminal terminal) throws InterruptedException {
    if (installation.outbox().url().isPresent()) {
      try (OutboxDatabase database = new OutboxDatabase(installation.outbox())) {
        if (new Outbox(database).hasEvents()) {
          throw HooklineException.error(
              "accepted events still wait for Kafka; try again when 'hookline outbox list --to webhook-events' is empty");
        }
      }
    }
    try (Progress progress = terminal.progress("job")) {
      Optional<String> behind =
          JobBarrier.of(
                  installation.connections(), CATCH_UP_TIMEOUT, Sleeper.SYSTEM, progress::setStep)
              .await();
      if (behind.isPresent()) {
        throw HooklineException.error(
            "the job is behind, " + behind.get() + "; run 'hookline status'");
      }
    }
  }
}
