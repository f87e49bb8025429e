package dev.hookline.bench;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.net.URI;

/** Creates and queries a database with the product's schema. */
public final class BenchDatabase {

  private BenchDatabase() {}

  /** Migrates a database, and returns a client that may write to it. */
  public static ClickHouseClient create(EmbeddedClickHouse server, String name) {
    URI url = URI.create(server.httpUrl());
    MigrationSettings settings =
        MigrationSettings.of(url, server.user(), server.password(), server.analystPassword());
    new Migrator(settings.withDatabase(name)).migrate();
    return new ClickHouseClient(url, server.user(), server.password(), name);
  }

  /** Runs a query whose result is one integer. */
  public static long queryLong(ClickHouseClient database, String select) {
    return Long.parseLong(database.text(select, "TSV").strip());
  }
}
