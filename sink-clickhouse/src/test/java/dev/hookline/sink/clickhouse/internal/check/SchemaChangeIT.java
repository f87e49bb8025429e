package dev.hookline.sink.clickhouse.internal.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TargetValidationException;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.TestBlocks;
import dev.hookline.sink.clickhouse.internal.client.FailureKind;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Failed;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome.Written;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes of the table after a block was sealed. */
class SchemaChangeIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final TableSchema SCHEMA =
      TableSchema.of(Column.of("id", "String"), Column.of("size", "UInt32"));

  private TestServer server;
  private CheckedTable table;
  private ServerConnection connection;

  @BeforeEach
  void table() throws Exception {
    server = new TestServer(STACK.clickHouse());
    server.run(
        "CREATE TABLE $db.t (id String, size UInt32, ingest_block UUID) ENGINE = ReplacingMergeTree"
            + " ORDER BY id SETTINGS non_replicated_deduplication_window = 100");
    table = new CheckedTable(server, server.target("t", SCHEMA, ""), DeliveryMode.EXACTLY_ONCE);
    connection = server.connection(table.target());
    assertThat(insert(block("before"))).isEqualTo(new Written());
  }

  @AfterEach
  void close() {
    connection.close();
    server.close();
  }

  @Test
  void acceptsANewColumnWithADefault() throws Exception {
    SealedBlock sealedBefore = block("sealed before");

    server.run("ALTER TABLE $db.t ADD COLUMN kind String DEFAULT 'plain' FIRST");

    assertThat(insert(sealedBefore)).isEqualTo(new Written());
    assertThat(insert(block("sealed after"))).isEqualTo(new Written());
    assertThat(server.number("SELECT countIf(kind = 'plain' AND size = 7) FROM $db.t"))
        .isEqualTo(3);
    table.check();
  }

  @Test
  void reportsADroppedColumnAndWritesTheBlockOnceItIsBack() throws Exception {
    SealedBlock sealedBefore = block("sealed before");
    server.run("ALTER TABLE $db.t DROP COLUMN size");

    List<String> problems = problems(insert(sealedBefore));

    assertThat(problems)
        .containsExactly(
            "column 'size' is missing: ALTER TABLE %s.t ADD COLUMN `size` UInt32"
                .formatted(server.database()));
    assertThat(ids()).as("written before").isEqualTo("['before']");
    CheckedTable.fix(server, problems.get(0));
    assertThat(insert(sealedBefore)).isEqualTo(new Written());
    assertThat(ids()).isEqualTo("['before','sealed before']");
    assertThat(server.number("SELECT size FROM $db.t WHERE id = 'sealed before'")).isEqualTo(7);
  }

  @Test
  void reportsBothTypesOfAChangedColumnAndWritesTheBlockOnceItIsRestored() throws Exception {
    SealedBlock sealedBefore = block("sealed before");
    server.run("ALTER TABLE $db.t MODIFY COLUMN size String");

    List<String> problems = problems(insert(sealedBefore));

    assertThat(problems)
        .singleElement()
        .asString()
        .startsWith("column 'size' is String and the sink writes UInt32");
    CheckedTable.fix(server, problems.get(0));
    assertThat(insert(sealedBefore)).isEqualTo(new Written());
    assertThat(ids()).isEqualTo("['before','sealed before']");
  }

  @Test
  void reportsADroppedTable() throws Exception {
    server.run("DROP TABLE $db.t SYNC");

    assertThat(problems(insert(block("x"))))
        .singleElement()
        .asString()
        .contains("it does not exist", server.database() + ".t");
  }

  /** The table has the block already when its view throws. */
  @Test
  void reportsAThrowingViewAndFillsItOnceItIsFixed() throws Exception {
    server.run(
        "CREATE TABLE $db.sizes (size UInt8, ingest_block UUID) ENGINE ="
            + " ReplacingMergeTree ORDER BY"
            + " ingest_block SETTINGS non_replicated_deduplication_window = 100");
    server.run(
        "CREATE MATERIALIZED VIEW $db.v TO $db.sizes AS SELECT throwIf(size = 7) + size AS size,"
            + " ingest_block FROM $db.t");
    SealedBlock block = block("thrown");

    InsertOutcome outcome = insert(block);

    assertThat(outcome).isInstanceOf(Failed.class);
    assertThat(((Failed) outcome).kind()).isEqualTo(FailureKind.DATA_REJECTED);
    assertThat(((Failed) outcome).cause()).hasMessageContaining(server.database() + ".v");
    server.run("ALTER TABLE $db.v MODIFY QUERY SELECT size, ingest_block FROM $db.t");
    assertThat(insert(block)).isEqualTo(new Written());
    assertThat(ids()).isEqualTo("['before','thrown']");
    assertThat(server.number("SELECT count() FROM $db.sizes")).isEqualTo(1);
  }

  /** Makes one attempt and runs the check after a rejection, like {@link CheckedConnection}. */
  private InsertOutcome insert(SealedBlock block) throws InterruptedException {
    InsertOutcome outcome = TestBlocks.insert(connection, block);
    return outcome instanceof Failed failed ? table.check(connection).explain(failed) : outcome;
  }

  private static List<String> problems(InsertOutcome outcome) {
    assertThat(outcome).isInstanceOf(Failed.class);
    Failed failed = (Failed) outcome;
    assertThat(failed.kind().isRetried()).isFalse();
    assertThat(failed.cause()).isInstanceOf(TargetValidationException.class);
    assertThat(failed.cause().getCause()).as("the server's exception").isNotNull();
    return ((TargetValidationException) failed.cause()).problems();
  }

  private String ids() {
    return server.text("SELECT toString(arraySort(groupArray(id))) FROM $db.t");
  }

  private static SealedBlock block(String id) {
    return TestBlocks.of(
        SCHEMA, List.of(id), (value, row) -> row.string("id", value).integer("size", 7));
  }
}
