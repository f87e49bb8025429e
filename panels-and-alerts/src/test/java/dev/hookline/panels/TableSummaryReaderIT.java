package dev.hookline.panels;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.TableSummary.ColumnSummary;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

class TableSummaryReaderIT {
  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String FILE =
      "{source: custom-pay, types: [%s], columns: {%s: {path: %2$s, type: Int64}}}";

  private static MigratedDatabase database;
  private static TableSummaryReader summaries;

  /** The table "paid" changes its types and its column, and keeps its replaced rows unmerged. */
  @BeforeAll
  static void createTables(@TempDir Path folder) throws IOException {
    database = MigratedDatabase.empty(SERVERS.clickHouse());
    summaries = new TableSummaryReader(database.writer());
    UserTableMigrator tables =
        new UserTableMigrator(
            database.writer(), line -> assertThat(line).doesNotStartWith("error"));
    run(
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload, received_at)
        SELECT c1, 'custom-pay', c2, c3, c4, now() - INTERVAL 3 DAY FROM values(
            ('acme', 'paid', '1', '{"cents": 5}'), ('acme', 'paid', '2', '{"cents": "many"}'),
            ('acme', 'paid', '3', '{'), ('acme', 'void', '4', NULL), ('other', 'paid', '5', NULL))""");
    Files.writeString(folder.resolve("broken.yaml"), FILE.formatted("none", "cents"));
    Files.writeString(folder.resolve("paid.yaml"), FILE.formatted("paid, void", "old"));
    Files.writeString(
        folder.resolve("totals.sql"),
        "-- every: 1d\nSELECT nullIf(number, 1) AS rows, 'ada' AS `a b` FROM numbers(2)");
    tables.apply(folder, "");
    run("SYSTEM STOP MERGES typed_paid");
    Files.writeString(folder.resolve("paid.yaml"), FILE.formatted("paid", "cents"));
    Files.writeString(
        folder.resolve("daily.yaml"),
        "{from: paid, window: 1d, groupBy: cents, columns: {label: any(org), last: count()}}");
    Files.writeString(
        folder.resolve("types.yaml"),
        "{from: paid, window: 1d, groupBy: event_type, columns: {events: count()}}");
    tables.apply(folder, "");
    run("ALTER TABLE typed_broken DROP COLUMN readable");
  }

  @Test
  void aTypedTableCountsWhatItsViewHasForTheOrganisation() {
    TableSummary paid = summaries.read("acme", Set.of(), PeopleVisibility.HIDDEN).get(1);

    assertThat(paid.about()).contains("3 rows of acme, the newest received 3 d ago");
    assertThat(paid.warning()).startsWith("1 payload could not be read");
    assertThat(paid.columns()).containsExactly(new ColumnSummary("cents", "Int64", 2, false));
    assertThat(summaries.read("new", Set.of("custom-pay"), PeopleVisibility.HIDDEN).get(1).about())
        .contains("0 rows of new.");
    assertThat(summaries.read("stranger", Set.of(), PeopleVisibility.HIDDEN))
        .extracting(TableSummary::name)
        .doesNotContain("migrated_own.paid");
  }

  @Test
  void aRollupIsDrawnAndNamesItsGroupsOnlyWithPeople() {
    ResultTable chart = summaries.read("acme", Set.of(), PeopleVisibility.VISIBLE).get(2).chart();
    assertThat(chart.columns())
        .extracting(ResultTable.Column::label)
        .containsExactly("day", "NULL", "5");
    assertThat(chart.columns().get(2)).isEqualTo(ResultTable.Column.ofValue("5"));
    assertThat(chart.rows().get(29)).extracting(Cell::text).containsExactly("1970-01-01", "2", "1");
    assertThat(summaries.read("acme", Set.of(), PeopleVisibility.HIDDEN).get(2).chart().columns())
        .extracting(ResultTable.Column::name)
        .containsExactly("period_start", "group 1", "group 2");
    assertThat(summaries.read("acme", Set.of(), PeopleVisibility.HIDDEN).get(3).about())
        .endsWith("events of paid, in the 30 days up to 1970-01-01.");
  }

  @Test
  void anOwnTableIsCountedAsAWhole() {
    TableSummary totals = summaries.read("acme", Set.of(), PeopleVisibility.HIDDEN).get(4);

    assertThat(totals.about())
        .containsPattern("2 rows for all organisations, refreshed \\d+ (s|min) ago");
    assertThat(totals.columns())
        .containsExactly(
            new ColumnSummary("rows", "Nullable(UInt64)", 1, false),
            new ColumnSummary("a b", "String", 0, false));
  }

  @Test
  void theAnalystCanRunTheQueryOfEachCard() {
    assertThat(summaries.read("acme", Set.of(), PeopleVisibility.HIDDEN))
        .filteredOn(summary -> !summary.query().isEmpty())
        .extracting(summary -> database.analyst().text(summary.query(), "TSV").lines().count())
        .containsExactly(3L, 2L, 1L, 2L);
  }

  @Test
  void anEmptyArrayIsNoNullAndAHiddenTableHasNoQuery(@TempDir Path folder) throws IOException {
    MigratedDatabase shop = MigratedDatabase.empty(SERVERS.clickHouse(), "shop");
    shop.writer()
        .text(
            """
            INSERT INTO normalized_events (org, source, event_id, payload)
            SELECT 'acme', 'custom-pay', c1, c1 FROM values('{"ids": []}', '{"ids": [1]}', '{"ids": [null]}')""",
            "TSV");
    Path file = folder.resolve("carts.yaml");
    Files.writeString(
        file,
        "{source: custom-pay, key: [id], columns: {id: {path: id, type: Int64}, ids: {path: ids.*, type: Int64}}}");
    UserTableMigrator tables = new UserTableMigrator(shop.writer(), line -> {});
    TableSummaryReader reader = new TableSummaryReader(shop.writer());
    tables.apply(folder, "");
    TableSummary shown = reader.read("acme", Set.of(), PeopleVisibility.HIDDEN).getFirst();
    Files.move(file, folder.resolve("renamed.yaml"));
    tables.apply(folder, "");
    TableSummary hidden = reader.read("acme", Set.of(), PeopleVisibility.HIDDEN).getFirst();

    SoftAssertions.assertSoftly(
        softly -> {
          softly.assertThat(shown.columns().getLast().nulls()).isEqualTo(1);
          softly.assertThat(hidden.query()).isEmpty();
          softly.assertThat(hidden.current()).isNull();
          softly.assertThat(hidden.warning()).contains("hidden", "carts.yaml");
        });
  }

  @Test
  void theCountsOfABrokenTableAreUnknown() {
    assertThat(summaries.read("acme", Set.of(), PeopleVisibility.HIDDEN).get(0).warning())
        .contains("could not count");
  }

  private static void run(String statement) {
    database.writer().execute(Sql.of(statement));
  }
}
