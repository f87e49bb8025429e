package dev.hookline.status;

import dev.hookline.status.Observation.Delay;
import dev.hookline.status.Observation.UnknownDelay;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds out whether any accepted event has waited too long for the job. */
public final class DelayProbe {

  /**
   * How long an accepted event may wait for the job. It is below a minute to leave time for the
   * insert that follows the job's commit, and for the web page's cache of the status.
   */
  public static final Duration MAX_DELAY = Duration.ofSeconds(50);

  private DelayProbe() {}

  /** Asks the worker for the delay, which the worker monitors continuously. */
  static List<Observation> askWorker(URI worker, Health health) {
    Optional<String> report = health.responds() ? Health.body(worker, "/delay") : Optional.empty();
    if (report.isEmpty()) {
      return List.of(
          new UnknownDelay("The worker does not report whether accepted events wait in Kafka."));
    }
    return report.get().isEmpty() ? List.of() : List.of(new Delay(report.get()));
  }

  /** Derives the delay from the Kafka lag in the status, for installations without a worker. */
  static List<Observation> useLag(Status status) {
    Double seconds = status.figures().get(Figure.LAG_SECONDS);
    if (seconds == null) {
      return List.of(new UnknownDelay("Kafka does not report whether accepted events wait."));
    }
    String reason = "Accepted events have waited for " + status.text(Figure.LAG_SECONDS) + ".";
    return seconds < MAX_DELAY.toSeconds() ? List.of() : List.of(new Delay(reason));
  }
}
