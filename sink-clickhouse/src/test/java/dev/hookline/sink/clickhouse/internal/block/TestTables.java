package dev.hookline.sink.clickhouse.internal.block;

import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import java.util.List;
import java.util.stream.IntStream;

/** Creates tables without a partition key, and inserts blocks into them without retries. */
final class TestTables {
  /** The deduplication window of each table. */
  static final String WINDOW = "non_replicated_deduplication_window = 10000";

  private final TestServer server;
  private final boolean sendDeduplicateInsert;

  TestTables(TestServer server) {
    this.server = server;
    this.sendDeduplicateInsert =
        server.number("SELECT count() FROM system.settings WHERE name = 'deduplicate_insert'") > 0;
  }

  /** Creates a table that keeps duplicates. */
  TargetTable create(String name, TableSchema schema) {
    return create(name, schema, "MergeTree ORDER BY tuple()");
  }

  /**
   * Creates a table with the schema's columns and {@code ingest_block}.
   *
   * @param engine with its ORDER BY
   */
  TargetTable create(String name, TableSchema schema, String engine) {
    StringBuilder ddl = new StringBuilder("CREATE TABLE $db." + name + " (");
    schema.columns().forEach(c -> ddl.append(c.name() + " " + c.type() + ", "));
    ddl.append("ingest_block UUID) ENGINE = ").append(engine);
    ddl.append(" SETTINGS ").append(WINDOW);
    server.run(ddl.toString());
    return server.target(name, schema, "");
  }

  /** Tries once to insert a block, over a new connection. */
  InsertOutcome insert(TargetTable target, SealedBlock block) throws InterruptedException {
    try (ServerConnection connection = server.connection(target)) {
      connection.sendDeduplicateInsert(sendDeduplicateInsert);
      return TestBlocks.insert(connection, block);
    }
  }

  static List<Integer> numbers(int count) {
    return IntStream.range(0, count).boxed().toList();
  }
}
