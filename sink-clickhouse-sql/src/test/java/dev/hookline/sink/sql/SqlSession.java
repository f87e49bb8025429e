package dev.hookline.sink.sql;

import com.clickhouse.client.api.Client;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.apache.flink.api.common.typeinfo.Types;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.table.api.EnvironmentSettings;
import org.apache.flink.table.api.Schema;
import org.apache.flink.table.api.TableEnvironment;
import org.apache.flink.table.api.bridge.java.StreamTableEnvironment;
import org.apache.flink.types.Row;
import org.apache.flink.util.FileUtils;

/** A session of Flink SQL, and a ClickHouse client with a database of its own. */
final class SqlSession implements AutoCloseable {
  static final String WINDOW = " SETTINGS non_replicated_deduplication_window = 100";

  private final EmbeddedClickHouse server;
  private final Client client;
  private final StreamExecutionEnvironment streams;
  private final StreamTableEnvironment flink;
  private final File checkpoints =
      new File(System.getProperty("java.io.tmpdir"), "checkpoints-" + UUID.randomUUID());

  SqlSession(EmbeddedClickHouse server, String runtimeMode) {
    this.server = server;
    client =
        new Client.Builder()
            .addEndpoint(server.httpUrl())
            .setUsername(server.user())
            .setPassword(server.password())
            .compressServerResponse(false)
            .build();
    Configuration settings =
        Configuration.fromMap(
            Map.of(
                "execution.runtime-mode",
                runtimeMode,
                "execution.checkpointing.dir",
                checkpoints.toURI().toString(),
                "parallelism.default",
                "2",
                "restart-strategy.type",
                "none",
                "table.local-time-zone",
                "UTC"));
    streams = StreamExecutionEnvironment.getExecutionEnvironment(settings);
    flink =
        StreamTableEnvironment.create(
            streams, EnvironmentSettings.newInstance().withConfiguration(settings).build());
    clickHouse("CREATE DATABASE shop");
  }

  /** Runs a statement, and returns the first column of its rows. */
  List<String> clickHouse(String statement) {
    return client.queryAll(statement).stream().map(row -> row.getString(1)).toList();
  }

  TableEnvironment flink() {
    return flink;
  }

  /** Declares Flink's table {@code t} for {@code shop.t}. */
  void declare(String columns) {
    flink.executeSql(declaration(columns));
  }

  /** Declares the view {@code changes (id, n)}, which is a changelog with the key {@code id}. */
  void declareChanges(Row... changes) {
    flink.dropTemporaryView("changes");
    flink.createTemporaryView(
        "changes",
        flink.fromChangelogStream(
            streams
                .fromData(
                    List.of(changes),
                    Types.ROW_NAMED(new String[] {"id", "n"}, Types.INT, Types.INT))
                .setParallelism(1),
            Schema.newBuilder()
                .column("id", "INT NOT NULL")
                .column("n", "INT")
                .primaryKey("id")
                .build()));
  }

  String declaration(String columns) {
    return "CREATE TABLE t (%s) WITH ('connector' = 'hookline-clickhouse', 'database-name' = 'shop', 'table-name' = 't', %s)"
        .formatted(columns, serverOptions());
  }

  String serverOptions() {
    return "'url' = '%s', 'username' = '%s', 'password' = '%s'"
        .formatted(server.httpUrl(), EmbeddedClickHouse.WRITER, server.writerPassword());
  }

  /** Runs a statement in Flink, and waits for its job. */
  void run(String statement) throws Exception {
    flink.executeSql(statement).await(5, TimeUnit.MINUTES);
  }

  @Override
  public void close() {
    try (client) {
      clickHouse("DROP DATABASE shop SYNC");
    } finally {
      FileUtils.deleteDirectoryQuietly(checkpoints);
    }
  }
}
