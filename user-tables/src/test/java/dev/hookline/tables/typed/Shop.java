package dev.hookline.tables.typed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.UserTableMigrator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** The source {@code custom-shop}, with its typed table {@code orders}. */
public record Shop(ClickHouseClient writer, Path folder) {
  public static final String FILE =
      """
      source: custom-shop
      columns:
        cents: {path: cents, type: Int64}
        email: {path: email, type: String}
        street: {path: street, type: String}
        currency: {path: currency, type: String, keep: true}
      """;

  /** Creates the table in an empty database. */
  public static Shop create(ClickHouseClient writer, Path folder) throws IOException {
    Shop shop = new Shop(writer, folder);
    shop.drop();
    assertThat(shop.apply(FILE)).startsWith("created");
    return shop;
  }

  /** Drops the table, so that the next test need not migrate the database again. */
  public void drop() {
    run("DROP TABLE IF EXISTS typed_orders SYNC");
    run("DROP DATABASE IF EXISTS " + writer.database() + "_own SYNC");
  }

  /** Writes the table's file, and returns what {@code migrate} prints. */
  public String apply(String yaml) throws IOException {
    Files.writeString(folder.resolve("orders.yaml"), yaml);
    return apply();
  }

  String apply() {
    StringJoiner lines = new StringJoiner("\n");
    new UserTableMigrator(writer, lines::add).apply(folder, "");
    return lines.toString();
  }

  /**
   * Stores an event of a source, with its time and its time of receipt in seconds of March 2024.
   */
  public void store(
      String source, String type, String id, int second, int received, String payload) {
    String insert =
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, event_time, received_at, version, payload, ingest_block)
        SELECT 'acme', {source:String}, {type:String}, {id:String}, toDateTime('2024-03-02') + {second:Int32} AS time, time,
            toDateTime('2024-03-02') + {received:Int32}, toUInt64(1000000 - {received:Int32}), {payload:String}, generateUUIDv7()""";
    writer.execute(
        Sql.of(insert)
            .bindAll(
                Map.of(
                    "source",
                    source,
                    "type",
                    type,
                    "id",
                    id,
                    "second",
                    second,
                    "received",
                    received,
                    "payload",
                    payload)));
  }

  /** Stores an event of March 2024, as the job does. */
  public void store(String id, String payload) {
    String insert =
        """
        INSERT INTO normalized_events (org, source, event_type, event_id, payload_time, received_at, version, payload, ingest_block)
        SELECT 'acme', 'custom-shop', 'paid', {id:String}, toDateTime('2024-03-02') AS time, time, 9223370327517175808,
            nullIf({payload:String}, ''), generateUUIDv7()""";
    writer.execute(Sql.of(insert).bind("id", id).bind("payload", payload));
  }

  public void expirePayloads() {
    run(
        "ALTER TABLE normalized_events UPDATE payload = NULL, payload_expired = 1 WHERE true SETTINGS mutations_sync = 2");
  }

  public void fill() {
    assertThat(TypedTables.fill(writer, List.of("202403"), Sql.of("true"))).isEmpty();
  }

  /** Lets a filler do all the work that it has queued or finds now. */
  public void fill(TypedTableFiller filler) {
    filler.fill(EventPosition.read(writer), Duration.ofMinutes(5));
  }

  /** Returns a filler as the worker makes it at its start. */
  public TypedTableFiller newFiller() {
    return new TypedTableFiller(
        writer, TypedTables.list(writer).get(0), EventPosition.read(writer));
  }

  /** Returns the view's rows by event id, with spaces between the columns. */
  public List<String> read(String columns) {
    return run(
        "SELECT %s FROM %s_own.orders ORDER BY event_id".formatted(columns, writer.database()));
  }

  /** Returns the current state by the column {@code id}, with spaces between the columns. */
  public List<String> current(String columns) {
    return run(
        "SELECT %s FROM %s_own.orders_current ORDER BY id".formatted(columns, writer.database()));
  }

  public List<String> run(String sql) {
    return writer.text(sql, "TSVRaw").replace("\\N", "NULL").replace('\t', ' ').lines().toList();
  }
}
