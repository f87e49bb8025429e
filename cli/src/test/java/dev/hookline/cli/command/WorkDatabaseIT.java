package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.cli.CommandRun;
import dev.hookline.cli.TestInstallation;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.backup.Backup;
import dev.hookline.maintenance.backup.BackupService;
import dev.hookline.maintenance.deletion.Selection;
import dev.hookline.maintenance.erasure.Term;
import dev.hookline.maintenance.removal.SweepState;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.schema.View;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.standalone.servers.Password;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the builder can and cannot do, with the grants of a stack. */
class WorkDatabaseIT {
  private static final String EVENT =
      "INSERT INTO normalized_events (org, source, event_id, payload) VALUES ('acme', 'shop', '%s', '{\"n\": 1.5, \"note\": \"top-secret\"}')";

  @TempDir static Path stack;
  private static MigratedDatabase database;

  @TempDir Path home;
  private TestInstallation commands;
  private Installation installation;
  private ClickHouseClient builder;

  @BeforeAll
  static void start() {
    database = MigratedDatabase.withRealGrants(stack, /* sync= */ false);
  }

  @AfterAll
  static void stop() {
    database.server().close();
  }

  @BeforeEach
  void open() throws IOException {
    StringBuilder clickhouse = new StringBuilder("{url: '" + database.url() + "'");
    for (Password user :
        List.of(
            Password.MIGRATION,
            Password.JOB,
            Password.WRITER,
            Password.AUDITOR,
            Password.ANALYST,
            Password.BUILDER)) {
      clickhouse.append(
          ", %sPassword: '%s'".formatted(user.label(), database.server().passwordOf(user)));
    }
    commands =
        TestInstallation.create(home, database)
            .set("clickhouse", clickhouse + "}")
            .set(
                "backup",
                "{to: '%s/%s'}".formatted(database.server().backupLocation(), home.getFileName()));
    installation = commands.load();
    builder = installation.builder().orElseThrow();
    database.run("DROP DATABASE IF EXISTS hookline_work SYNC");
    assertThat(
            WorkDatabase.open(
                installation.migration(), database.server().passwordOf(Password.BUILDER)))
        .isEmpty();
  }

  @AfterEach
  void forgetErasures() {
    database.run("TRUNCATE TABLE erasures");
  }

