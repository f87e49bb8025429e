package dev.hookline.schema;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.net.URI;
import java.util.HashMap;
import java.util.Map;

/**
 * A database with the schemas on the class path, which the test classes of a JVM use one after
 * another. It is migrated once, and again only after a test has changed its tables or views.
 */
public record MigratedDatabase(EmbeddedClickHouse server, String name) {

  /** The name of the database that {@link #empty(EmbeddedClickHouse)} returns. */
  public static final String NAME = "migrated";

  private static final String DEFINITIONS =
      """
      SELECT create_table_query FROM system.tables WHERE database = currentDatabase() ORDER BY name
      """;
  private static final String TABLES_WITH_ROWS =
      """
      SELECT DISTINCT table FROM system.parts
      WHERE database = currentDatabase() AND active AND NOT startsWith(table, 'schema_migrations')
      """;

  /** The definitions of each database's tables and views, as the migration left them. */
  private static final Map<MigratedDatabase, String> MIGRATED = new HashMap<>();

  /** Returns the shared database, without the rows of earlier tests. Do not drop it. */
  public static MigratedDatabase empty(EmbeddedClickHouse server) {
    return empty(server, NAME);
  }

  /** Like {@link #empty(EmbeddedClickHouse)}, for a test that needs this name or two databases. */
  public static synchronized MigratedDatabase empty(EmbeddedClickHouse server, String name) {
    MigratedDatabase database = new MigratedDatabase(server, name);
    ClickHouseClient writer = database.writer();
    ClickHouseClient system =
        new ClickHouseClient(database.url(), server.user(), server.password(), "system");
    system.execute(Sql.of("CREATE DATABASE IF NOT EXISTS " + name));
    if (writer.text(DEFINITIONS, "TSV").equals(MIGRATED.get(database))) {
      for (String table : writer.text(TABLES_WITH_ROWS, "TSV").lines().toList()) {
        writer.execute(Sql.of("TRUNCATE TABLE " + table));
      }
    } else {
      system.execute(Sql.of("DROP DATABASE " + name + " SYNC"));
      new Migrator(database.settings()).migrate();
      MIGRATED.put(database, writer.text(DEFINITIONS, "TSV"));
    }
    return database;
  }

  /** Returns the address of the server's HTTP interface. */
  public URI url() {
    return URI.create(server.httpUrl());
  }

  /** Returns the settings that this database was migrated with. */
  public MigrationSettings settings() {
    return MigrationSettings.of(url(), server.user(), server.password(), server.analystPassword())
        .withDatabase(name);
  }

  /** Returns a client of the writer, who has all privileges on a server for tests. */
  public ClickHouseClient writer() {
    return new ClickHouseClient(url(), EmbeddedClickHouse.WRITER, server.writerPassword(), name);
  }

  /** Returns the writer of the shared database, behind a proxy. */
  public static ClickHouseClient writerAt(URI proxy, EmbeddedClickHouse server) {
    return new ClickHouseClient(proxy, EmbeddedClickHouse.WRITER, server.writerPassword(), NAME);
  }

  /** Returns a client of the analyst, who only reads. */
  public ClickHouseClient analyst() {
    return new ClickHouseClient(url(), EmbeddedClickHouse.ANALYST, server.analystPassword(), name);
  }
}
