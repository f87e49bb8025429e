package dev.hookline.status;

import dev.hookline.status.Observation.Delay;
import dev.hookline.status.Observation.UnknownDelay;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds out whether any accepted event has waited too long for the job. */
public final class DelayProbe {

  /** Below a minute, because the rows follow the job's commit, and the page caches the status. */
  public static final Duration MAX_DELAY = Duration.ofSeconds(50);

  private DelayProbe() {}

  /** Asks the worker, which follows the job all the time. */
  static List<Observation> askWorker(URI worker, Health health) {
    Optional<String> report = health.responds() ? Health.body(worker, "/delay") : Optional.empty();
    if (report.isEmpty()) {
      return List.of(
          new UnknownDelay("The worker does not report whether accepted events wait in Kafka."));
    }
    return report.get().isEmpty() ? List.of() : List.of(new Delay(report.get()));
  }

  /** Without a worker, uses the lag that the reader has measured in Kafka. */
  static List<Observation> useLag(Status status) {
    Double seconds = status.figures().get(Figure.LAG_SECONDS);
    if (seconds == null) {
      return List.of(new UnknownDelay("Kafka does not report whether accepted events wait."));
    }
    String reason = "Accepted events have waited for " + status.text(Figure.LAG_SECONDS) + ".";
    return seconds < MAX_DELAY.toSeconds() ? List.of() : List.of(new Delay(reason));
  }
}
