package dev.hookline.schema;

import com.clickhouse.client.api.Client;
import com.clickhouse.client.api.query.GenericRecord;
import com.clickhouse.client.api.query.QuerySettings;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A test's database on a shared server. */
public final class ScratchDatabase implements AutoCloseable {

  private static final AtomicInteger NUMBER = new AtomicInteger();

  private final MigrationSettings settings;
  private final Client client;

  /** Picks a unique name. Does not create the database. */
  public ScratchDatabase(ClickHouseServer server) {
    this(server, "t" + ProcessHandle.current().pid() + "_" + NUMBER.incrementAndGet());
  }

  private ScratchDatabase(ClickHouseServer server, String name) {
    this.settings =
        new MigrationSettings(
            URI.create(server.httpUrl()),
            server.user(),
            server.password(),
            name,
            "job-password",
            "writer-password",
            "auditor-password",
            "analyst-password",
            MigrationSettings.DEFAULT_STATEMENT_TIMEOUT,
            "");
    this.client =
        new Client.Builder()
            .addEndpoint(server.httpUrl())
            .setUsername(settings.user())
            .setPassword(settings.password())
            .setDefaultDatabase("default")
            .setSocketTimeout(60_000)
            .build();
  }

  /**
   * Returns the shared {@link MigratedDatabase}, which {@link #close} keeps, if the server is the
   * embedded engine.
   */
  public static ScratchDatabase migrated(ClickHouseServer server) {
    if (server instanceof EmbeddedClickHouse embedded) {
      return new ScratchDatabase(server, MigratedDatabase.empty(embedded).name());
    }
    ScratchDatabase database = new ScratchDatabase(server);
    new Migrator(database.settings).migrate();
    return database;
  }

  /** Returns the settings with which a test migrates it. */
  public MigrationSettings settings() {
    return settings;
  }

  MigrationReport migrate(List<Migration> files) {
    return migrate(files, List.of());
  }

  MigrationReport migrate(List<Migration> files, List<View> views) {
    return migrator(settings, files, views).migrate();
  }

  static Migrator migrator(MigrationSettings settings, List<Migration> files, List<View> views) {
    return new Migrator(settings, List.of(new Schema(Schema.PIPELINE, files, views)));
  }

  /** Runs a statement; {@code DB} in it stands for the database. */
  public void run(String sql) {
    client.queryAll(named(sql));
  }

  /** Returns each row as its columns joined by spaces. */
  public List<String> rows(String sql) {
    return records(sql).stream().map(ScratchDatabase::joined).toList();
  }

  /** Runs a query with this database as the default. */
  public List<String> rows(Sql sql) {
    QuerySettings inDatabase = new QuerySettings().setDatabase(settings.database());
    Map<String, Object> parameters = new HashMap<>();
    sql.parameters().forEach((name, value) -> parameters.put(name, new Escaped(value)));
    return client.queryAll(sql.text(), parameters, inDatabase).stream()
        .map(ScratchDatabase::joined)
        .toList();
  }

  /** A parameter that is already escaped. The client would escape a String again. */
  private record Escaped(String text) {
    @Override
    public String toString() {
      return text;
    }
  }

  List<GenericRecord> records(String sql) {
    return client.queryAll(named(sql));
  }

  private static String joined(GenericRecord row) {
    return String.join(
        " ",
        row.getSchema().getColumns().stream()
            .map(column -> String.valueOf(row.getString(column.getColumnName())))
            .toList());
  }

  /** Replaces {@code DB} with the database's name. */
  String named(String sql) {
    return sql.replace("DB.", settings.database() + ".")
        .replace("'DB'", "'" + settings.database() + "'");
  }

  @Override
  public void close() {
    if (!settings.database().equals(MigratedDatabase.NAME)) {
      run("DROP DATABASE IF EXISTS " + settings.database());
    }
    client.close();
  }
}
