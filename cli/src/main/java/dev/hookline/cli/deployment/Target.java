package dev.hookline.cli.deployment;

import dev.hookline.cli.CliFailure;
import dev.hookline.cli.stack.ClickHouseHttp;
import dev.hookline.contract.settings.KafkaAccess;
import dev.hookline.contract.settings.Secret;
import dev.hookline.contract.settings.Setting;
import dev.hookline.contract.settings.SettingException;
import dev.hookline.contract.settings.Settings;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.outbox.table.OutboxConfig;
import dev.hookline.schema.AnalystClient;
import dev.hookline.schema.MigrationSettings;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.CommonClientConfigs;

/**
 * A deployment, as its file describes it: {@code conf/compose.yaml}, or the one that {@code
 * hookline up} writes.
 *
 * @param gateway where webhooks are sent
 * @param admin where the gateway answers {@code /readyz}
 * @param outbox the database of the outbox, if there is one
 * @param kafka the cluster
 * @param flink the JobManager's REST API
 * @param clickhouse the server and its users
 * @param console the web page
 * @param gatewayConfig the gateway's file, for the secrets that sign what is sent; without it
 *     nothing can be sent
 */
public record Target(
    @Setting(example = "http://127.0.0.1:8080") URI gateway,
    @Setting(example = "http://127.0.0.1:8081") URI admin,
    OutboxConfig outbox,
    Kafka kafka,
    @Setting(example = "http://127.0.0.1:8082") URI flink,
    ClickHouse clickhouse,
    Optional<URI> console,
    Optional<String> gatewayConfig) {

  private static final int REQUEST_LIMIT_MILLIS = 10_000;

  /**
   * A Kafka cluster.
   *
   * @param bootstrapServers {@code host:port}, separated by commas
   * @param clientProperties how the cluster lets its clients in
   */
  public record Kafka(
      @Setting(example = "kafka-1:9092,kafka-2:9092") String bootstrapServers,
      KafkaAccess clientProperties) {

    /** The settings of every client of the commands; each request fails after 10 s. */
    public Map<String, Object> clientSettings() {
      Map<String, Object> settings = new HashMap<>(clientProperties.properties());
      settings.put(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG, bootstrapServers);
      settings.put(CommonClientConfigs.REQUEST_TIMEOUT_MS_CONFIG, REQUEST_LIMIT_MILLIS);
      settings.put(CommonClientConfigs.DEFAULT_API_TIMEOUT_MS_CONFIG, REQUEST_LIMIT_MILLIS);
      return settings;
    }
  }

  /**
   * A ClickHouse server.
   *
   * @param url of the HTTP interface
   * @param database with Hookline's tables
   * @param analystPassword of {@code hookline_analyst}, who reads
   * @param writerPassword of {@code hookline_writer}, for the commands that write
   * @param migrationUser who runs the migrations and may create users
   * @param migrationPassword of that user; the writer's unless set
   */
  public record ClickHouse(
      @Setting(example = "http://127.0.0.1:8123") URI url,
      @Setting(MigrationSettings.DEFAULT_DATABASE) String database,
      Secret analystPassword,
      Optional<Secret> writerPassword,
      @Setting(MigrationSettings.WRITER) String migrationUser,
      Optional<Secret> migrationPassword) {}

  /**
   * Loads the file.
   *
   * @param file such as {@code conf/compose.yaml}
   * @param environment for the file's references
   * @throws CliFailure with the file, the setting and the fix
   */
  public static Target load(Path file, Map<String, String> environment) {
    try {
      Target loaded = Settings.load(file, Target.class, environment);
      Path folder = file.toAbsolutePath().getParent();
      return new Target(
          loaded.gateway,
          loaded.admin,
          loaded.outbox,
          loaded.kafka,
          loaded.flink,
          loaded.clickhouse,
          loaded.console,
          loaded.gatewayConfig.map(path -> folder.resolve(path).toString()));
    } catch (SettingException e) {
      throw CliFailure.undecided(e.getMessage(), e);
    }
  }

  /** A client for {@code hookline_analyst}, who reads the views and the tables. */
  public ClickHouseHttp analyst() {
    return new ClickHouseHttp(
        clickhouse.url,
        MigrationSettings.ANALYST,
        clickhouse.analystPassword.reveal(),
        clickhouse.database);
  }

  /** The client with which the console reads panels. The caller closes it. */
  public AnalystClient panelClient() {
    return new AnalystClient(
        clickhouse.url, clickhouse.database, clickhouse.analystPassword, Duration.ofMinutes(5));
  }

  /** A client for {@code hookline_writer}; empty if the file has no password for it. */
  public Optional<ClickHouseHttp> writer() {
    return clickhouse.writerPassword.map(
        password ->
            new ClickHouseHttp(
                clickhouse.url, MigrationSettings.WRITER, password.reveal(), clickhouse.database));
  }

  /** The writer's client, for a command that cannot work without it. */
  public ClickHouseHttp requireWriter() {
    return writer().orElseThrow(Target::noWriter);
  }

  /** The writer's password, for a command that cannot work without it. */
  public Secret requireWriterPassword() {
    return clickhouse.writerPassword.orElseThrow(Target::noWriter);
  }

  private static CliFailure noWriter() {
    return CliFailure.undecided(
        "the target's file has no clickhouse.writerPassword, and this command writes: add it");
  }

  /**
   * What the migrations run with.
   *
   * @throws CliFailure when the file has no password for the writer
   */
  public MigrationSettings migration() {
    Secret writer = requireWriterPassword();
    return new MigrationSettings(
        clickhouse.url,
        clickhouse.migrationUser,
        clickhouse.migrationPassword.orElse(writer).reveal(),
        clickhouse.database,
        writer.reveal(),
        clickhouse.analystPassword.reveal(),
        MigrationSettings.DEFAULT_STATEMENT_TIMEOUT);
  }

  /**
   * The secret that signs an organisation's webhooks.
   *
   * @param environment for the references of the gateway's file
   * @return for an organisation that is not configured some text, so that its refusal can be seen
   * @throws CliFailure when the gateway's file is not named or cannot be used
   */
  public String webhookSecret(String org, String source, Map<String, String> environment) {
    String file =
        gatewayConfig.orElseThrow(
            () ->
                CliFailure.undecided(
                    "the target's file has no gatewayConfig: name the gateway's file there, which"
                        + " has the secrets that sign webhooks"));
    try {
      return Settings.load(
              Path.of(file), "organisations." + org, GatewayConfig.Organisation.class, environment)
          .flatMap(organisation -> organisation.secrets(source, Instant.now()).stream().findFirst())
          .map(Secret::reveal)
          .orElse("unconfigured");
    } catch (SettingException e) {
      throw CliFailure.undecided(e.getMessage(), e);
    }
  }
}
