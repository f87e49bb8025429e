package dev.hookline.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.Http;
import dev.hookline.clients.Numbers;
import dev.hookline.contract.Topics;
import dev.hookline.watermark.Stage;
import dev.hookline.watermark.TopicState;
import dev.hookline.watermark.Watermark;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads the watermark, the tasks and the outbox's backlog from the worker's HTTP port, so that
 * reading the status needs no access to Kafka or PostgreSQL.
 */
public final class WorkerProbe {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** The worker queries ClickHouse for the watermark, and may have to wait for a timeout. */
  private static final Duration WATERMARK_TIMEOUT = Duration.ofSeconds(10);

  private static final String STALLED =
      "Accepted events wait in the Kafka partitions %s, where the running job makes no progress. Check that its TaskManagers reach every broker, and then restart them; see docs/operate/stopped-job.md#a-partition-is-stalled.";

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
   * Returns the worker's watermark; empty if it does not report one. The request also makes an idle
   * worker look for changes at once.
   */
  public Optional<Watermark> watermark() {
    try {
      Http.Response response = Http.get(URI.create(worker + "/watermark"), WATERMARK_TIMEOUT);
      return response.status() == 200
          ? Optional.of(Watermark.parse(response.body()))
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Adds the watermark to a status in which the job and ClickHouse have been probed. */
  static void add(Watermark watermark, Status status) {
    status.watermark = Optional.of(watermark);
    status
        .stages(Stage.Kind.AUDIT, Stage.ALL_ORGANISATIONS)
        .filter(Stage::hasTime)
        .forEach(audit -> status.set(Figure.COMPLETE_AGE_SECONDS, watermark.ageOf(audit)));
    status.set(Figure.BROKEN_TABLES, Completeness.brokenTables(status).size());
    TopicState topic = watermark.topic();
    if (topic == null) {
      return;
    }
    topic.warnings().forEach(status::warn);
    status.set(Figure.LAG_RECORDS, topic.lagRecords());
    if (topic.lagSeconds() != null) {
      status.set(Figure.LAG_SECONDS, topic.lagSeconds());
    }
    List<Integer> stalled = shouldProgress(status) ? topic.stalledPartitions() : List.of();
    status.set(Figure.STALLED_PARTITIONS, stalled.size());
    if (!stalled.isEmpty()) {
      status.concerns.add(Completeness.bad("A partition is stalled", STALLED.formatted(stalled)));
    }
  }

  /** Returns whether the job has had the time and the means to advance its offsets. */
  private static boolean shouldProgress(Status status) {
    double uptime = status.figures().getOrDefault(Figure.RUNNING_SECONDS, Double.MAX_VALUE);
    return status.isUp(Component.JOB)
        && status.isUp(Component.CLICKHOUSE)
        && uptime >= TopicState.STALL_TIMEOUT.toSeconds();
  }

  /**
   * Reads the worker's health, its tasks and the outbox's backlog. What the gateways have reported
   * about the outbox's health takes precedence.
   */
  void read(Status status) {
    Health health = Health.ofHttp(worker, "/readyz");
    status.set(Component.WORKER, health);

    if (!health.responds()) {
      return;
    }
    try {
      JsonNode tasks = JSON.readTree(Health.get(worker, "/tasks").body());
      status.workerTasks = tasks;
      for (JsonNode task : tasks) {
        String name = task.path("name").asText();
        String detail = task.path("detail").asText();
        if (task.path("state").asText().equals("running") && !detail.isEmpty()) {
          status.warn(name + ": " + detail);
        }
      }
    } catch (IOException e) {
      status.warn("cannot read the worker's tasks: " + e.getMessage());
    }
    for (JsonNode backlog : alerts().path("destinations")) {
      String destination = backlog.path("destination").asText();
      long pending = backlog.path("pending").asLong();
      long failed = backlog.path("failed").asLong();
      if (destination.equals(Topics.WEBHOOK_EVENTS)) {
        status.set(Figure.OUTBOX_EVENTS, pending + failed);
        Health outbox = status.components().getOrDefault(Component.OUTBOX, Health.UP);
        status.set(Component.OUTBOX, outbox);
        if (failed > 0) {
          status.faults.add(
              Completeness.bad(
                  "Events are stuck in the outbox",
                  "The outbox keeps "
                      + Numbers.count(failed, "accepted event")
                      + " too large for Kafka. Raise kafka.maxRecordSize, then run 'hookline migrate'"
                      + " and 'hookline outbox retry --to webhook-events --state failed'."));
        }
      }
      if (pending + failed > 0) {
        status.warn(
            "the outbox has %d pending and %d failed or held messages for %s; see 'hookline outbox list'"
                .formatted(pending, failed, destination));
      }
    }
  }
}