  @Test
  void readsEveryViewWithoutPayloads() {
    for (View view : View.all()) {
      if (view.name().startsWith("v_") && !view.name().endsWith("_with_payloads")) {
        String query = view.example().isEmpty() ? "SELECT * FROM " + view.name() : view.example();
        builder.withDatabase("hookline").execute(Sql.of(query));
      }
    }
    assertThat(
            installation
                .auditor()
                .strings(Sql.of("SELECT org FROM v_events_with_payloads LIMIT 0")))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          SELECT payload FROM hookline.v_events_with_payloads | ACCESS_DENIED
          SELECT payload FROM hookline.v_rejected_events_with_payloads | ACCESS_DENIED
          CREATE VIEW v SQL SECURITY NONE AS SELECT 1 | ACCESS_DENIED
          CREATE VIEW v DEFINER = hookline_auditor AS SELECT 1 | ACCESS_DENIED
          CREATE TABLE t CLONE AS hookline.normalized_events | ACCESS_DENIED
          CREATE TABLE t (n Int8) ENGINE = Memory | ACCESS_DENIED
          CREATE TEMPORARY TABLE t (n Int8) | ACCESS_DENIED
          CREATE TABLE t (n Int8) ENGINE = Log | ACCESS_DENIED
          CREATE VIEW hookline_own.v AS SELECT 1 | ACCESS_DENIED
          DROP DATABASE hookline_work | ACCESS_DENIED
          CREATE MATERIALIZED VIEW m ENGINE = MergeTree AS SELECT org FROM hookline.events_by_hour | ACCESS_DENIED
          CREATE MATERIALIZED VIEW m REFRESH EVERY 1 SECOND ENGINE = MergeTree AS SELECT 1 | on a schedule
          CREATE MATERIALIZED VIEW m REFRESH EVERY 1 SECOND ENGINE = MergeTree DEFINER = CURRENT_USER AS SELECT 1 | ACCESS_DENIED
          CREATE TABLE t PARTITION BY number AS SELECT number FROM numbers(1000) | TOO_MANY_PARTS
          SELECT 1 SETTINGS min_free_disk_bytes_to_perform_insert = 0 | CONSTRAINT_VIOLATION
          SELECT 1 SETTINGS max_threads = 16 | CONSTRAINT_VIOLATION
          SELECT 1 SETTINGS workload = 'unlimited' | CONSTRAINT_VIOLATION
          SELECT * FROM v_events | hookline.v_events
          """)
  void isRefused(String statement, String error) {
    CommandRun run = commands.run("query", "--build", statement);
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains(error);
  }

  @Test
  void aMaterializedViewThatThrowsStopsNoEvent() {
    build(
        "CREATE MATERIALIZED VIEW m ENGINE = MergeTree AS SELECT throwIf(org != '') FROM hookline.v_events");
    database.as(Password.JOB).execute(Sql.of(EVENT.formatted("kept")));
    assertThat(read("SELECT count() FROM v_events WHERE event_id = 'kept'")).containsExactly("1");
  }

  @Test
  void aViewThatAppendsOnAScheduleIsStopped() {
    build(
        """
        CREATE MATERIALIZED VIEW `my log` REFRESH EVERY 1 SECOND APPEND ENGINE = MergeTree DEFINER = CURRENT_USER
        AS SELECT sum(sleepEachRow(0.1)) FROM numbers(3000) SETTINGS max_block_size = 1""");
    String status = "SELECT status FROM system.view_refreshes WHERE view = 'my log'";
    await().atMost(Duration.ofMinutes(1)).until(() -> database.value(status).equals("Running"));

    assertThat(WorkDatabase.stopRefreshes(installation.requireWriter())).hasSize(1);

    await().atMost(Duration.ofMinutes(1)).until(() -> database.value(status).equals("Disabled"));
    assertThat(WorkDatabase.stopRefreshes(installation.requireWriter())).isEmpty();
    assertThatThrownBy(() -> build("SYSTEM START VIEW `my log`"))
        .hasMessageContaining("ACCESS_DENIED");
  }

  @Test
  void withoutAPasswordTheOptionNamesIt() throws IOException {
    TestInstallation upgraded = TestInstallation.create(home, database);
    upgraded.assertFails("HOOKLINE_BUILDER_PASSWORD", "query", "--build", "SELECT 1");
    assertThat(upgraded.run("query", "CREATE VIEW hookline_work.v AS SELECT 1").err())
        .contains("--build");
  }

  @Test
  void aCorrectedSpreadsheetReplacesTheFirst() throws IOException {
    assertThat(load("code,team\n007,red\n8,blue\n").err()).isEmpty();
    build("CREATE VIEW names AS SELECT code, team FROM teams");
    String corrected = "\uFEFFcode; team;Cost, `net`\r\n\r\n007; green ;1\r\n;;\r\n9;;2\r\n";
    for (int run = 0; run < 2; run++) {
      assertThat(load(corrected).err()).isEmpty();
      assertThat(read("SELECT * FROM hookline_work.names ORDER BY code"))
          .containsExactly("007 green", "9 NULL");
    }

    assertThat(load("code,team\n1,a\n2\n").err()).contains("line 3");
    assertThat(load("Teams,2027\ncode,team\n1,a\n2,b\n").err()).contains("line 2", "title");
    assertThat(load("code,team\n").err()).contains("a row below it");
    assertThat(load("code,code\n1,2\n").err()).contains("distinct names");
    assertThatThrownBy(
            () ->
                build(
                    "CREATE OR REPLACE TABLE teams AS SELECT throwIf(number = 2000000) FROM numbers(3000000)"))
        .hasMessageContaining("throwIf");
    assertThat(read("SELECT code FROM hookline_work.names ORDER BY code"))
        .containsExactly("007", "9");
    assertThat(commands.output("query")).contains("hookline_work.names", "hookline_work.teams");
  }

  /** The kinds of statement in the source of dbt-clickhouse, for the example's seed and models. */
  @Test
  void runsTheStatementsOfDbt() throws IOException {
    Path example = Checkout.root().resolve("docs/read/dbt-example");
    database.run(EVENT.formatted("dbt"));
    assertThat(builder.withDatabase("default").text("EXISTS DATABASE hookline_work", "TSV"))
        .isEqualTo("1\n");
    builder =
        builder
            .plusSetting("mutations_sync", "2")
            .plusSetting("insert_distributed_sync", "1")
            .plusSetting("lightweight_deletes_sync", "2");
    build(
        "SELECT name, value, readonly FROM system.settings",
        "SELECT t.name, db.engine FROM system.tables AS t JOIN system.databases AS db ON t.database = db.name",
        "SELECT name, type FROM system.columns WHERE table = 'v_events'",
        "CREATE DATABASE IF NOT EXISTS hookline_work",
        "CREATE TABLE source_owners (source String, owner String) ENGINE = MergeTree() ORDER BY (tuple())",
        "TRUNCATE TABLE source_owners",
        "INSERT INTO source_owners (source, owner) FORMAT CSVWithNames\n"
            + Files.readString(example.resolve("seeds/source_owners.csv")),
        "CREATE OR REPLACE VIEW daily_events AS (%s)".formatted(model(example, "daily_events")));
    String select = model(example, "events_by_owner");
    for (String table : List.of("events_by_owner", "events_by_owner__dbt_backup")) {
      build(
          "CREATE TABLE %s ENGINE = MergeTree() ORDER BY (tuple()) SETTINGS replicated_deduplication_window = 0 EMPTY AS (%s)"
              .formatted(table, select),
          "INSERT INTO %s %s".formatted(table, select));
    }
    build(
        "EXCHANGE TABLES events_by_owner__dbt_backup AND events_by_owner",
        "DROP TABLE IF EXISTS events_by_owner__dbt_backup",
        "CREATE TABLE incremental AS events_by_owner",
        "RENAME TABLE incremental TO renamed",
        "ALTER TABLE renamed REPLACE PARTITION tuple() FROM events_by_owner",
        "DELETE FROM renamed WHERE day IN (SELECT day FROM events_by_owner)",
        "ALTER TABLE renamed ADD COLUMN n Int8, COMMENT COLUMN day 'a day', MODIFY COMMENT 'a model'",
        "ALTER TABLE renamed MODIFY COLUMN n Int16",
        "ALTER TABLE renamed DROP COLUMN n");
    assertThat(read("SELECT sum(events) FROM hookline_work.events_by_owner WHERE owner = 'sales'"))
        .isEqualTo(read("SELECT count() FROM v_events"));
  }

  @Test
  void aViewFollowsItsTypedTableOrIsReported() throws IOException {
    database.run(EVENT.formatted("typed"));
    Path file = Files.createDirectory(home.resolve("tables")).resolve("sales.yaml");
    Files.writeString(
        file, "source: shop\ncolumns: {n: {path: n, type: String}, old: {path: n, type: String}}");
    applyTables();
    build(
        "CREATE VIEW z AS SELECT n FROM hookline_own.sales COMMENT 'mine'",
        "CREATE VIEW a AS SELECT * FROM z",
        "CREATE VIEW lost AS SELECT old FROM hookline_own.sales",
        "CREATE VIEW with_parameter AS SELECT {n:Int8} AS n");
    assertThat(applyTables()).isEmpty();

    Files.writeString(file, "source: shop\ncolumns: {n: {path: n, type: Float64}}");
    assertThat(applyTables())
        .contains("replaced hookline_work.a", "drop the view hookline_work.lost");
    assertThat(read("SELECT max(n) * 2 FROM hookline_work.a")).containsExactly("3");
    assertThat(applyTables()).doesNotContain("replaced");
  }

  @Test
  void aRestoreBringsBackWhatIsMissing() {
    buildBrokenViews();
    build(
        "CREATE TABLE `my teams` AS SELECT 'red' AS team",
        "CREATE TABLE schema_migrations (n Int8)",
        "CREATE TABLE corrected AS SELECT 'wrong' AS value",
        "CREATE VIEW a_view AS SELECT team FROM `my teams`",
        "CREATE MATERIALIZED VIEW copy ENGINE = MergeTree AS SELECT team FROM `my teams`");
    BackupService backups = installation.backups();
    backups.create(true);
    build("INSERT INTO `my teams` VALUES ('blue')");
    Backup backup = backups.create(false);
    assertThat(backups.omission()).isEmpty();

    database.run("DROP DATABASE hookline_work SYNC");
    assertThat(backups.restore(backup, _ -> {}).notes()).isEmpty();
    assertThat(read("SELECT * FROM hookline_work.a_view ORDER BY 1"))
        .containsExactly("blue", "red");
    assertThat(read("SELECT * FROM hookline_work.copy")).containsExactly("blue");

    build("CREATE OR REPLACE TABLE corrected AS SELECT 'right' AS value");
    assertThat(backups.restore(backup, _ -> {}).notes())
        .anyMatch(note -> note.contains("corrected"));
    assertThat(read("SELECT * FROM hookline_work.corrected")).containsExactly("right");
    assertThat(read("SELECT count() FROM hookline_work.`my teams`")).containsExactly("2");
    assertThat(read("SHOW TABLES FROM hookline_work"))
        .contains("broken", "throws")
        .noneMatch(name -> name.startsWith("restore_"));
    assertThat(read("SHOW TABLES")).doesNotContain("corrected");
  }

  @Test
  void aDamagedTableStopsNoBackup() throws IOException {
    build("CREATE TABLE damaged AS SELECT 'a' AS name");
    String part = database.value("SELECT path FROM system.parts WHERE table = 'damaged'");
    try (Stream<Path> files = Files.list(Path.of(part))) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
    }
    Files.delete(Path.of(part));
    BackupService backups = installation.backups();
    Backup backup = backups.create(true);
    assertThat(backups.list()).containsExactly(backup);
    assertThat(backups.omission().orElseThrow()).contains("lacks the work database");
  }

  @Test
  void anErasureCoversTheTablesAndOutlivesTheRest() {
    buildBrokenViews();
    build(
        "CREATE TABLE `the owners` ORDER BY login AS SELECT 'abbott' AS login, ['abbott', 'costello'] AS team",
        "CREATE TABLE stuck AS SELECT 'abbott' AS login",
        "ALTER TABLE stuck DELETE WHERE toInt8(login) = 1 SETTINGS mutations_sync = 0, alter_sync = 0",
        "CREATE TABLE strict (login String, CONSTRAINT short CHECK length(login) < 7) ORDER BY login",
        "INSERT INTO strict VALUES ('abbott')",
        "CREATE TABLE deleted AS SELECT arrayJoin(['abbott', 'costello']) AS login",
        "DELETE FROM deleted WHERE login = 'abbott'");
    await("the failure of the mutation")
        .atMost(Duration.ofMinutes(1))
        .until(
            () ->
                !database
                    .lines("SELECT 1 FROM system.mutations WHERE latest_fail_reason != ''")
                    .isEmpty());
    List<Term> terms = List.of(new Term("abbott", false, "given"));
    try (Sweeper sweeper = installation.sweeper()) {
      assertThat(sweeper.erasures().preview(terms, _ -> {}).rows())
          .containsEntry("hookline_work.the owners", 1L);
      sweeper.erasures().add(terms);
      assertThat(sweeper.sweep(_ -> {})).containsEntry("hookline_work.stuck", 1L);
      assertThat(sweeper.warnings()).singleElement().asString().contains("strict.login");
    }
    assertThat(builder.strings(Sql.of("SELECT login FROM deleted SETTINGS apply_deleted_mask = 0")))
        .containsExactly("costello");
    assertThat(read("SELECT * FROM hookline_work.`the owners`, hookline_work.stuck"))
        .singleElement()
        .asString()
        .contains("erased-", "costello")
        .doesNotContain("abbott");
  }

  @Test
  void anErasureIsUnfinishedWhileANameRemains() {
    List<String> values =
        List.of(
            "map('abbott', 1)",
            "(1, 'by abbott')",
            "[['abbott']]",
            "CAST('{\"abbott\": 1}' AS JSON)",
            "CAST('abbott' AS Dynamic)",
            "toFixedString('abbott', 9)",
            "anySimpleState('abbott')",
            "groupUniqArrayState('abbott')",
            "[groupUniqArrayState('abbott')]",
            "argMaxState(1, 'abbott')");
    List<String> places = new ArrayList<>(List.of("computed.login", "listed", "typed__a.login"));
    for (String value : values) {
      String table = "t" + places.size();
      build(
          "CREATE TABLE %s ORDER BY () AS SELECT %s AS dirty, %s AS clean"
              .formatted(table, value, value.replace("abbott", "costello")));
      places.add(table + ".dirty");
    }
    build(
        "CREATE TABLE computed (raw String EPHEMERAL, n Int8, login String MATERIALIZED raw)",
        "INSERT INTO computed (raw) VALUES ('abbott')",
        "CREATE VIEW listed AS SELECT 'abbott' AS login",
        "CREATE TABLE typed__a AS SELECT 'abbott' AS login",
        "CREATE TABLE kept ORDER BY () AS SELECT 'abbott' AS org, uniqExactState('abbott') AS people");

    List<Term> terms = List.of(new Term("abbott", false, "given"));
    try (Sweeper worker = installation.sweeper()) {
      List<String> preview = worker.erasures().preview(terms, _ -> {}).tables();
      worker.erasures().add(terms);
      worker.sweep(_ -> {}); // does not throw, because a recovery must go on
      for (List<String> lines : List.of(preview, worker.warnings())) {
        assertThat(lines.toString()).contains(places).doesNotContain(".clean", "kept.");
      }
      FeedPosition position = FeedPosition.read(installation.requireWriter());
      worker.sweepIfChanged(position);
      assertThat(SweepState.isUnfinished(installation.auditor())).isTrue();
      places.forEach(place -> build("DROP TABLE " + place.replaceFirst("\\..*", "")));
      worker.sweepIfChanged(position);
      assertThat(SweepState.isUnfinished(installation.auditor())).isFalse();
    }
  }

  @Test
  void thePreviewOfADeletionNamesTheTablesAsCopies() {
    database.run(EVENT.formatted("copied"));
    buildBrokenViews();
    build("CREATE TABLE copy AS SELECT event_id FROM hookline.v_events");
    try (Sweeper sweeper = installation.sweeper()) {
      assertThat(sweeper.deletions().preview(Selection.of("acme"), () -> {}).copies())
          .containsExactly("hookline_work.copy");
    }
  }

  private void buildBrokenViews() {
    build(
        "CREATE TABLE gone (n Int8)",
        "CREATE VIEW broken AS SELECT n FROM gone",
        "DROP TABLE gone",
        "CREATE VIEW throws AS SELECT throwIf(number = 1) AS n FROM numbers(2)");
  }

  private String applyTables() {
    List<String> lines = new ArrayList<>();
    assertThat(installation.applyTables(lines::add)).as("%s", lines).isTrue();
    return String.join("\n", lines);
  }

  private static String model(Path example, String name) throws IOException {
    return Files.readString(example.resolve("models/" + name + ".sql"))
        .replaceAll("\\{\\{ ref\\('(\\w+)'\\) }}", "hookline_work.$1")
        .replaceAll("\\{\\{ source\\('(\\w+)', '(\\w+)'\\) }}", "$1.$2")
        .replaceAll("\\{\\{ config.* }}", "");
  }

  private CommandRun load(String text) throws IOException {
    String file = Files.writeString(home.resolve("teams.csv"), text).toString();
    return commands.run(
        "query", "--build", "--csv", file, "CREATE OR REPLACE TABLE teams AS SELECT * FROM csv");
  }

  private void build(String... statements) {
    Stream.of(statements).map(Sql::of).forEach(builder::execute);
  }

  private static List<String> read(String query) {
    return MigratedDatabase.rows(database.analyst(), Sql.of(query));
  }
}
