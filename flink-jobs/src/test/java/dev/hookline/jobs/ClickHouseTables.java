package dev.hookline.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.model.ObjectTypes;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.UserTableMigrator;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/** Queries the job's ClickHouse tables over plain HTTP. */
public final class ClickHouseTables {

  private static final HttpClient HTTP =
      HttpClient.newBuilder().connectTimeout(Duration.ofMinutes(1)).build();

  private static boolean migrated;

  private final EmbeddedClickHouse server;

  private ClickHouseTables(EmbeddedClickHouse server) {
    this.server = server;
  }

  /** Migrates the schema, once in each JVM, and truncates the job's tables. */
  public static ClickHouseTables migrateAndTruncate(EmbeddedClickHouse server) {
    if (!migrated) {
      new Migrator(
              MigrationSettings.of(
                  URI.create(server.httpUrl()),
                  EmbeddedClickHouse.WRITER,
                  server.writerPassword(),
                  server.analystPassword()))
          .migrate();
      migrated = true;
    }
    ClickHouseTables tables = new ClickHouseTables(server);
    for (String table :
        List.of(
            "normalized_events",
            "event_keys",
            "events_by_hour",
            "employee_metrics_hourly",
            "rejected_events")) {
      tables.lines("TRUNCATE TABLE hookline." + table);
    }
    ObjectTypes.all().forEach(type -> tables.lines("TRUNCATE TABLE hookline." + type.table()));
    return tables;
  }

  /** Returns the user's own tables. */
  public UserTableMigrator own() {
    return new UserTableMigrator(writer(), line -> {});
  }

  ClickHouseClient writer() {
    return new ClickHouseClient(
        URI.create(server.httpUrl()),
        EmbeddedClickHouse.WRITER,
        server.writerPassword(),
        "hookline");
  }

  /** Runs a query that returns one value. */
  public String value(String sql) {
    return String.join("\n", lines(sql));
  }

  /** Runs a query and returns its rows, with tab-separated columns. */
  public List<String> lines(String sql) {
    String credentials = EmbeddedClickHouse.WRITER + ":" + server.writerPassword();
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(server.httpUrl() + "/?database=hookline"))
            .header(
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8)))
            .timeout(Duration.ofMinutes(2))
            .POST(HttpRequest.BodyPublishers.ofString(sql))
            .build();
    try {
      HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
      if (response.statusCode() != 200) {
        throw new IllegalStateException(sql + " → " + response.body());
      }
      return response.body().lines().toList();
    } catch (IOException e) {
      throw new IllegalStateException(sql, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }
}
