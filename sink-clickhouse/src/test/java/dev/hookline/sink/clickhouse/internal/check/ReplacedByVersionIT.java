package dev.hookline.sink.clickhouse.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check of views that write each row into a table which keeps its newest version. */
class ReplacedByVersionIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final TableSchema SCHEMA =
      TableSchema.of(Column.of("id", "String"), Column.of("payload", "String"));
  private static final String OBJECTS =
      "CREATE TABLE $db.objects (id UInt64, created_at DateTime('UTC'), updated_at DateTime('UTC'),"
          + " version UInt64) ENGINE = ReplacingMergeTree(version) ";
  private static final String KEY = "ORDER BY (created_at, id)";

  /** Like Hookline's views for objects, this one parses the payload once, in a subquery. */
  private static final String VIEW =
      "CREATE MATERIALIZED VIEW $db.fill TO $db.objects AS WITH (text ->"
          + " parseDateTimeBestEffortOrZero(text, 'UTC')) AS time_of SELECT o.id AS id,"
          + " time_of(o.created) AS created_at, time_of(o.updated) AS updated_at,"
          + " toUInt64(updated_at) AS version FROM (SELECT arrayJoin(JSONExtract(payload,"
          + " 'Array(Tuple(id UInt64, created String, updated String))')) AS o FROM"
          + " $db.base WHERE id"
          + " <> '') WHERE o.id > 0";

  private TestServer server;

  @BeforeEach
  void createTable() {
    server = new TestServer(STACK.clickHouse());
    server.run(
        "CREATE TABLE $db.base (id String, payload String, ingest_block UUID) ENGINE ="
            + " ReplacingMergeTree ORDER BY id SETTINGS non_replicated_deduplication_window = 100");
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void acceptsARowByRowView() throws Exception {
    server.run(OBJECTS + KEY);
    server.run(VIEW);

    check(DeliveryMode.EXACTLY_ONCE).check();
    check(DeliveryMode.AT_LEAST_ONCE).check();
    server.run("INSERT INTO $db.base (id, payload) VALUES ('a', '[]')");
    check(DeliveryMode.EXACTLY_ONCE).check();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Aggregating | SELECT id, max(length(payload)) AS version FROM $db.base GROUP BY id",
        "MergingAggregated | SELECT count() AS version FROM $db.base",
        "Distinct | SELECT DISTINCT id, 1 AS version FROM $db.base",
        "Limit | SELECT id, 1 AS version FROM $db.base LIMIT 1",
        "LimitBy | SELECT id, 1 AS version FROM $db.base LIMIT 1 BY id",
        "Sorting | SELECT id, 1 AS version FROM $db.base ORDER BY id",
        "Window | SELECT id, row_number() OVER (ORDER BY id) AS version FROM $db.base",
        "Join | SELECT id, 1 AS version FROM $db.base AS b JOIN $db.other AS o ON o.id = b.id",
        "CreatingSets | SELECT id, 1 AS version FROM $db.base WHERE id IN (SELECT id FROM $db.other)"
      })
  void rejectsAViewThatCombinesRows(String step, String select) {
    server.run("CREATE TABLE $db.other (id String) ENGINE = MergeTree ORDER BY id");
    server.run(
        "CREATE TABLE $db.objects (id String, version UInt64) ENGINE = ReplacingMergeTree(version)"
            + " ORDER BY id");
    server.run("CREATE MATERIALIZED VIEW $db.fill TO $db.objects AS " + select);

    List<String> problems = check(DeliveryMode.EXACTLY_ONCE).problems();

    assertThat(problems).hasSize(2);
    assertThat(problems.get(0)).contains("non_replicated_deduplication_window is 0");
    assertThat(problems.get(1))
        .contains(
            "the view combines rows (", step, "ReplacingMergeTree ORDER BY (…, ingest_block)");
  }

  @Test
  void rejectsATargetWithoutAVersionColumn() {
    server.run(OBJECTS.replace("(version) ", " ") + KEY);
    server.run(VIEW);

    assertThat(check(DeliveryMode.EXACTLY_ONCE).problems())
        .hasSize(2)
        .last()
        .asString()
        .contains("the view does not select ingest_block");
  }

  @Test
  void rejectsATargetWithADeduplicationWindowAndExplainsHowToRemoveIt() throws Exception {
    server.run(OBJECTS + KEY + " SETTINGS non_replicated_deduplication_window = 100");
    server.run(VIEW);
    check(DeliveryMode.AT_LEAST_ONCE).check();

    List<String> problems = check(DeliveryMode.EXACTLY_ONCE).problems();

    assertThat(problems)
        .containsExactly(
            ("target %1$s.objects of view %1$s.fill:"
                    + " non_replicated_deduplication_window is 100, so a killed server can keep"
                    + " a block's token without its rows, and discard the retry: ALTER TABLE"
                    + " %1$s.objects MODIFY SETTING non_replicated_deduplication_window = 0")
                .formatted(server.database()));
    CheckedTable.fix(server, problems.get(0));
    check(DeliveryMode.EXACTLY_ONCE).check();
  }

  @Test
  void acceptsPartitionsByTheSortingKeyOnly() throws Exception {
    server.run(OBJECTS + "PARTITION BY toYear(created_at) " + KEY);
    server.run(VIEW);
    check(DeliveryMode.EXACTLY_ONCE).check();

    server.run("DROP TABLE $db.objects");
    server.run(OBJECTS + "PARTITION BY toYear(updated_at) " + KEY);
    assertThat(check(DeliveryMode.EXACTLY_ONCE).problems())
        .singleElement()
        .asString()
        .contains(
            "its partition key 'toYear(updated_at)' can differ between rows of equal ORDER BY")
        .endsWith("create it with no PARTITION BY");
  }

  @Test
  void checksAViewOverTheTableOfObjectsToo() throws Exception {
    server.run(OBJECTS + KEY);
    server.run(VIEW);
    server.run(
        "CREATE TABLE $db.newest (id UInt64, version UInt64) ENGINE = ReplacingMergeTree(version)"
            + " ORDER BY id");
    server.run(
        "CREATE MATERIALIZED VIEW $db.fill_newest TO $db.newest AS SELECT id, version FROM"
            + " $db.objects");
    check(DeliveryMode.EXACTLY_ONCE).check();

    server.run(
        "CREATE TABLE $db.counts (c UInt64) ENGINE = SummingMergeTree ORDER BY tuple() SETTINGS"
            + " non_replicated_deduplication_window = 100");
    server.run(
        "CREATE MATERIALIZED VIEW $db.fill_counts TO $db.counts AS SELECT count() AS c FROM"
            + " $db.objects");
    assertThat(check(DeliveryMode.EXACTLY_ONCE).problems())
        .singleElement()
        .asString()
        .contains(
            "fill_counts: the view does not select ingest_block, so EXACTLY_ONCE would count");
  }

  private CheckedTable check(DeliveryMode mode) {
    return new CheckedTable(server, server.target("base", SCHEMA, ""), mode);
  }
}
