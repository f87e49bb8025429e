package dev.hookline.status;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.flink.FlinkResult;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.ApplicationProgress;
import dev.hookline.config.Urls;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Reads the status of an installation, for {@code hookline status} and for the web page.
 * Thread-safe.
 */
public final class StatusReader {

  private static final ApplicationProgress APPLICATION = ApplicationProgress.load();
  private static final Duration FLINK_TIMEOUT = Duration.ofSeconds(5);
  private static final String PENDING = "pendingRecords";
  private static final String DROPPED = "dedup_dropped_total";

  private final Optional<URI> gateway;
  private final Urls admins;
  private final Optional<KafkaConfig> kafka;
  private final Urls flink;
  private final ClickHouseClient clickHouse;
  private final Optional<URI> worker;

  /**
   * Creates a reader, without connecting to any server.
   *
   * @param gateway the port for webhooks; if empty, only the admin ports are checked
   * @param admins the gateways' admin ports; each address of a host name is asked
   * @param kafka if empty, the gateway reports Kafka's health and Flink reports the lag, so that
   *     the console needs no credentials for Kafka
   * @param flink the REST API of each JobManager
   * @param clickHouse preferably the auditor's client, because the analyst's queries may wait in a
   *     queue
   * @param worker empty if none runs
   */
  public StatusReader(
      Optional<URI> gateway,
      Urls admins,
      Optional<KafkaConfig> kafka,
      Urls flink,
      ClickHouseClient clickHouse,
      Optional<URI> worker) {
    this.gateway = gateway;
    this.admins = admins;
    this.kafka = kafka;
    this.flink = flink;
    this.clickHouse = clickHouse;
    this.worker = worker;
  }

  /** Queries every component. */
  public Status read() {
    return read(APPLICATION);
  }

  /** Like {@link #read()}, with another application than that on the class path. */
  public Status read(ApplicationProgress application) {
    Status status = new Status();
    FlinkClient client = new FlinkClient(flink, FLINK_TIMEOUT);
    // The job comes first and its sinks last: Flink fetches their metrics in between.
    readJob(client, status);
    List<GatewayReading> gateways = GatewayReader.readAll(admins.all());
    new GatewayProbe(gateway, gateways, kafka.map(KafkaConfig::topic)).readInto(status);
    new ClickHouseProbe(clickHouse, application).readInto(status);
    kafka.ifPresent(config -> readKafka(config, status));
    // Like the topic, these are checked only for the command: the web page reads too often.
    if (kafka.isPresent() && status.isUp(Component.CLICKHOUSE)) {
      BalancerProbe.check(clickHouse).ifPresent(status.warnings::add);
      SyncProbe.checkTables(clickHouse).ifPresent(status.warnings::add);
    }
    worker.ifPresent(address -> new WorkerProbe(address).readInto(status));
    ClockProbe.check(status, gateways, client.respondingUrl(), clickHouse, worker);
    if (worker.isEmpty() && kafka.isPresent()) {
      DelayProbe.useLag(status);
    }
    Completeness.expiryWarning(status).ifPresent(status.warnings::add);
    if (status.isUp(Component.FLINK)) {
      new SinkProbe(client).readInto(status);
    }
    return status;
  }

  private void readJob(FlinkClient client, Status status) {
    Health health = Health.ofHttp(client.respondingUrl(), "/overview");
    status.set(Component.FLINK, health);
    if (!health.isUp()) {
      status.set(
          Component.JOB, new Health(health.state(), "Flink at " + flink + " does not report it"));
      return;
    }
    client.job().value().ifPresent(job -> status.jobState = job.state());
    FlinkResult<FlinkClient.Job> running = client.runningJob();
    status.set(
        Component.JOB, running.value().isPresent() ? Health.UP : Health.notReady(running.reason()));

    client
        .latestCheckpoint()
        .value()
        .map(checkpoint -> Duration.between(checkpoint.completedAt(), Instant.now()))
        .ifPresent(age -> status.set(Figure.CHECKPOINT_AGE_SECONDS, age));
    client.sourceUptime().value().ifPresent(uptime -> status.set(Figure.RUNNING_SECONDS, uptime));
    StallProbe.check(status, () -> client.tasks().value().orElse(List.of()));
    if (kafka.isEmpty()) {
      client.sumOfMetric(PENDING).value().ifPresent(lag -> status.set(Figure.LAG_RECORDS, lag));
      client.sumOfMetric(DROPPED).value().ifPresent(n -> status.set(Figure.DUPLICATES_IN_JOB, n));
    }
  }

  private static void readKafka(KafkaConfig config, Status status) {
    Health health = Health.ofKafka(config);
    if (!health.isUp()) {
      status.set(Component.KAFKA, health);
      return;
    }
    // The gateway's view of Kafka takes precedence.
    status.components().putIfAbsent(Component.KAFKA, health);
    try (WebhookLog log = WebhookLog.failingFast(config)) {
      WebhookLog.Lag lag = log.lag();
      status.set(Figure.LAG_RECORDS, lag.records());
      status.set(Figure.LAG_SECONDS, lag.age());
      log.expiryOf(lag)
          .ifPresent(
              time -> status.set(Figure.UNREAD_EXPIRY_TIMESTAMP_SECONDS, time.getEpochSecond()));
      status.warnings.addAll(SyncProbe.checkReplicas(log, config.topic()));
      SyncProbe.checkTopic(log, config.topic()).ifPresent(status.warnings::add);
    } catch (HooklineException e) {
      status.warnings.add("the lag is unknown: " + e.getMessage());
    }
  }
}
