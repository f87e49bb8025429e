package dev.hookline.cli.command;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.progress.JobBarrier;
import dev.hookline.reconciler.AcceptedEventsWait;

/** Shows an {@link AcceptedEventsWait} in the terminal. */
public final class StoredEventsWait {

  private StoredEventsWait() {}

  /** Fails if the outbox holds events, or if the job does not catch up in time. */
  public static void run(Installation installation, Terminal terminal) throws InterruptedException {
    try (Progress progress = terminal.progress("job")) {
      JobBarrier job =
          JobBarrier.of(
              installation.connections(),
              AcceptedEventsWait.TIMEOUT,
              Sleeper.SYSTEM,
              progress::setStep);
      new AcceptedEventsWait(installation.outbox(), job).await();
    }
  }
}
