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
   * How long an accepted event may wait in Kafka before it is reported as delayed. It is below a
   * minute to leave time for the insert into ClickHouse, and for the web page's cache to expire.
   */
  public static final Duration MAX_DELAY = Duration.ofSeconds(50);

  private DelayProbe() {}

  /**
   * Asks the worker whether accepted events have waited too long in Kafka. Returns an empty list if
   * they have not, and an {@link UnknownDelay} if the worker does not answer.
   */
  static List<Observation> askWorker(URI worker, Health health) {
    Optional<String> report = health.responds() ? Health.body(worker, "/delay") : Optional.empty();
    if (report.isEmpty()) {
      return List.of(
          new UnknownDelay("The worker does not report whether accepted events wait in Kafka."));
    }
    return report.get().isEmpty() ? List.of() : List.of(new Delay(report.get()));
  }

  /**
   * Reports a delay if the job's Kafka lag has reached {@link #MAX_DELAY}. It is used if there is
   * no worker to ask.
   */
  static List<Observation> useLag(Status status) {
    Double seconds = status.figures().get(Figure.LAG_SECONDS);
    if (seconds == null) {
      return List.of(new UnknownDelay("Kafka does not report whether accepted events wait."));
    }
    String reason = "Accepted events have waited for " + status.text(Figure.LAG_SECONDS) + ".";
    return seconds < MAX_DELAY.toSeconds() ? List.of() : List.of(new Delay(reason));
  }
}
