package dev.hookline.cli.command;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.progress.FactProgress;
import java.time.Duration;
import java.time.Instant;

/** Tells the user whether the metrics show a change of objects or of a catalog. */
final class FactsWait {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private FactsWait() {}

  /** Waits for the worker, if the installation has one. A timeout is not an error. */
  static void run(Installation installation, Terminal terminal) {
    FactProgress facts = new FactProgress(installation.analyst());
    FactProgress.Reading reading = facts.read();
    Instant changedAt = reading.now();
    if (installation.worker().isPresent()) {
      try (Progress progress = terminal.progress("waiting")) {
        progress.setStep("for the worker to update the facts");
        reading = facts.await(changedAt, TIMEOUT, Sleeper.SYSTEM);
      }
    }
    terminal.print(
        reading.includes(changedAt)
            ? reading.describe()
            : "The metrics do not show this yet. "
                + reading.describe()
                + " "
                + FactProgress.ADVICE);
    reading.failures().forEach(failure -> terminal.log("warning: " + failure));
  }
}
