package dev.hookline.metrics.cli;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.Sleeper;
import dev.hookline.factstore.FactProgress;
import dev.hookline.findings.FindingStore;
import dev.hookline.status.Health;
import java.time.Duration;
import java.time.Instant;

/**
 * Waits until the metrics include what a command has just stored, such as a new catalog, and tells
 * the user whether they do.
 */
final class FactsWait {

  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** The timeout after an import, which can add years of a large repository's history. */
  private static final Duration TIMEOUT_AFTER_IMPORT = Duration.ofMinutes(10);

  private FactsWait() {}

  /**
   * Waits up to a minute for the worker to update the facts, unless the worker is down, and then
   * recomputes the findings. A timeout only prints a message.
   *
   * @param org the organisation that has changed, or {@link FactProgress#ALL}
   */
  static void run(Installation installation, Terminal terminal, String org) {
    await(installation, terminal, org, TIMEOUT);
  }

  /**
   * Waits for the Flink job to write the imported events, and then for the worker to update the
   * facts, unless the worker is down.
   */
  static void afterImport(Installation installation, Terminal terminal, String org)
      throws InterruptedException {
    installation.awaitStoredEvents(terminal);
    await(installation, terminal, org, TIMEOUT_AFTER_IMPORT);
  }

  private static void await(
      Installation installation, Terminal terminal, String org, Duration timeout) {
    FactProgress facts = new FactProgress(installation.analyst());
    FactProgress.Reading reading = facts.read().of(org);
    Instant changedAt = reading.now();
    boolean hasWorker =
        installation
            .worker()
            .filter(worker -> Health.ofHttp(worker, "/livez").state() != Health.State.DOWN)
            .isPresent();
    if (hasWorker) {
      installation.wakeWorker();
      try (Progress progress = terminal.progress("metrics")) {
        reading = facts.await(org, changedAt, timeout, Sleeper.SYSTEM, progress);
      }
    }
    if (reading.includes(changedAt)) {
      terminal.print(reading.describe());
      updateFindings(installation, reading);
    } else {
      terminal.print(
          "The metrics do not show this yet%s. %s %s"
              .formatted(
                  hasWorker ? "" : ", and no worker responds",
                  reading.describe(),
                  FactProgress.ADVICE));
    }
    reading.failures().forEach(failure -> terminal.log("warning: " + failure.line()));
  }

  /**
   * Recomputes the findings at once, because after a new catalog or an erasure the worker would
   * take up to an hour to do so. Does nothing unless ClickHouse's writer user is configured.
   */
  private static void updateFindings(Installation installation, FactProgress.Reading reading) {
    for (String org : reading.organisations().keySet()) {
      installation
          .writer()
          .ifPresent(writer -> new FindingStore(writer).update(org, reading.now()));
    }
  }
}
