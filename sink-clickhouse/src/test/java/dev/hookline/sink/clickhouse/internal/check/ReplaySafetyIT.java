package dev.hookline.sink.clickhouse.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.TestBlocks;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The check of a table and of the materialized views behind it, on the real engine. */
class ReplaySafetyIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final TableSchema SCHEMA =
      TableSchema.of(Column.of("id", "String"), Column.of("at", "DateTime('UTC')"));
  private static final String WINDOW = " SETTINGS non_replicated_deduplication_window = 100";
  private static final String BASE =
      "CREATE TABLE $db.base (id String, at DateTime('UTC'), ingest_block UUID) ENGINE = ";
  private static final String SAFE_BASE =
      BASE + "ReplacingMergeTree PARTITION BY toYYYYMM(at) ORDER BY id" + WINDOW;
  private static final String SAFE_TARGET =
      "CREATE TABLE $db.hours (at DateTime('UTC'), n UInt64, ingest_block UUID) ENGINE ="
          + " ReplacingMergeTree PARTITION BY toYYYYMM(at) ORDER BY (at, ingest_block)"
          + WINDOW;
  private static final String SAFE_VIEW =
      "CREATE MATERIALIZED VIEW $db.%s TO $db.hours AS SELECT toStartOfHour(at) AS at,"
          + " count() AS n,"
          + " ingest_block FROM $db.base GROUP BY at, ingest_block";

  private TestServer server;

  @BeforeEach
  void createDatabase() {
    server = new TestServer(STACK.clickHouse());
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void acceptsATargetKeyedByTheBlockWhichStaysExactWithoutTheWindow() throws Exception {
    server.run(SAFE_BASE.replace("window = 100", "window = 1"));
    server.run("SYSTEM STOP MERGES $db.base");
    server.run(SAFE_TARGET.replace("window = 100", "window = 1"));
    server.run(SAFE_VIEW.formatted("to_hours"));
    exactlyOnce().check();

    SealedBlock first = block("a", "b");
    insert(first);
    insert(block("c"));
    insert(first);

    assertThat(server.number("SELECT count() FROM $db.base"))
        .as("rows without FINAL: the window has forgotten the first block")
        .isEqualTo(5);
    assertThat(server.number("SELECT count() FROM $db.base FINAL")).isEqualTo(3);
    assertThat(server.number("SELECT sum(n) FROM $db.hours FINAL")).isEqualTo(3);
  }

  @Test
  void rejectsATableThatSumsRowsInExactlyOnceMode() throws Exception {
    server.run(BASE + "SummingMergeTree PARTITION BY toYYYYMM(at) ORDER BY (id, at)" + WINDOW);
    atLeastOnce().check();

    assertThat(exactlyOnce().problems())
        .singleElement()
        .asString()
        .startsWith("its engine is SummingMergeTree with ORDER BY (id, at)")
        .contains("needs a plain MergeTree", "or use AT_LEAST_ONCE");
  }

  @Test
  void rejectsATableWithoutASortingKeyInExactlyOnceMode() {
    server.run(BASE + "ReplacingMergeTree PARTITION BY toYYYYMM(at) ORDER BY tuple()" + WINDOW);

    assertThat(exactlyOnce().problems())
        .singleElement()
        .asString()
        .contains("ORDER BY ()", "whose ORDER BY identifies a row");
  }

  @Test
  void rejectsViewsOfAPlainTableThatOnlyASecondInsertCouldComplete() throws Exception {
    server.run(SAFE_BASE.replace("ReplacingMergeTree", "MergeTree"));
    server.run(SAFE_TARGET);
    server.run(SAFE_VIEW.formatted("to_hours"));
    exactlyOnce().check();

    server.run(SAFE_VIEW.formatted("also_to_hours"));
    assertThat(exactlyOnce().problems())
        .hasSize(2)
        .allMatch(problem -> problem.contains("shares its target"));
  }

  /** Such a view counts a block twice that is inserted twice. */
  @Test
  void rejectsANaiveViewAndExplainsHowToWriteIt() throws Exception {
    server.run(SAFE_BASE);
    server.run(
        "CREATE TABLE $db.hours (at DateTime('UTC'), n UInt64) ENGINE = SummingMergeTree"
            + " ORDER BY at"
            + WINDOW);
    server.run(
        "CREATE MATERIALIZED VIEW $db.to_hours TO $db.hours AS SELECT toStartOfHour(at) AS at,"
            + " count() AS n FROM $db.base GROUP BY at");
    atLeastOnce().check();

    assertThat(exactlyOnce().problems())
        .containsExactly(
            ("target %1$s.hours of view %1$s.to_hours: the view does not select ingest_block, so"
                    + " EXACTLY_ONCE would count a block twice that is inserted again after a"
                    + " restore. Create %1$s.hours as a ReplacingMergeTree ORDER BY (…,"
                    + " ingest_block), and ALTER TABLE %1$s.to_hours MODIFY QUERY SELECT …,"
                    + " ingest_block FROM … GROUP BY …, ingest_block")
                .formatted(server.database()));

    server.run("DROP TABLE $db.hours");
    server.run(SAFE_TARGET);
    assertThat(exactlyOnce().problems()).hasSize(1);
    server.run(
        "ALTER TABLE $db.to_hours MODIFY QUERY SELECT toStartOfHour(at) AS at, count() AS n,"
            + " ingest_block FROM $db.base GROUP BY at, ingest_block");
    exactlyOnce().check();
  }

  @Test
  void rejectsATargetThatIsNotKeyedByTheBlockOrKeepsDuplicates() {
    server.run(SAFE_BASE);
    server.run(SAFE_TARGET.replace("ORDER BY (at, ingest_block)", "ORDER BY at"));
    server.run(SAFE_VIEW.formatted("to_hours"));
    assertThat(exactlyOnce().problems())
        .singleElement()
        .asString()
        .contains("its ORDER BY (at) lacks ingest_block");

    server.run("DROP TABLE $db.hours");
    server.run(SAFE_TARGET.replace("ReplacingMergeTree", "MergeTree"));
    assertThat(exactlyOnce().problems())
        .singleElement()
        .asString()
        .contains("its engine is MergeTree, so EXACTLY_ONCE");
  }

  @Test
  void checksTheTargetOfEveryViewInAChain() throws Exception {
    server.run(SAFE_BASE);
    server.run(SAFE_TARGET);
    server.run(SAFE_VIEW.formatted("to_hours"));
    server.run(
        "CREATE TABLE $db.`odd na``me` (n UInt64, ingest_block UUID) ENGINE = ReplacingMergeTree"
            + " ORDER BY ingest_block");
    server.run(
        "CREATE MATERIALIZED VIEW $db.`to odd` TO $db.`odd na``me` AS SELECT sum(n) AS n,"
            + " ingest_block FROM $db.hours GROUP BY ingest_block");

    List<String> problems = exactlyOnce().problems();

    assertThat(problems)
        .containsExactly(
            ("target %1$s.`odd na\\`me` of view %1$s.`to odd`:"
                    + " non_replicated_deduplication_window is"
                    + " 0, so the server does not drop a block that is sent twice: ALTER TABLE"
                    + " %1$s.`odd na\\`me` MODIFY SETTING non_replicated_deduplication_window ="
                    + " 10000")
                .formatted(server.database()));
    CheckedTable.fix(server, problems.get(0));
    exactlyOnce().check();
  }

  @Test
  void rejectsAnInnerTargetTableWithoutAWindowInEitherMode() throws Exception {
    server.run(SAFE_BASE);
    server.run(
        "CREATE MATERIALIZED VIEW $db.hours ENGINE = SummingMergeTree ORDER BY at AS SELECT"
            + " toStartOfHour(at) AS at, count() AS n FROM $db.base GROUP BY at");

    List<String> problems = atLeastOnce().problems();

    assertThat(problems)
        .singleElement()
        .asString()
        .contains("`.inner_id.", "non_replicated_deduplication_window is 0");
    CheckedTable.fix(server, problems.get(0));
    atLeastOnce().check();
  }

  @Test
  void rejectsATargetWithAnotherPartitionKey() {
    server.run(SAFE_BASE);
    server.run(SAFE_TARGET.replace("toYYYYMM(at)", "toYYYYMMDD(at)"));
    server.run(SAFE_VIEW.formatted("to_hours"));

    assertThat(atLeastOnce().problems())
        .singleElement()
        .asString()
        .contains("its partition key is 'toYYYYMMDD(at)'")
        .contains("create it with PARTITION BY toYYYYMM(at) or none");
  }

  @Test
  void rejectsATargetWithoutAWindowButFollowsANullTable() {
    server.run(SAFE_BASE);
    server.run("CREATE TABLE $db.memory (id String, ingest_block UUID) ENGINE = Memory");
    server.run(
        "CREATE TABLE $db.nothing (id String, at DateTime('UTC'), ingest_block UUID)"
            + " ENGINE = Null");
    server.run("CREATE MATERIALIZED VIEW $db.a TO $db.nothing AS SELECT * FROM $db.base");
    server.run(
        "CREATE MATERIALIZED VIEW $db.b TO $db.memory AS SELECT id, ingest_block FROM $db.nothing");

    assertThat(atLeastOnce().problems())
        .singleElement()
        .asString()
        .contains("b: its engine is Memory, which has no deduplication window");
  }

  @Test
  void findsEveryViewOnceEvenInACycle() throws Exception {
    server.run(SAFE_BASE);
    server.run(SAFE_TARGET);
    server.run(SAFE_VIEW.formatted("one"));
    server.run(SAFE_VIEW.formatted("two"));
    server.run(
        "CREATE MATERIALIZED VIEW $db.three TO $db.hours AS SELECT * FROM $db.hours WHERE n = 0");

    try (ServerConnection connection = server.connection(exactlyOnce().target())) {
      SystemTableReader systemTables = new SystemTableReader(connection, exactlyOnce().target());
      TableInfo base = systemTables.table(new TableName(server.database(), "base"));
      assertThat(systemTables.dependentViews(base, view -> true))
          .extracting(view -> view.name().table())
          .containsExactly("one", "two", "three");
    }
    exactlyOnce().check();
  }

  private CheckedTable exactlyOnce() {
    return checked(DeliveryMode.EXACTLY_ONCE);
  }

  private CheckedTable atLeastOnce() {
    return checked(DeliveryMode.AT_LEAST_ONCE);
  }

  private CheckedTable checked(DeliveryMode mode) {
    return new CheckedTable(server, server.target("base", SCHEMA, "toYYYYMM(at)"), mode);
  }

  private static SealedBlock block(String... ids) {
    return TestBlocks.of(
        SCHEMA, List.of(ids), (id, row) -> row.string("id", id).timestampMillis("at", 0));
  }

  private void insert(SealedBlock block) throws InterruptedException {
    try (ServerConnection connection = server.connection(exactlyOnce().target())) {
      assertThat(TestBlocks.insert(connection, block)).isEqualTo(new Written());
    }
  }
}
