package dev.hookline.sink.clickhouse;

import com.clickhouse.client.api.Client;
import com.clickhouse.client.api.query.GenericRecord;
import com.clickhouse.client.api.query.QuerySettings;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.ConnectionSettings;
import dev.hookline.sink.clickhouse.internal.settings.HiddenPassword;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** A ClickHouse client for tests, with its own database. */
public final class TestServer implements AutoCloseable {
  private static final AtomicInteger DATABASES = new AtomicInteger();

  private final ClickHouseServer clickHouse;
  private final String database;
  private final Client client;

  /** Creates the database. */
  public TestServer(ClickHouseServer clickHouse) {
    this(clickHouse, "sink_test_" + DATABASES.incrementAndGet());
  }

  /** Creates a database with a given name, as on another shard. */
  public TestServer(ClickHouseServer clickHouse, String database) {
    this.database = database;
    this.clickHouse = clickHouse;
    this.client =
        new Client.Builder()
            .addEndpoint(clickHouse.httpUrl())
            .setUsername(clickHouse.user())
            .setPassword(clickHouse.password())
            .compressServerResponse(false)
            .build();
    run("CREATE DATABASE " + database);
  }

  /** The name of the test's database. */
  public String database() {
    return database;
  }

  /** The server that this client connects to. */
  public ClickHouseServer clickHouse() {
    return clickHouse;
  }

  /** Runs a statement; {@code $db} stands for the database. */
  public void run(String statement) {
    try {
      client
          .query(statement.replace("$db", database), new QuerySettings())
          .get(5, TimeUnit.MINUTES)
          .close();
    } catch (Exception e) {
      throw new IllegalStateException("failed: " + statement, e);
    }
  }

  /** The rows of a SELECT; {@code $db} stands for the database. */
  public List<GenericRecord> rows(String select) {
    return client.queryAll(select.replace("$db", database));
  }

  /** Runs a SELECT that returns one number. */
  public long number(String select) {
    return Long.parseLong(text("SELECT toString((" + select + "))"));
  }

  /** Runs a SELECT that returns one string. */
  public String text(String select) {
    return rows(select).get(0).getString(1);
  }

  /** Describes a target table in the test's database. */
  public TargetTable target(String table, TableSchema schema, String partitionExpression) {
    return new TargetTable(database, table, schema, partitionExpression, null);
  }

  /** Creates a connection for inserts into {@code target}. */
  public ServerConnection connection(TargetTable target) {
    return connection(target, clickHouse.httpUrl());
  }

  /** Creates a connection through a proxy. */
  public ServerConnection connection(TargetTable target, String url) {
    return new ServerConnection(
        new ConnectionSettings(
            List.of(URI.create(url)),
            clickHouse.user(),
            new HiddenPassword(clickHouse.password()),
            Duration.ofMinutes(2),
            Map.of(),
            ""),
        target);
  }

  /** Drops the database, because its tables would keep the shared server busy. */
  @Override
  public void close() {
    try (client) {
      run("DROP DATABASE $db SYNC");
    }
  }
}
