package dev.hookline.status;

import dev.hookline.clients.Http;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/** Finds out whether any accepted event has waited too long for the job. */
public final class DelayProbe {

  /** Below a minute, because the rows follow the job's commit, and the page caches the status. */
  public static final Duration MAX_DELAY = Duration.ofSeconds(50);

  private DelayProbe() {}

  /** Asks the worker, which follows the job all the time. */
  static void askWorker(URI worker, Status status) {
    Optional<String> report =
        status.components().get(Component.WORKER).responds() ? report(worker) : Optional.empty();
    status.delay = report.filter(text -> !text.isEmpty());
    if (report.isEmpty()) {
      status.unknownDelay =
          Optional.of("The worker does not report whether accepted events wait in Kafka.");
    }
  }

  private static Optional<String> report(URI worker) {
    try {
      Http.Response response = Health.get(worker, "/delay");
      return response.status() == 200 ? Optional.of(response.body()) : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Without a worker, uses the lag that the reader has measured in Kafka. */
  static void useLag(Status status) {
    Double seconds = status.figures().get(Figure.LAG_SECONDS);
    if (seconds == null) {
      status.unknownDelay = Optional.of("Kafka does not report whether accepted events wait.");
    } else if (seconds >= MAX_DELAY.toSeconds()) {
      status.delay =
          Optional.of("Accepted events have waited for " + status.text(Figure.LAG_SECONDS) + ".");
    }
  }
}
