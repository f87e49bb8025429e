package dev.hookline.cli.installation;

import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.HttpCredentials;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseConfig;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.Connections;
import dev.hookline.config.ConnectionStore;
import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.config.StackCredentials;
import dev.hookline.config.Urls;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.backup.BackupConfig;
import dev.hookline.maintenance.backup.BackupService;
import dev.hookline.maintenance.backup.RemovalCopies;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.maintenance.erasure.ErasureFilter;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxEvents;
import dev.hookline.panels.SqlEditor;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.secrets.ConnectedSecrets;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.status.Component;
import dev.hookline.status.Status;
import dev.hookline.status.StatusReader;
import dev.hookline.status.WorkerProbe;
import dev.hookline.tables.UserTableMigrator;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The addresses and credentials of a running Hookline, with factory methods for clients of its
 * servers. It is loaded from an installation file, such as {@code conf/compose.yaml} or the file
 * that {@code hookline up} writes.
 *
 * @param gateway the URL to which webhooks are sent
 * @param admin the admin URL of each gateway, which serves {@code /readyz}
 * @param outbox the outbox's PostgreSQL database, if there is one
 * @param sync whether {@code hookline migrate} makes ClickHouse's tables fsync their parts, and
 *     Kafka each record that only one broker may have
 * @param flink the REST API of each JobManager
 * @param tables the directory with the definitions of the user's tables
 * @param shippedTables a second such directory, whose files those in {@code tables} replace
 * @param backup where ClickHouse stores its backups
 * @param erasure where erasures of personal data are recorded outside ClickHouse
 * @param worker the worker's URL, which serves {@code /readyz}
 * @param console the URL of the web page
 * @param gatewayConfig the gateway's settings file, whose secrets are needed to sign webhooks
 * @param connectionStore the directory in which {@code hookline connect} stores connections, if the
 *     gateway reads it
 * @param credentials the directory with the local stack's admin token and Flink key store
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
    Optional<Path> shippedTables,
    BackupConfig backup,
    ErasureConfig erasure,
    Optional<URI> worker,
    Optional<URI> console,
    Optional<Path> gatewayConfig,
    Optional<Path> connectionStore,
    Optional<Path> credentials) {

  /**
   * The address of the ClickHouse server, and the credentials of its users.
   *
   * @param url the URL of the HTTP interface
   * @param database the database with Hookline's tables
   * @param analystPassword the password of {@code hookline_analyst}, used for queries
   * @param auditorPassword the password of {@code hookline_auditor}, for the commands that read
   *     payloads
   * @param jobPassword the password of {@code hookline_job}, needed to create that user
   * @param writerPassword the password of {@code hookline_writer}, for the commands that write
   * @param builderPassword the password of {@code hookline_builder}, who cannot log in without one
   * @param migrationUser the user that runs the migrations and may create users
   * @param migrationPassword that user's password
   * @param cluster the name of a single-shard cluster on which the migrations create replicated
   *     tables
   */
  public record ClickHouse(
      @Setting(example = "http://127.0.0.1:8123") URI url,
      @Setting(MigrationSettings.DEFAULT_DATABASE) String database,
      Secret analystPassword,
      Optional<Secret> auditorPassword,
      Optional<Secret> jobPassword,
      Optional<Secret> writerPassword,
      Optional<Secret> builderPassword,
      @Setting(MigrationSettings.MIGRATION) String migrationUser,
      Optional<Secret> migrationPassword,
      Optional<String> cluster) {}

  /**
   * Loads an installation file, and registers its credentials with {@link HttpCredentials}.
   *
   * @param file such as {@code conf/compose.yaml}
   * @param environment the variables that the file refers to
   * @throws HooklineException if the file is missing or invalid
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

  /**
   * Returns a ClickHouse client for the analyst user, which is read-only and cannot see payloads.
   */
  public ClickHouseClient analyst() {
    return client(ClickHouseConfig.ANALYST, clickhouse.analystPassword);
  }

  private ClickHouseClient client(String user, Secret password) {
    return new ClickHouseClient(clickhouse.url, user, password.reveal(), clickhouse.database);
  }

  /**
   * Returns a ClickHouse client for the auditor user, which may read payloads. Falls back to {@link
   * #analyst} if the auditor's password is not set.
   */
  public ClickHouseClient auditor() {
    return clickhouse
        .auditorPassword
        .map(password -> client(ClickHouseConfig.AUDITOR, password))
        .orElseGet(this::analyst);
  }

  /** Returns a client for the builder user in the work database, if its password is set. */
  public Optional<ClickHouseClient> builder() {
    return clickhouse
        .builderPassword
        .map(password -> client(WorkDatabase.BUILDER, password))
        .map(client -> client.withDatabase(WorkDatabase.nameFor(clickhouse.database)));
  }

  /** Returns the admin URL of the first gateway, for reading what is the same on all gateways. */
  public URI firstAdmin() {
    return admin.all().get(0);
  }

  /**
   * Returns the addresses of the gateway, its admin port, Kafka, Flink, ClickHouse and, if
   * configured, the worker.
   */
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

  /** Returns the address of ClickHouse's SQL editor, for the analyst user. */
  public String sqlEditor() {
    return SqlEditor.address(clickhouse.url, clickhouse.database);
  }

  /** Queries the installation's servers, and returns their health and the state of the pipeline. */
  public Status status() {
    ClickHouseClient client = auditor().withTimeout(Duration.ofSeconds(10));
    return new StatusReader(Optional.of(gateway), admin, Optional.of(kafka), flink, client, worker)
        .readWithSetup();
  }

  /** Tells the worker, if it responds, to look at once for changes that no event has caused. */
  public void wakeWorker() {
    worker.map(WorkerProbe::new).ifPresent(WorkerProbe::watermark);
  }

  /** Returns the Kafka, Flink and ClickHouse connections that the audit reads from. */
  public Connections connections() {
    return new Connections(
        kafka, new FlinkClient(flink), auditor(), () -> OutboxEvents.mayExist(outbox));
  }

  /** Runs {@link CatchUp#awaitAccepted}, and shows its progress in the terminal. */
  public void awaitStoredEvents(Terminal terminal) throws InterruptedException {
    try (Progress progress = terminal.progress("job")) {
      CatchUp.awaitAccepted(connections(), progress);
    }
  }

  /** Like {@link #awaitStoredEvents}, for a command that would otherwise miss some events. */
  public void awaitStoredEvents(Terminal terminal, String consequence) throws InterruptedException {
    try {
      awaitStoredEvents(terminal);
    } catch (HooklineException e) {
      throw HooklineException.error(
          consequence
              + ", because accepted events may not be stored yet, and would stay: "
              + e.getMessage(),
          e);
    }
  }

  /** Returns a ClickHouse client for the writer user, or empty if its password is not set. */
  public Optional<ClickHouseClient> writer() {
    return clickhouse.writerPassword.map(password -> client(ClickHouseConfig.WRITER, password));
  }

  /**
   * Returns the sweeper, which erases people and deletes events. The caller must close it. Fails if
   * the password of ClickHouse's writer user is not set.
   */
  public Sweeper sweeper() {
    return new Sweeper(requireWriter(), erasure, outbox, RemovalCopies.of(requireWriter(), backup));
  }

  /**
   * Returns a filter that detects erased people in payloads. Commands use it before they print a
   * payload from Kafka or from the outbox.
   */
  public ErasureFilter erasureFilter() {
    return new ErasureFilter(analyst(), erasure);
  }

  /** Like {@link #writer}, but fails if the password is not set. */
  public ClickHouseClient requireWriter() {
    return client(ClickHouseConfig.WRITER, requireWriterPassword());
  }

  /**
   * Returns the backup service. Fails if the backup location or the password of ClickHouse's writer
   * user is not set.
   */
  public BackupService backups() {
    return new BackupService(requireWriter(), backup);
  }

  private Secret requireWriterPassword() {
    return require("clickhouse.writerPassword", clickhouse.writerPassword);
  }

  /**
   * Returns the settings for migrating the ClickHouse schema.
   *
   * @throws HooklineException if the installation file lacks the password of a ClickHouse user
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
   * Creates and updates the user's tables from their definition files. For each derived table that
   * it creates or replaces, it waits up to 30 s for the first refresh. Does nothing if the
   * migration user's password is not set.
   *
   * @return false if an error was reported
   */
  public boolean applyTables(Consumer<String> report) {
    boolean isApplied =
        migrationClient()
            .map(
                client ->
                    new UserTableMigrator(client, report)
                        .apply(tableFolders(), clickhouse.cluster.orElse("")))
            .orElse(true);
    builder().map(WorkDatabase::updateViews).ifPresent(lines -> lines.forEach(report));
    return isApplied;
  }

  /** Returns the directories of the tables' files, of which the last takes precedence. */
  public List<Path> tableFolders() {
    return Stream.of(shippedTables, connectedTables(), Optional.of(tables))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  /** Returns where commands add the files of tables if {@link #tables} is read-only. */
  public Optional<Path> connectedTables() {
    return connectionStore.map(store -> store.resolve("tables"));
  }

  /** Returns a ClickHouse client for the migration user, or empty if its password is not set. */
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
   * @param environment the variables that the gateway's settings file refers to
   * @return a dummy value if no secret is configured, so that the gateway rejects the request
   * @throws HooklineException if {@code gatewayConfig} is not set, or the file is invalid
   */
  public String webhookSecret(String org, String source, Map<String, String> environment) {
    return organisation(org, environment).secrets(source, Instant.now()).stream()
        .findFirst()
        .map(Secret::reveal)
        .orElse("unconfigured");
  }

  /**
   * Returns an organisation's section of the gateway's settings file, including the secrets that
   * {@code hookline connect} has stored. An unknown organisation is returned without secrets.
   *
   * @throws HooklineException if {@code gatewayConfig} is not set, or the file is invalid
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
