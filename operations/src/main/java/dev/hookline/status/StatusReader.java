package dev.hookline.status;

import dev.hookline.application.Application;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.config.Urls;
import dev.hookline.status.Observation.Warning;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Reads the status of an installation, for {@code hookline status} and for the web page.
 * Thread-safe.
 */
public final class StatusReader {

  private static final Application APPLICATION = Application.load();
  private static final Duration FLINK_TIMEOUT = Duration.ofSeconds(5);

  private final Optional<URI> gateway;
  private final Urls admins;
  private final Optional<KafkaConfig> kafka;
  private final Urls flink;
  private final ClickHouseClient clickHouse;
  private final Optional<URI> worker;

  /**
   * Creates a reader, without connecting to any server.
   *
   * @param gateway the URL that receives webhooks; if empty, only {@code admins} are checked
   * @param admins the URLs of the gateways' admin ports; if a host name resolves to several
   *     addresses, each is probed
   * @param kafka if empty, the gateway reports Kafka's health and Flink reports the lag, so that
   *     the console needs no credentials for Kafka. The checks of replication and durability are
   *     then skipped.
   * @param flink the REST API of each JobManager
   * @param clickHouse preferably a client of {@code hookline_auditor}, because the queries of
   *     {@code hookline_analyst} may wait in a queue
   * @param worker the worker's URL; empty if the installation has no worker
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

  /** Probes the components, and returns their current state. */
  public Status read() {
    return read(APPLICATION);
  }

  /**
   * Like {@link #read()}, but with the given {@link Application} instead of the implementation on
   * the class path.
   */
  public Status read(Application application) {
    FlinkClient client = new FlinkClient(flink, FLINK_TIMEOUT);
    // Probe the job first and its sinks last, which gives Flink time to fetch the sinks' metrics.
    Status status = new Status(JobProbe.read(client, flink, /* withMetrics= */ kafka.isEmpty()));
    List<GatewayReading> gateways = GatewayReader.readAll(admins.all());
    status = status.with(new GatewayProbe(gateway, gateways, kafka.map(KafkaConfig::topic)).read());
    status = status.with(ClickHouseProbe.read(clickHouse, application, status.gatewaySettings()));
    if (kafka.isPresent()) {
      status = status.with(KafkaProbe.read(kafka.get(), status));
    }
    // Like the Kafka checks, these run only for the command, because the web page polls too often.
    if (kafka.isPresent() && status.isUp(Component.CLICKHOUSE)) {
      status = status.with(warning(BalancerProbe.check(clickHouse)));
      status = status.with(warning(SyncProbe.checkTables(clickHouse)));
    }
    if (worker.isPresent()) {
      status = status.with(new WorkerProbe(worker.get()).read(status));
    } else if (kafka.isPresent()) {
      status = status.with(DelayProbe.useLag(status));
    }
    if (status.isUp(Component.CLICKHOUSE)) {
      Optional<URI> responding = status.responds(Component.WORKER) ? worker : Optional.empty();
      status = status.with(TableProbe.read(clickHouse, responding));
    }
    status =
        status.with(ClockProbe.check(status, gateways, client.respondingUrl(), clickHouse, worker));
    status = status.with(warning(Completeness.expiryWarning(status)));
    if (status.isUp(Component.FLINK)) {
      status = status.with(new SinkProbe(client).read(status));
    }
    if (worker.isPresent() && status.responds(Component.WORKER)) {
      status = status.with(PartitionProbe.askWorker(worker.get(), status));
    } else if (worker.isEmpty() && kafka.isPresent()) {
      status = status.with(PartitionProbe.watch(kafka.get(), client, status));
    }
    return status;
  }

  private static List<Warning> warning(Optional<String> text) {
    return text.map(Warning::new).stream().toList();
  }
}
