package dev.hookline.tables;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.schema.MigrationReport;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.ReleasedDatabase;
import dev.hookline.schema.Schema;
import dev.hookline.standalone.servers.Password;
import dev.hookline.tables.typed.OrdersTable;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.testsupport.docs.Releases;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A dry run reports what the real run then does, and changes nothing. */
class DryRunIT {

  private static final String ORDERS =
      """
      source: custom-shop
      key: [id]
      columns:
        id: {path: id, type: String}
        at: {path: at, type: Int64}
        cents: {path: cents, type: Int64}
        note: {path: note, type: String}
      """;
  private static final String ROLLUP = "from: orders\nwindow: 1d\ncolumns: {total: sum(cents)}\n";
  private static final String DERIVED =
      """
      -- every: 1d
      SELECT orders_current.note, hookline_own.orders_current.id, r.total FROM hookline_own.orders_current
      JOIN hookline_own.revenue r USING (org) WHERE id IN (SELECT id FROM hookline_own.orders)""";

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

  /** The rows of "Schema changes" in docs/reference/tables.md. A semicolon is a line break. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          add a column         | false | columns:     | columns:;  tax: {path: tax, type: Int64} | backfilled
          add without payloads | true  | columns:     | columns:;  tax: {path: tax, type: Int64} | payload is gone
          add a source         | false | custom-shop  | [custom-shop, custom-till]   | backfilled
          change a path        | false | path: note   | path: [note, memo]           | backfilled
          lose values          | false | path: note   | path: memo                   | into NULL
          rename a column      | false | at: {        | moment: {                    | changed
          change a type        | false | at, type: Int64 | at, type: String          | backfilled
          a type does not fit  | false | note, type: String | note, type: Int64      | do not fit
          a type lacks payloads | true | at, type: Int64 | at, type: String          | no payload
          change the version   | false | key: [id]    | key: [id];version: at        | rebuilt
          turn partial on      | false | key: [id]    | key: [id];partial: true      | backfilled
          partial lacks payloads | true | key: [id]   | key: [id];partial: true      | cannot be told
          change the types     | false | key: [id]    | key: [id];types: [paid]      | backfilled
          name an action       | false | custom-shop  | [custom-shop, github];types: [paid, issues.opened] | backfilled
          remove a source      | false | custom-shop  | custom-till                  | keep it in the list
          remove a column      | false | at: {        | # {                          | hid the column
          remove the file      | false | *            | *                            | is hidden
          """)
  @Thorough(except = {1, 2, 5, 8, 10, 16, 17})
  void agreesOnEachChange(
      String change, boolean isExpired, String before, String after, String expected)
      throws IOException {
    OrdersTable shop = shop();
    shop.apply(ORDERS);
    if (isExpired) {
      shop.expirePayloads();
    }
    if (before.equals("*")) {
      Files.move(folder.resolve("orders.yaml"), folder.resolve("README"));
    } else {
      write("orders.yaml", ORDERS.replace(before, after.replace(';', '\n')));
    }

    assertThat(compare()).as(change).contains(expected);
  }

  @Test
  void refusesAnActionThatTheRowsOfAnEarlierReleaseLack() throws IOException {
    OrdersTable shop = shop();
    shop.store("github", "issues", "e3", 0, 0, "{\"id\": \"c\"}");
    String file = ORDERS.replace("custom-shop", "github\ntypes: [issues]");
    shop.apply(file);
    shop.run("ALTER TABLE normalized_events UPDATE action = 'opened' WHERE true");
    shop.expirePayloads();
    write("orders.yaml", file.replace("issues", "issues.opened"));

    assertThat(compare()).contains("the action is unknown");
  }

  @Test
  void checksEachTableAgainstThePlannedOnesThatItReads() throws IOException {
    shop();
    writeAll();
    assertThat(compare()).contains("created hookline_own.notes").doesNotContain("error");
    assertThat(compare()).isEmpty();

    write("orders.yaml", ORDERS + "  tax: {path: tax, type: Int64}\n");
    write("revenue.yaml", ROLLUP.replace("cents", "cents + tax"));
    write("notes.sql", DERIVED.replace("r.total", "r.total, tax"));
    assertThat(compare())
        .contains("rebuilt hookline_own.revenue", "replaced hookline_own.notes")
        .doesNotContain("error");

    write("orders.yaml", ORDERS.replace("note: {", "memo: {"));
    assertThat(compare())
        .contains("revenue.yaml: columns.total", "does not match its typed table", "stays empty");

    Files.delete(folder.resolve("revenue.yaml"));
    Files.move(folder.resolve("notes.sql"), folder.resolve("orders_current.sql"));
    write("orders_current.sql", "-- every: 1d\nSELECT 1 AS n");
    write("notes.yaml", ORDERS);
    assertThat(compare())
        .contains("dropped hookline_own.revenue", "created hookline_own.notes", "is another table");
  }

  @Test
  void agreesOnAnEarlierReleaseAndWithoutADatabase(@TempDir Path directory) throws Exception {
    writeAll();
    write("events.sql", "-- every: 1d\nSELECT count() AS n FROM v_events");
    for (Path release :
        List.of(
            Releases.ofCheckout().directories().getFirst(),
            Releases.ofCheckout().directories().getLast())) {
      try (ReleasedDatabase server =
          new ReleasedDatabase(release, Files.createTempDirectory(directory, "db"))) {
        assertThat(compare(server, ReleasedDatabase.NAME)).doesNotContain("warning");
        if (release.equals(Releases.ofCheckout().directories().getLast())) {
          write("notes.sql", DERIVED.replace("hookline_own", "fresh_own"));
          write("typo.sql", "-- every: 1d\nSELECT nothing FROM fresh_own.orders");
          assertThat(compare(server, "fresh"))
              .contains(
                  "fresh_own.events cannot be checked", "created fresh_own.notes", "typo.sql");
        }
      }
    }
  }

  private OrdersTable shop() {
    database.clear();
    OrdersTable shop = new OrdersTable(migrationUser(), folder);
    shop.store("e1", "{\"id\": \"a\", \"at\": 1, \"cents\": 5, \"note\": \"gift\"}");
    shop.store("e2", "{\"id\": \"b\", \"at\": 2, \"cents\": 7}");
    return shop;
  }

  private static ClickHouseClient migrationUser() {
    return database.as(Password.MIGRATION);
  }

  private void writeAll() throws IOException {
    write("orders.yaml", ORDERS);
    write("revenue.yaml", ROLLUP);
    write("notes.sql", DERIVED);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  private String compare(ReleasedDatabase server, String name) {
    Migrator migrator = server.migrator(name, Schema.all());
    List<String> before = state(server.client());
    MigrationReport planned = migrator.dryRun();
    List<String> lines = new ArrayList<>();
    boolean isAccepted =
        new UserTableMigrator(server.client(name), lines::add)
            .dryRun(List.of(folder), "", /* isSchemaOutdated= */ true);
    assertThat(state(server.client())).isEqualTo(before);

    assertThat(planned).usingRecursiveComparison().isEqualTo(migrator.migrate());
    assertRealRunAgrees(server.client(name), lines, isAccepted);
    return String.join("\n", lines);
  }

  /** Makes a dry run and then a real one, and returns the lines of the first. */
  private String compare() {
    ClickHouseClient client = migrationUser();
    List<String> before = state(client);
    List<String> lines = new ArrayList<>();
    boolean isAccepted =
        new UserTableMigrator(client, lines::add)
            .dryRun(List.of(folder), "", /* isSchemaOutdated= */ false);
    assertThat(state(client)).isEqualTo(before);
    assertRealRunAgrees(client, lines, isAccepted);
    return String.join("\n", lines);
  }

  private void assertRealRunAgrees(
      ClickHouseClient client, List<String> planned, boolean isAccepted) {
    Map<String, Long> revisions =
        TypedTables.list(client).stream()
            .collect(Collectors.toMap(TypedTable::name, TypedTable::revision));
    List<String> done = new ArrayList<>();
    boolean hasSucceeded = new UserTableMigrator(client, done::add).apply(folder, "");

    assertThat(decisions(planned)).as("%s", planned).isEqualTo(decisions(done));
    assertThat(isAccepted).isEqualTo(hasSucceeded);
    assertThat(planned.stream().filter(line -> line.contains("where the payload is gone")))
        .containsExactlyElementsOf(
            done.stream().filter(line -> line.contains("where the payload is gone")).toList());
    for (TypedTable table : TypedTables.list(client)) {
      if (Files.exists(folder.resolve(table.name() + ".yaml"))) {
        assertThat(planned.contains("  " + table.name() + ": backfilled from the stored payloads"))
            .isEqualTo(revisions.getOrDefault(table.name(), -1L) != table.revision());
      }
    }
  }

  /** Leaves out the notes on the rows, and ClickHouse's own words on a query. */
  private static List<String> decisions(List<String> lines) {
    return lines.stream()
        .filter(line -> !line.startsWith("  ") && !line.contains("cannot be checked"))
        .map(line -> line.replaceFirst("\\.sql: .*", ""))
        .toList();
  }

  /** Returns all databases, definitions and numbers of inserted blocks and mutations. */
  private static List<String> state(ClickHouseClient client) {
    return client.strings(
        Sql.of(
            """
            SELECT line FROM (
                SELECT name AS line FROM system.databases
                UNION ALL SELECT concat(uuid, create_table_query) FROM system.tables WHERE database != 'system'
                UNION ALL SELECT concat(database, table, partition_id, ' ', max(max_block_number))
                    FROM system.parts WHERE database != 'system' GROUP BY database, table, partition_id
                UNION ALL SELECT concat(database, table, mutation_id) FROM system.mutations)
            ORDER BY line"""));
  }
}
