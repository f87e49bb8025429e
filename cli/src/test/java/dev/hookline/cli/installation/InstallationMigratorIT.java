package dev.hookline.cli.installation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.cli.CommandRun;
import dev.hookline.clients.ExitCode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.clickhouse.TableSync;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.status.Completeness;
import dev.hookline.status.RecoveryState;
import dev.hookline.status.Status;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.proxy.ClickHouseProxy;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class InstallationMigratorIT {

  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.KAFKA, ServerType.CLICKHOUSE);

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final EmbeddedClickHouse clickHouse = STACK.clickHouse();

  /** Each test needs a new database, because the prefix check looks at the newest stored event. */
  @BeforeEach
  void dropDatabase() {
    new ClickHouseClient(
            URI.create(clickHouse.httpUrl()), clickHouse.user(), clickHouse.password(), "system")
        .execute(Sql.of("DROP DATABASE IF EXISTS hookline SYNC"));
  }

  @Test
  void aNewPrefixIsRefusedUntilTheTopicOfTheStoredEventsIsGone() throws Exception {
    Installation previous = withPrefix("old.");
    Installation next = withPrefix("new.");
    InstallationMigrator.apply(withPrefix("neighbour."));
    InstallationMigrator.apply(previous);
    try (WebhookLog log = new WebhookLog(previous.kafka());
        Admin admin = Admin.create(previous.kafka().clientSettings())) {
      String topicId =
          await().atMost(TIMEOUT).ignoreExceptions().until(log::now, Objects::nonNull).topicId();
      previous
          .requireWriter()
          .execute(
              Sql.of(
                      "INSERT INTO normalized_events (topic_id, received_at) SELECT {id:String}, now()")
                  .bind("id", topicId));

      assertThat(InstallationMigrator.apply(previous).changes()).isEmpty();
      assertThatThrownBy(() -> InstallationMigrator.apply(next))
          .hasMessageContainingAll("new.webhook-events", "came from old.webhook-events");

      admin.deleteTopics(List.of("old.webhook-events")).all().get();
      await()
          .atMost(TIMEOUT)
          .until(() -> !admin.listTopics().names().get().contains("old.webhook-events"));
      assertThat(InstallationMigrator.apply(next).changes())
          .hasSize(2)
          .allMatch(line -> line.startsWith("created topic new."));
    }
  }

  @Test
  void aDatabaseThatIsNewerThanTheJobNeedsARecoveryWhateverAnAuditSays() throws Exception {
    Installation installation = withPrefix("lost.");
    InstallationMigrator.apply(installation);
    try (WebhookLog log = new WebhookLog(installation.kafka());
        Admin admin = Admin.create(installation.kafka().clientSettings())) {
      await().atMost(TIMEOUT).ignoreExceptions().until(log::now, Objects::nonNull);
      TopicPartition partition = new TopicPartition(installation.kafka().topic(), 0);
      admin
          .alterConsumerGroupOffsets(
              "lost." + WebhookLog.JOB_GROUP, Map.of(partition, new OffsetAndMetadata(1)))
          .all()
          .get();
    }
    InstallationMigrator.apply(installation);
    assertThat(RecoveryState.read(installation.analyst())).isEqualTo(RecoveryState.RECOVERED);

    dropDatabase();

    assertThat(InstallationMigrator.apply(installation).changes())
        .anyMatch(line -> line.contains("recover --backup"));
    InstallationMigrator.apply(installation); // as at the next start
    installation
        .requireWriter()
        .execute(Sql.of("INSERT INTO audits (audited_at, ok) SELECT now(), true"));
    Status status = installation.status();
    assertThat(Completeness.of(status).title()).isEqualTo("ClickHouse has lost data");
    assertThat(status.problems()).anyMatch(line -> line.contains("recover --backup"));
  }

  @Test
  void migratesOnlyAfterItHasCompletedAnInterruptedErasure() throws Exception {
    Installation installation = withPrefix("erasure.");
    InstallationMigrator.apply(installation);
    ClickHouseClient writer = installation.requireWriter();
    String create = "CREATE TABLE %s ENGINE = MergeTree ORDER BY tuple() AS SELECT %s";
    writer.execute(Sql.of(create.formatted("own", "'ann' AS login")));
    String uuid = MergeTreeTable.all(writer).get("own").uuid().replace("-", "");
    String staging = "erase_0123456789ab_" + uuid;
    writer.execute(Sql.of(create.formatted(staging + "_copies", "'erased' AS login")));
    writer.execute(
        Sql.of(create.formatted(staging + "_journal", "'ann' AS login, 'all' AS erase_partition")));

    try (ClickHouseProxy proxy = new ClickHouseProxy(clickHouse.httpUrl())) {
      proxy.beforeRequest(
          sql -> {
            if (sql.contains("MOVE PARTITION")) {
              throw new IllegalStateException("an outage");
            }
          });
      Map<String, String> environment = environment("erasure.");
      environment.put("HOOKLINE_CLICKHOUSE", proxy.address().toString());
      assertThatThrownBy(() -> InstallationMigrator.apply(Installations.of(environment)))
          .isInstanceOf(ClickHouseException.class);
    }
    InstallationMigrator.apply(installation);

    assertThat(writer.strings(Sql.of("SELECT login FROM own"))).containsExactly("erased");
  }

  @Test
  void theTablesSyncTheirPartsUnlessThatIsTurnedOff() {
    Map<String, String> environment = environment("sync.");
    environment.put("HOOKLINE_SYNC", "false");
    Installation installation = withPrefix("sync.");

    InstallationMigrator.apply(Installations.of(environment));
    assertThat(TableSync.unsynced(installation.requireWriter())).isNotEmpty();

    InstallationMigrator.apply(installation);
    assertThat(TableSync.unsynced(installation.requireWriter())).isEmpty();
  }

  @Test
  void migrateAndStatusNameANewerServer(@TempDir Path home) throws Exception {
    Path file = Files.copy(Installations.FILE, home.resolve("installation.yaml"));
    try (ClickHouseProxy proxy = new ClickHouseProxy(clickHouse.httpUrl())) {
      proxy.rewrite(request -> request.replace("version()", "'26.11.2.3'"));
      Map<String, String> environment = environment("newer.");
      environment.put("HOOKLINE_INSTALLATION", file.toString());
      environment.put("HOOKLINE_CLICKHOUSE", proxy.address().toString());

      CommandRun migrate = CommandRun.of(home, environment, "migrate");

      assertThat(migrate.exitCode()).as(migrate.err()).isZero();
      assertThat(migrate.err()).contains("ClickHouse 26.11.2.3 is newer");
      assertThat(Installations.of(environment).status().problems())
          .anyMatch(line -> line.contains("ClickHouse 26.11.2.3 is newer"));
    }
  }

  @Test
  void anInvalidFileFailsMigrateButNoDeployment(@TempDir Path home) throws Exception {
    Path file = Files.copy(Installations.FILE, home.resolve("installation.yaml"));
    Files.writeString(
        Files.createDirectory(home.resolve("tables")).resolve("bad.yaml"), "source: shop");
    Map<String, String> environment = environment("tables.");
    environment.put("HOOKLINE_INSTALLATION", file.toString());

    CommandRun dryRun = CommandRun.of(home, environment, "migrate", "--dry-run");
    assertThat(dryRun.exitCode()).as(dryRun.err()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(dryRun.out()).contains("(dry run) applied views/v_events.sql", "bad.yaml");
    assertThatThrownBy(() -> Installations.of(environment).analyst().execute(Sql.of("SELECT 1")))
        .hasMessageContaining("UNKNOWN_DATABASE");

    CommandRun strict = CommandRun.of(home, environment, "migrate");
    assertThat(strict.exitCode()).as(strict.err()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(strict.out()).contains("bad.yaml");
    assertThat(CommandRun.of(home, environment, "migrate", "--ignore-table-errors").exitCode())
        .isZero();
    for (String deployment :
        List.of("docker-compose.yml", "deploy/helm/hookline/templates/migrate.yaml")) {
      assertThat(Checkout.root().resolve(deployment)).content().contains("--ignore-table-errors]");
    }
  }

  @Test
  void anUpgradeIsRefusedWithAllItsProblemsBeforeAnyChange(@TempDir Path home) throws Exception {
    Map<String, String> environment = environment("upgrade.");
    InstallationMigrator.apply(Installations.of(environment));
    ClickHouseClient admin = Installations.of(environment).migrationClient().orElseThrow();
    admin.execute(
        Sql.of(
            "DELETE FROM schema_migrations WHERE version = (SELECT max(version) FROM schema_migrations)"));
    Sql log = Sql.of("SELECT name FROM schema_migrations FINAL ORDER BY version");
    List<String> before = admin.strings(log);
    Path file = Files.copy(Installations.FILE, home.resolve("installation.yaml"));
    environment.put("HOOKLINE_INSTALLATION", file.toString());
    Path table = Files.createDirectory(home.resolve("tables")).resolve("bad.yaml");
    Files.writeString(table, "source: shop");

    assertThat(CommandRun.of(home, environment, "migrate", "--dry-run").exitCode())
        .isEqualTo(ExitCode.CHECK_FAILED);
    CommandRun refused = CommandRun.of(home, environment, "migrate", "--ignore-table-errors");
    assertThat(refused.exitCode()).as(refused.err()).isEqualTo(ExitCode.ERROR);
    assertThat(refused.err()).contains("bad.yaml", "nothing was changed");

    admin.execute(Sql.of("INSERT INTO schema_migrations VALUES (999, 'future', 'x', now64(3))"));
    environment.put("HOOKLINE_IMPORT_SECRET", "x");
    assertThat(CommandRun.of(home, environment, "migrate").err())
        .contains("bad.yaml", "newer release", "HOOKLINE_IMPORT_SECRET no longer exists");
    assertThat(admin.strings(log)).filteredOn(name -> !name.equals("future")).isEqualTo(before);
  }

  private Installation withPrefix(String prefix) {
    return Installations.of(environment(prefix));
  }

  private Map<String, String> environment(String prefix) {
    Map<String, String> environment = new HashMap<>();
    environment.put("HOOKLINE_KAFKA", STACK.kafka().bootstrapServers());
    environment.put("HOOKLINE_KAFKA_PREFIX", prefix);
    environment.put("HOOKLINE_CLICKHOUSE", clickHouse.httpUrl());
    for (Password user :
        List.of(
            Password.MIGRATION,
            Password.JOB,
            Password.WRITER,
            Password.AUDITOR,
            Password.ANALYST)) {
      environment.put("HOOKLINE_" + user.name() + "_PASSWORD", clickHouse.passwordOf(user));
    }
    return environment;
  }
}
