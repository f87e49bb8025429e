package dev.hookline.cli.installation;

import dev.hookline.clients.Connections;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.HttpCredentials;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseConfig;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.config.StackCredentials;
import dev.hookline.config.Urls;
import dev.hookline.maintenance.backup.BackupConfig;
import dev.hookline.maintenance.backup.BackupService;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.maintenance.erasure.ErasureFilter;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxEvents;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.secrets.ConnectedSecrets;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.status.Component;
import dev.hookline.status.Status;
import dev.hookline.status.StatusReader;
import dev.hookline.tables.UserTableMigrator;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * An installation, as its file describes it: {@code conf/compose.yaml}, or the file that {@code
 * hookline up} writes.
 *
 * @param gateway where webhooks are sent
 * @param admin where the gateways respond to {@code /readyz}
 * @param outbox the database of the outbox, if there is one
 * @param kafka the cluster
 * @param sync whether the migrations make a topic with one replica sync each record
 * @param flink the REST API of each JobManager
 * @param clickhouse the server and its users
 * @param tables the folder with the files of the derived tables
 * @param backup where ClickHouse keeps its backups
 * @param erasure where erasures are kept outside ClickHouse
 * @param worker where the worker responds to {@code /readyz}
 * @param console the web page
 * @param gatewayConfig the gateway's file, with the secrets that sign webhooks; required for
 *     sending
 * @param connectionStore the directory of {@code hookline connect}, if the gateway reads it
 * @param credentials the directory with the admin token and Flink's key of a local stack
 */
