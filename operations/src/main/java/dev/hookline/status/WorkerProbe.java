package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.Http;
import dev.hookline.clients.Numbers;
import dev.hookline.contract.Topics;
import dev.hookline.status.Observation.ComponentHealth;
import dev.hookline.status.Observation.Fault;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.Warning;
import dev.hookline.status.Observation.WorkerTasks;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads the worker's tasks and the outbox's backlog from the worker's HTTP port, so that reading
 * the status needs no access to PostgreSQL.
 */
public final class WorkerProbe {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final URI worker;

  public WorkerProbe(URI worker) {
    this.worker = worker;
  }

  /**
   * Returns the alert destinations, rules and latest messages as JSON. If the worker does not
   * provide them, returns an object with a {@code problem} field.
   */
  public JsonNode alerts() {
    try {
      Http.Response response = Health.get(worker, "/alerts");
      return response.status() == 200 ? JSON.readTree(response.body()) : problem(response.body());
    } catch (IOException e) {
      return problem(
          "The worker at " + worker + " does not respond. Messages wait until it is back.");
    }
  }

  private static JsonNode problem(String text) {
    return JSON.createObjectNode().put("problem", text);
  }

  /**
   * Reads the worker's health, its tasks and the outbox's backlog.
   *
   * @param status the results of earlier probes. What they found about the outbox's health and the
   *     expiry of unread Kafka records takes precedence over the worker's report.
   */
  List<Observation> read(Status status) {
    Health health = Health.ofHttp(worker, "/readyz");
    List<Observation> found = new ArrayList<>(DelayProbe.askWorker(worker, health));
    found.add(new ComponentHealth(Component.WORKER, health));

    if (!health.responds()) {
      return found;
    }
    try {
      JsonNode tasks = JSON.readTree(Health.get(worker, "/tasks").body());
      found.add(new WorkerTasks(tasks));
      for (JsonNode task : tasks) {
        String name = task.path("name").asText();
        String detail = task.path("detail").asText();
        if (task.path("state").asText().equals("running") && !detail.isEmpty()) {
          found.add(new Warning(name + ": " + detail));
        }
      }
      // If the status was read directly from Kafka, it already has a more recent expiry time.
      if (!status.figures().containsKey(Figure.LAG_SECONDS)) {
        Http.Response expiry = Health.get(worker, "/unread-expiry");
        if (expiry.body().matches("[0-9]+")) {
          found.add(
              new Measurement(
                  Figure.UNREAD_EXPIRY_TIMESTAMP_SECONDS, Long.parseLong(expiry.body())));
        }
      }
    } catch (IOException e) {
      found.add(new Warning("cannot read the worker's tasks: " + e.getMessage()));
    }
    for (JsonNode backlog : alerts().path("destinations")) {
      String destination = backlog.path("destination").asText();
      long pending = backlog.path("pending").asLong();
      long failed = backlog.path("failed").asLong();
      if (destination.equals(Topics.WEBHOOK_EVENTS)) {
        found.add(new Measurement(Figure.OUTBOX_EVENTS, pending + failed));
        Health outbox = status.components().getOrDefault(Component.OUTBOX, Health.UP);
        found.add(new ComponentHealth(Component.OUTBOX, outbox));
        if (failed > 0) {
          found.add(
              new Fault(
                  Completeness.bad(
                      "Events are stuck in the outbox",
                      "The outbox keeps "
                          + Numbers.count(failed, "accepted event")
                          + " too large for Kafka. Raise kafka.maxRecordSize, then run 'hookline migrate'"
                          + " and 'hookline outbox retry --to webhook-events --state failed'.")));
        }
      }
      if (pending + failed > 0) {
        found.add(
            new Warning(
                "the outbox has %d pending and %d failed or held messages for %s; see 'hookline outbox list'"
                    .formatted(pending, failed, destination)));
      }
    }
    return found;
  }
}
