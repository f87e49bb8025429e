package dev.hookline.importer;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.factstore.FactStore;
import dev.hookline.provider.EventLoader;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Real tables, filled by the job's normalizer. Nothing drops duplicates on the way. */
public final class EventTables implements AutoCloseable {

  public final ClickHouseClient writer;

  final ClickHouseClient analyst;

  private final @Nullable RunningStack stack;

  private final EventLoader rows = new EventLoader();

  /** The rows of objects that are not inserted yet, by the first line of their INSERT. */
  private final Map<String, StringBuilder> pendingObjects = new HashMap<>();

  public EventTables(EmbeddedClickHouse server, String database) {
    MigratedDatabase migrated = MigratedDatabase.empty(server, database);
    this.writer = migrated.writer();
    this.analyst = migrated.analyst();
    this.stack = null;
  }

  /** The tables of a stack, filled through its gateway, Kafka and the job. */
  EventTables(RunningStack stack) throws IOException {
    this.stack = stack;

    this.writer = stack.clickHouse("writer");
    this.analyst = stack.clickHouse("analyst");
  }

  public static OutgoingDelivery delivery(String org, Webhook webhook) {
    return new OutgoingDelivery(
        webhook.source(),
        org,
        webhook.eventType(),
        webhook.deliveryId(),
        "7",
        "application/json",
        webhook.body());
  }

  /** Adds an event, which is a row after {@link #flush}. */
  public void add(OutgoingDelivery delivery, Instant receivedAt) {
    if (stack != null) {
      stack.send(delivery);
      return;
    }
    NormalizedEvent event =
        EventLoader.normalize(
            delivery.identity(), delivery.eventType(), delivery.body(), receivedAt);
    // The view of the hours counts late events itself.
    if (rows.add(event, Map.of("late", 1, "delivery_id", delivery.deliveryId())).length()
        > 30_000_000) {
      flush();
    }
  }

  public void flush() {
    flushEvents();
    pendingObjects.forEach((insert, objects) -> writer.execute(Sql.of(insert + "\n" + objects)));
    pendingObjects.clear();
  }

  /** Inserts only the events, which is all that an import reads. Each insert is costly. */
  private void flushEvents() {
    if (stack != null) {
      stack.awaitRows(writer);
      return;
    }
    rows.flush(
        sql -> {
          if (sql.startsWith("INSERT INTO normalized_events ")) {
            writer.execute(Sql.of(sql));
          } else {
            String[] parts = sql.split("\n", 2);
            pendingObjects
                .computeIfAbsent(parts[0], insert -> new StringBuilder())
                .append(parts[1]);
          }
        });
  }

  void applyCatalog(String org, JsonNode catalog) {
    if (catalog.isObject()) {
      Sql insert = Sql.of("INSERT INTO catalogs SELECT {org:String}, {document:String}, 1");
      writer.execute(insert.bind("org", org).bind("document", catalog.toString()));
    }
  }

  /** Does the worker's part. */
  void updateFacts() {
    flush();
    if (stack == null) {
      FactStore.updateAll(writer);
    } else {
      stack.awaitFacts(writer);
    }
  }

  /** Imports into these tables. The listener sees each event after it is stored. */
  public Importer.Result runImport(
      String org, ImportPlan plan, Path directory, Consumer<OutgoingDelivery> listener)
      throws IOException {
    flushEvents();
    Consumer<OutgoingDelivery> gateway = delivery -> add(delivery, Instant.now());
    return new Importer(
            org,
            writer,
            gateway.andThen(listener),
            directory.resolve(org),
            System.out::println,
            step -> {})
        .run(plan);
  }

  public List<String> lines(String sql) {
    flush();
    return writer.text(sql, "TSV").lines().toList();
  }

  /** Returns each row of a query as an object, with a field for each column. */
  public List<JsonNode> rows(String sql) {
    flush();
    return writer.query(Sql.of(sql)).get("data").valueStream().toList();
  }

  @Override
  public void close() {
    if (stack != null) {
      stack.close();
    }
  }
}