public record Installation(
    @Setting(example = "http://127.0.0.1:8080") URI gateway,
    @Setting(example = "http://127.0.0.1:8081") Urls admin,
    OutboxConfig outbox,
    KafkaConfig kafka,
    @Setting("true") boolean sync,
    @Setting(example = "http://127.0.0.1:8082") Urls flink,
    ClickHouse clickhouse,
    @Setting("tables") Path tables,
    BackupConfig backup,
    ErasureConfig erasure,
    Optional<URI> worker,
    Optional<URI> console,
    Optional<Path> gatewayConfig,
    Optional<Path> connectionStore,
    Optional<Path> credentials) {

  /**
   * A ClickHouse server.
   *
   * @param url the URL of the HTTP interface
   * @param database the database with Hookline's tables
   * @param analystPassword the password of {@code hookline_analyst}, used for queries
   * @param auditorPassword the password of {@code hookline_auditor}, for the commands that read
   *     payloads
   * @param jobPassword the password of {@code hookline_job}, whom the migrations create
   * @param writerPassword the password of {@code hookline_writer}, for the commands that write
   * @param migrationUser the user that runs the migrations and may create users
   * @param migrationPassword that user's password
   * @param cluster a cluster of one shard, on which the migrations create replicated tables
   */
  public record ClickHouse(
      @Setting(example = "http://127.0.0.1:8123") URI url,
      @Setting(MigrationSettings.DEFAULT_DATABASE) String database,
      Secret analystPassword,
      Optional<Secret> auditorPassword,
      Optional<Secret> jobPassword,
      Optional<Secret> writerPassword,
      @Setting(MigrationSettings.MIGRATION) String migrationUser,
      Optional<Secret> migrationPassword,
      Optional<String> cluster) {}

  /**
   * Loads the file, and registers its {@linkplain HttpCredentials credentials}.
   *
   * @param file such as {@code conf/compose.yaml}
   * @param environment the variables that the file refers to
   * @throws HooklineException with the file, the setting and the fix
   */
  public static Installation load(Path file, Map<String, String> environment) {
    try {
      Installation installation = Settings.load(file, Installation.class, environment);
      installation
          .credentials
          .map(StackCredentials::new)
          .ifPresent(
              stack ->
                  HttpCredentials.useAll(
                      installation.flink, installation.admin, installation.worker, stack));
      return installation;
    } catch (SettingException e) {
      throw HooklineException.error(e.getMessage(), e);
    }
  }

  /** Returns a read-only client that sees no payloads. */
  public ClickHouseClient analyst() {
    return client(ClickHouseConfig.ANALYST, clickhouse.analystPassword);
  }

  private ClickHouseClient client(String user, Secret password) {
    return new ClickHouseClient(clickhouse.url, user, password.reveal(), clickhouse.database);
  }

  /**
   * Returns a client that also reads payloads. Without the auditor's password it is the analyst's.
   */
  public ClickHouseClient auditor() {
    return clickhouse
        .auditorPassword
        .map(password -> client(ClickHouseConfig.AUDITOR, password))
        .orElseGet(this::analyst);
  }

  /** Returns the admin port of the first gateway, for what all gateways have in common. */
  public URI firstAdmin() {
    return admin.all().get(0);
  }

  /** Returns the address of each component that has one. */
  public Map<Component, String> endpoints() {
    Map<Component, String> endpoints = new EnumMap<>(Component.class);
    endpoints.put(Component.GATEWAY, gateway.toString());
    endpoints.put(Component.ADMIN, admin.toString());
    endpoints.put(Component.KAFKA, kafka.bootstrapServers());
    endpoints.put(Component.FLINK, flink.toString());
    endpoints.put(Component.CLICKHOUSE, clickhouse.url.toString());
    worker.ifPresent(address -> endpoints.put(Component.WORKER, address.toString()));
    return endpoints;
  }

  /** Reads the status from all components. */
  public Status status() {
    ClickHouseClient client = auditor().withTimeout(Duration.ofSeconds(10));
    return new StatusReader(Optional.of(gateway), admin, Optional.of(kafka), flink, client, worker)
        .read();
  }

  /** Returns the clients with which the audit reads. */
  public Connections connections() {
    return new Connections(
        kafka, new FlinkClient(flink), auditor(), () -> OutboxEvents.mayExist(outbox));
  }

  /** Returns the writer's client, if its password is set. */
  public Optional<ClickHouseClient> writer() {
    return clickhouse.writerPassword.map(password -> client(ClickHouseConfig.WRITER, password));
  }

  /** Returns the erasures for the caller to close, or fails if the writer's password is not set. */
  public ErasureService erasures() {
    return new ErasureService(requireWriter(), erasure, outbox);
  }

  /** Returns the filter for what a command prints from Kafka or from the outbox's events. */
  public ErasureFilter erasureFilter() {
    return new ErasureFilter(analyst(), erasure);
  }

  /** Returns the writer's client, or fails if its password is not set. */
  public ClickHouseClient requireWriter() {
    return client(ClickHouseConfig.WRITER, requireWriterPassword());
  }

  /** Returns the backups, or fails if their location or the writer's password is not set. */
  public BackupService backups() {
    return new BackupService(requireWriter(), backup);
  }

  private Secret requireWriterPassword() {
    return require("clickhouse.writerPassword", clickhouse.writerPassword);
  }

  /**
   * Returns the settings for the migrations.
   *
   * @throws HooklineException when the file lacks the password of one of the users
   */
  public MigrationSettings migration() {
    String writer = requireWriterPassword().reveal();
    return new MigrationSettings(
        clickhouse.url,
        clickhouse.migrationUser,
        require("clickhouse.migrationPassword", clickhouse.migrationPassword).reveal(),
        clickhouse.database,
        require("clickhouse.jobPassword", clickhouse.jobPassword).reveal(),
        writer,
        require("clickhouse.auditorPassword", clickhouse.auditorPassword).reveal(),
        clickhouse.analystPassword.reveal(),
        MigrationSettings.DEFAULT_STATEMENT_TIMEOUT,
        clickhouse.cluster.orElse(""));
  }

  /**
   * Applies the files of the users' tables. It waits up to 30 s for the first rows of each table.
   *
   * @return false if it has reported an error
   */
  public boolean applyTables(Consumer<String> report) {
    return migrationClient()
        .map(
            client ->
                new UserTableMigrator(client, report).apply(tables, clickhouse.cluster.orElse("")))
        .orElse(true);
  }

  /** Returns the migration user's client, if its password is set. */
  public Optional<ClickHouseClient> migrationClient() {
    return clickhouse
        .migrationPassword
        .map(password -> client(clickhouse.migrationUser, password))
        .map(client -> client.withTimeout(Duration.ofSeconds(30)));
  }

  private static <T> T require(String setting, Optional<T> value) {
    return value.orElseThrow(
        () ->
            HooklineException.error(
                "the installation file has no %s, which this command needs; add it (docs/reference/configuration.md#settings-of-the-commands)"
                    .formatted(setting)));
  }

  /**
   * Returns the secret that signs an organisation's webhooks.
   *
   * @param environment the variables that the gateway's file refers to
   * @return a placeholder for an unknown organisation, so that the gateway rejects the request
   * @throws HooklineException when the gateway's file is not named or cannot be used
   */
  public String webhookSecret(String org, String source, Map<String, String> environment) {
    return organisation(org, environment).secrets(source, Instant.now()).stream()
        .findFirst()
        .map(Secret::reveal)
        .orElse("unconfigured");
  }

  /**
   * Returns an organisation of the gateway's file, with its connections. An unknown organisation
   * has no secrets.
   *
   * @throws HooklineException when the gateway's file is not named or cannot be used
   */
  public OrganisationConfig organisation(String org, Map<String, String> environment) {
    Path file = require("gatewayConfig", gatewayConfig);
    try {
      Map<String, OrganisationConfig> inFile =
          Settings.load(file, "organisations." + org, OrganisationConfig.class, environment)
              .map(organisation -> Map.of(org, organisation))
              .orElse(Map.of());
      Map<String, OrganisationConfig> withConnections =
          connectionStore
              .map(path -> ConnectedSecrets.addTo(inFile, new ConnectionStore(path)))
              .orElse(inFile);
      return withConnections.getOrDefault(org, new OrganisationConfig(Map.of(), Optional.empty()));
    } catch (SettingException e) {
      throw HooklineException.error(e.getMessage(), e);
    }
  }
}
