package dev.hookline.cli.installation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.cli.installation.HealthChecks.Health;
import dev.hookline.cli.installation.HealthChecks.Server;
import dev.hookline.cli.installation.HealthChecks.State;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.Reply;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.importer.reconcile.HookCompleteness;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.outbox.OutboxException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What a deployment answers at one moment. What it does not answer is empty, with the reason among
 * the problems.
 */
public final class TargetStatus {

  private final Map<Server, Health> servers = new EnumMap<>(Server.class);
  private final Map<String, String> lastDelivery = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private List<HookCompleteness> hooks = List.of();
  private String jobState = "unknown";
  private boolean jobRuns;
  private Optional<GatewaySettings> settings = Optional.empty();
  private Optional<WebhookLog.Lag> lag = Optional.empty();
  private Optional<Duration> checkpointAge = Optional.empty();

  private TargetStatus() {}

  /** Asks all servers. */
  public static TargetStatus read(Installation target) {
    TargetStatus status = new TargetStatus();
    for (Server server : Server.values()) {
      Health health = server.check(target);
      status.servers.put(server, health);
      if (health.state() == State.NOT_READY) {
        status.problems.add(server.label() + " is not ready: " + health.problem());
      }
    }
    if (status.isUp(Server.ADMIN)) {
      status.readSettings(target);
    }
    if (status.isUp(Server.FLINK)) {
      status.readJob(new FlinkClient(target.flink()));
    }
    if (status.isUp(Server.KAFKA)) {
      status.readLag(target);
    }
    if (status.isUp(Server.CLICKHOUSE)) {
      status.readDeliveries(target);
    }
    if (target.outbox().url().isPresent()) {
      status.readOutbox(target);
    }
    return status;
  }

  private boolean isUp(Server server) {
    return servers.get(server).state() == State.UP;
  }

  private void readSettings(Installation target) {
    try {
      settings = Optional.of(GatewaySettings.read(target.admin()));
      problems.addAll(settings.get().problems());
    } catch (HooklineException e) {
      problems.add("no state of the secrets: " + e.getMessage());
    }
  }

  private void readJob(FlinkClient flink) {
    flink.job().value().ifPresent(job -> jobState = job.state());
    Reply<FlinkClient.Job> running = flink.runningJob();
    jobRuns = running.value().isPresent();
    if (!jobRuns) {
      problems.add(running.reason());
    }
    checkpointAge =
        flink
            .latestCheckpoint()
            .value()
            .map(latest -> Duration.between(latest.completedAt(), Instant.now()));
  }

  private void readOutbox(Installation target) {
    try (OutboxDatabase database = new OutboxDatabase(target.outbox())) {
      for (OutboxAdmin.Backlog backlog : new OutboxAdmin(database).backlogs()) {
        problems.add(
            "the outbox has %d pending and %d failed or held messages for %s; see 'hookline outbox list'"
                .formatted(backlog.pending(), backlog.failed(), backlog.target()));
      }
    } catch (OutboxException e) {
      problems.add("no outbox: " + e.getMessage());
    }
  }

  private void readLag(Installation target) {
    try (WebhookLog log = new WebhookLog(target.kafka())) {
      lag = Optional.of(log.lag());
    } catch (HooklineException e) {
      problems.add("no lag: " + e.getMessage());
    }
  }

  private void readDeliveries(Installation target) {
    try {
      target
          .analyst()
          .rows(
              "SELECT org, formatDateTime(max(received_at), '%Y-%m-%dT%H:%i:%SZ') FROM v_events"
                  + " GROUP BY org",
              (JsonNode row) -> lastDelivery.put(row.get(0).asText(), row.get(1).asText()));
      hooks = HookCompleteness.read(target.analyst());
    } catch (HooklineException e) {
      problems.add("no last delivery: " + e.getMessage());
    }
  }

  /** Whether every server is up and all tasks of the job run. */
  public boolean good() {
    return jobRuns && servers.values().stream().allMatch(health -> health.state() == State.UP);
  }

  /** Every server, in the order of {@link Server}. */
  public Map<Server, Health> servers() {
    return servers;
  }

  /** The state of the gateway's settings and secrets. */
  public Optional<GatewaySettings> settings() {
    return settings;
  }

  /** Flink's name of the job's state, or {@code unknown}. */
  public String jobState() {
    return jobState;
  }

  /** How far each hook is complete. */
  public List<HookCompleteness> hooks() {
    return hooks;
  }

  /** How far the job is behind. */
  public Optional<WebhookLog.Lag> lag() {
    return lag;
  }

  /** The time since the newest checkpoint was completed. */
  public Optional<Duration> checkpointAge() {
    return checkpointAge;
  }

  /** Organisation to the time of its newest event, ISO 8601. */
  public Map<String, String> lastDelivery() {
    return lastDelivery;
  }

  /** One line each. */
  public List<String> problems() {
    return problems;
  }
}
