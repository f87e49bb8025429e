package dev.hookline.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.Password;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.derived.DerivedTableRefresher;
import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The users' tables, with the grants of {@code hookline up}. */
class UserTableMigratorIT {
  private static final String HEADER = "-- every: 1d\n";
  private static final String AMOUNTS =
      "SELECT sum(toUInt8(JSONExtractString(assumeNotNull(payload), 'amount'))) AS total FROM v_events_with_payloads";

  @TempDir static Path home;
  private static MigratedDatabase database;

  @TempDir Path folder;

  @BeforeAll
  static void start() {
    database = MigratedDatabase.withRealGrants(home, /* sync= */ false);
  }

  @AfterAll
  static void stop() {
    database.server().close();
  }

  @BeforeEach
  void createOneTable() throws IOException {
    database.clear();
    insert("7");
    write("paid", HEADER + AMOUNTS + ";\n");
    assertThat(apply()).containsExactly("created hookline_own.paid");
  }

  @Test
  void aTableFollowsItsFile() throws IOException {
    assertThat(read("paid")).isEqualTo("7");
    write("paid", "\uFEFF-- What was paid.\r\n" + HEADER + AMOUNTS);
    assertThat(apply()).isEmpty();

    write(
        "paid",
        HEADER
            + "WITH e AS (SELECT org FROM v_events) SELECT org, length(org) AS n, '${a} %s' AS b FROM e");
    assertThat(apply()).containsExactly("replaced hookline_own.paid");
    assertThat(read("paid")).isEqualTo("acme\t4\t${a} %s");

    Files.move(folder.resolve("paid.sql"), folder.resolve("README.md"));
    assertThat(apply()).containsExactly("dropped hookline_own.paid, which has no file");
    assertThat(tables()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          1d   | SELECT FROM WHERE (                               | Syntax error
          1d   | SELECT nothing FROM v_events                      | nothing
          1d   | SELECT 1; SELECT 2                                | Multi-statements
          1d   | SELECT 1) COMMENT 'mine' --                       | Syntax error
          1d   | SELECT 1 FORMAT JSON                              | Syntax error
          1d   | DROP TABLE normalized_events                      | must be a SELECT
          1d   | SELECT * FROM url('http://127.0.0.1:1', CSV, 'a String') | ACCESS_DENIED
          1d   | SELECT * FROM file('/etc/hosts', CSV, 'a String') | file
          1d   | SELECT name FROM system.users                     | ACCESS_DENIED
          1d   | SELECT * FROM `hookline_own`.paid                 | must not read a derived table
          1d   | SELECT * FROM merge(REGEXP('own$'), 'paid')       | must not read a derived table
          1d   | SELECT toUInt8(org) AS n FROM v_events            | Cannot parse
          0s   | SELECT 1                                          | 'every' must be
          soon | SELECT 1                                          | 'every' must be
          """)
  void aBadFileKeepsItsTableAndStopsNoOtherFile(String every, String query, String error)
      throws IOException {
    write("paid", "-- every: " + every + "\n" + query);
    write("second", HEADER + "SELECT 2 AS n");

    List<String> lines = apply();

    assertThat(lines).hasSize(2).endsWith("created hookline_own.second");
    assertThat(lines.get(0)).startsWith("error: " + folder.resolve("paid.sql")).contains(error);
    assertThat(read("paid")).isEqualTo("7");
    assertThat(tables()).containsExactly("paid", "second");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Paid", "a-b", "a.b", "_new_paid", "a` b"})
  void aBadNameIsAnError(String name) throws IOException {
    write(name, HEADER + "SELECT 1");
    assertThat(apply()).singleElement().asString().contains(name + ".sql: the name must match");
  }

  @Test
  void aTableThatWasRefreshedByAClockThatWasAheadIsRefreshedAgain() {
    String nextRefresh =
        "SELECT next_refresh_time > now() + INTERVAL 2 DAY FROM system.view_refreshes WHERE view = 'paid'";
    run(Password.WRITER, "SYSTEM TEST VIEW hookline_own.paid SET FAKE TIME '2100-01-01 00:00:00'");
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(run(Password.WRITER, nextRefresh)).isEqualTo("1"));
    run(Password.WRITER, "SYSTEM WAIT VIEW hookline_own.paid");
    run(Password.WRITER, "SYSTEM TEST VIEW hookline_own.paid UNSET FAKE TIME");
    insert("5");

    new TableUpdater(database.as(Password.WRITER), Runnable::run, Runnable::run).poll();

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(run(Password.WRITER, nextRefresh)).isEqualTo("0"));
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(read("paid")).isEqualTo("12"));
  }

  @Test
  void aMissingOrEmptyOrOtherFolderDropsNothing(@TempDir Path other) throws IOException {
    Files.writeString(other.resolve("README.md"), "");
    assertThat(apply(other)).singleElement().asString().contains("another folder");
    assertThat(apply(other.resolve("missing"))).isEmpty();
    Files.delete(folder.resolve("paid.sql"));
    assertThat(apply()).singleElement().asString().contains("folder is empty");
    assertThat(read("paid")).isEqualTo("7");
  }

  @Test
  void anExtensionCountsInAnyCaseAndARenamedFileLosesNoTable() throws IOException {
    String typed = "{source: github, columns: {n: {path: n, type: Int64}}}";
    Files.move(folder.resolve("paid.sql"), folder.resolve("paid.SQL"));
    Path upper = Files.writeString(folder.resolve("upper.YAML"), typed);
    for (String clutter : List.of("README.md", ".DS_Store", "..data", "paid.sql~")) {
      Files.writeString(folder.resolve(clutter), "x");
    }
    try {
      assertThat(String.join("\n", apply()))
          .contains("created hookline_own.upper")
          .doesNotContain("dropped", "warning", "error");

      Path twin = Files.writeString(folder.resolve("upper.yml"), typed);
      assertThat(apply()).singleElement().asString().contains("upper.YAML", "upper.yml");

      Files.delete(twin);
      Files.move(upper, folder.resolve("upper.yaml.txt"));
      Files.move(folder.resolve("paid.SQL"), folder.resolve("paid.txt"));
      Files.writeString(folder.resolve("draft.yaml"), "\n");
      assertThat(String.join("\n", apply()))
          .contains("upper.yaml.txt is not read", "paid.txt is not read", "draft.yaml is empty")
          .contains("kept hookline_own.upper", "kept hookline_own.paid")
          .doesNotContain("DROP");
      assertThat(read("paid")).isEqualTo("7");
      assertThat(refused()).isEmpty();
    } finally {
      run(Password.WRITER, "DROP TABLE IF EXISTS typed_upper SYNC");
      run(Password.MIGRATION, "DROP VIEW IF EXISTS hookline_own.upper");
    }
  }

  @Test
  void aTableThatHooklineDidNotMakeStays() throws IOException {
    run(Password.MIGRATION, "CREATE TABLE hookline_own.mine ENGINE = Log AS SELECT 3 AS n");
    assertThat(apply()).isEmpty();
    write("mine", HEADER + "SELECT 4 AS n");
    assertThat(apply()).singleElement().asString().contains("mine.sql", "already exists");
    assertThat(read("mine")).isEqualTo("3");
  }

  @Test
  void theStagingTableOfAKilledRunIsRemoved() {
    run(Password.MIGRATION, "RENAME TABLE hookline_own.paid TO hookline_own._new_paid");
    assertThat(apply()).endsWith("created hookline_own.paid");
    assertThat(tables()).containsExactly("paid");
  }

  @Test
  void aFailedRefreshEmptiesTheTableAndIsAWarningWithoutThePayload() {
    insert("2");
    assertThat(refresh()).isEmpty();
    assertThat(read("paid")).isEqualTo("9");
    assertThat(warnings()).isEmpty();

    insert("alice");
    assertThat(refresh()).singleElement().asString().startsWith("emptied hookline_own.paid");
    assertThat(read("paid")).isEmpty();
    assertThat(warnings())
        .singleElement()
        .asString()
        .contains("(CANNOT_PARSE_TEXT)")
        .doesNotContain("alice");
    assertThat(apply()).singleElement().asString().contains("paid.sql", "alice");
    assertThat(refused()).singleElement().asString().contains("paid.sql").doesNotContain("alice");
  }

  @Test
  void aRefusedFileIsRecordedUntilItIsCorrectedOrRemoved(@TempDir Path other) throws IOException {
    write("paid", HEADER + "SELECT nothing FROM v_events");
    Files.writeString(folder.resolve("sales.yaml"), "source: [");
    Files.writeString(
        folder.resolve("sums.yaml"), "{from: sales, window: 1d, columns: {n: count()}}");
    apply();
    apply(other);
    assertThat(refused())
        .satisfiesExactly(
            message -> assertThat(message).contains("paid.sql", "nothing"),
            message -> assertThat(message).contains("sales.yaml"),
            message -> assertThat(message).contains("sums.yaml: from: must be one of"));

    write("paid", HEADER + AMOUNTS);
    Files.delete(folder.resolve("sales.yaml"));
    apply();
    assertThat(refused()).singleElement().asString().contains("sums.yaml");

    Files.move(folder.resolve("sums.yaml"), other.resolve("sums.yaml"));
    apply(other);
    assertThat(refused()).singleElement().asString().contains(other.toString());

    Files.delete(other.resolve("sums.yaml"));
    apply(other);
    assertThat(refused()).isEmpty();
  }

  @Test
  void anEmptyFileIsRefusedIfItHasATable() throws IOException {
    Path file = Files.writeString(folder.resolve("sales.yaml"), "");
    apply();
    assertThat(refused()).isEmpty();

    Files.writeString(file, "{source: github, columns: {n: {path: n, type: Int64}}}");
    apply();
    Files.writeString(file, "");
    apply();

    assertThat(refused()).singleElement().asString().contains("sales.yaml");
  }

  @Test
  void aRefreshKeepsNoOldCopy() {
    String paths =
        "SELECT arrayJoin(data_paths) FROM system.tables WHERE database = 'hookline_own' AND engine = 'MergeTree'";
    Path oldCopy = Path.of(run(Password.MIGRATION, paths));
    assertThat(oldCopy).isNotEmptyDirectory();

    refresh();

    await().atMost(Duration.ofMinutes(1)).until(() -> Files.notExists(oldCopy));
  }

  @Test
  void refreshesAndQueriesHaveDiskLimits() throws IOException {
    String limits =
        "SELECT toUInt64(getSetting('min_free_disk_space_for_temporary_data')) AS free, getSetting('max_bytes_ratio_before_external_join') AS joins";
    write(
        "paid",
        HEADER
            + limits
            + ", toUInt64(getSetting('min_free_disk_bytes_to_perform_insert')) AS reserve");
    apply();

    assertThat(read("paid")).isEqualTo("1073741824\t0\t1073741824");
    assertThat(run(Password.ANALYST, limits)).isEqualTo("1073741824\t0");
    assertThat(run(Password.AUDITOR, limits)).isEqualTo("1073741824\t0");
  }

  @Test
  void theAnalystChangesNoTableAndNobodyLogsInAsTheDefiner() {
    assertThatThrownBy(() -> run(Password.ANALYST, "SYSTEM STOP VIEW hookline_own.paid"))
        .hasMessageContaining("privileges");
    ClickHouseClient definer =
        new ClickHouseClient(database.url(), "hookline_tables", "", "hookline");
    assertThatThrownBy(() -> definer.text("SELECT 1", "TSV"))
        .hasMessageContaining("authentication failed");
  }

  /** A full disk leaves the files of a refresh empty. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "metadata/hookline_own/%2Einner.*",
        "data/hookline_own/.*/format_version.txt",
        "metadata/hookline_own.*sql"
      })
  void anEmptyFileDoesNotKeepTheEngineFromStarting(String pattern) throws IOException {
    database.server().kill();
    Path data = EmbeddedClickHouse.databaseFile(new DataDirectory(home)).getParent().getParent();
    try (Stream<Path> files = Files.walk(data, 4, FileVisitOption.FOLLOW_LINKS)) {
      List<Path> broken =
          files.filter(file -> data.relativize(file).toString().matches(pattern)).toList();
      assertThat(broken).isNotEmpty();
      for (Path file : broken) {
        Files.writeString(file, "");
      }
    }

    database.server().restart();

    assertThat(run(Password.ANALYST, "SELECT count() FROM v_events")).isEqualTo("1");
    assertThat(apply()).singleElement().asString().endsWith("ed hookline_own.paid");
    assertThat(read("paid")).isEqualTo("7");
  }

  @Test
  void aTypedTableTakesTheNameOfAQueryAndFeedsAnotherQuery() throws IOException {
    Files.writeString(
        folder.resolve("paid.yaml"),
        "source: custom-shop\ncolumns: {amount: {path: amount, type: Int64}}");
    assertThat(apply()).singleElement().asString().contains("paid.yaml", "is another table");

    Files.delete(folder.resolve("paid.sql"));
    write("a_total", HEADER + "SELECT sum(amount) AS total FROM hookline_own.paid");
    try {
      assertThat(apply()).endsWith("created hookline_own.paid", "created hookline_own.a_total");
      assertThat(read("paid")).startsWith("acme").endsWith("\t7");
      assertThat(read("a_total")).isEqualTo("7");
    } finally {
      run(Password.WRITER, "DROP TABLE typed_paid SYNC");
    }
  }

  @Test
  void theAnalystReadsOnlyWhatTheFilesShowAndABrokenQueryIsNamed() throws IOException {
    Path file = folder.resolve("sales.yaml");
    String kept = "source: custom-shop\nkey: [n]\ncolumns:\n  n: {path: amount, type: Int64}\n";
    Files.writeString(file, kept + "  iban: {path: amount, type: String}");
    write("copy", HEADER + "SELECT * FROM hookline_own.sales");
    write("ibans", HEADER + "SELECT iban FROM hookline_own.sales_current");
    try {
      apply();
      assertThat(read("copy")).endsWith("000\t7\t7");
      assertThat(read("ibans")).isEqualTo("7");

      Files.writeString(file, kept);
      assertThat(apply())
          .anyMatch(line -> line.startsWith("error: hookline_own.ibans reads a column"));
      assertThat(read("copy")).endsWith("000\t7");
      assertThat(read("ibans")).isEmpty();
      assertThat(warnings()).singleElement().asString().contains("hookline_own.ibans");
      assertThatThrownBy(() -> run(Password.ANALYST, "SELECT * FROM typed_sales"))
          .hasMessageContaining("ACCESS_DENIED");

      Files.delete(file);
      apply();
      assertThat(tables()).containsExactly("copy", "ibans", "paid");
      assertThat(read("copy")).isEmpty();

      Files.writeString(file, kept + "  iban: {path: amount, type: String}");
      apply();
      assertThat(read("ibans")).isEqualTo("7");
      assertThat(warnings()).isEmpty();
    } finally {
      run(Password.WRITER, "DROP TABLE typed_sales SYNC");
    }
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name + ".sql"), text);
  }

  private List<String> apply() {
    return apply(folder);
  }

  private static List<String> apply(Path directory) {
    List<String> lines = new ArrayList<>();
    new UserTableMigrator(database.as(Password.MIGRATION), lines::add).apply(directory, "");
    return lines;
  }

  private static List<String> refresh() {
    List<String> lines = new ArrayList<>();
    new DerivedTableRefresher(database.as(Password.WRITER), lines::add)
        .refreshOrEmpty(Duration.ofMinutes(2));
    return lines;
  }

  private static List<String> refused() {
    return RefusedFiles.read(database.as(Password.AUDITOR));
  }

  private static List<String> warnings() {
    return new UserTables(database.as(Password.AUDITOR))
        .states(List.of()).stream()
            .map(TableState::failure)
            .filter(failure -> !failure.isEmpty())
            .toList();
  }

  private static void insert(String amount) {
    run(
        Password.JOB,
        "INSERT INTO normalized_events (org, source, event_id, payload) SELECT 'acme', 'custom-shop', '%1$s', '{\"amount\": \"%1$s\"}'"
            .formatted(amount));
  }

  private static String read(String table) {
    return run(Password.ANALYST, "SELECT * FROM hookline_own." + table);
  }

  private static List<String> tables() {
    return run(Password.ANALYST, "SHOW TABLES FROM hookline_own NOT LIKE '.%'").lines().toList();
  }

  private static String run(Password user, String sql) {
    return database.as(user).text(sql, "TSV").strip();
  }
}
