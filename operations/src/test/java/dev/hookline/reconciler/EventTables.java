package dev.hookline.reconciler;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Real ClickHouse tables that tests fill with the job's normalizer, without deduplication. */
public class EventTables {

  public final ClickHouseClient writer;

  public final ClickHouseClient analyst;

  private final EventLoader rows = new EventLoader();

  /** The rows of objects that are not inserted yet, by the first line of their INSERT. */
  private final Map<String, StringBuilder> pendingObjects = new HashMap<>();

  public EventTables(EmbeddedClickHouse server, String database) {
    this(MigratedDatabase.empty(server, database));
  }

  private EventTables(MigratedDatabase migrated) {
    this(migrated.writer(), migrated.analyst());
  }

  protected EventTables(ClickHouseClient writer, ClickHouseClient analyst) {
    this.writer = writer;
    this.analyst = analyst;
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

  /** Adds an event, which is inserted by the next {@link #flush}. */
  public void add(OutgoingDelivery delivery, Instant receivedAt) {
    NormalizedEvent event =
        Bodies.normalize(delivery.identity(), delivery.eventType(), delivery.body(), receivedAt);
    // The event is marked as late, because the hourly view counts late events without the job.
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

  /** Inserts the events, and holds back their objects, because each insert is costly. */
  protected void flushEvents() {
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

  public List<String> lines(String sql) {
    flush();
    return writer.text(sql, "TSV").lines().toList();
  }

  /** Returns each row of a query as an object, with a field for each column. */
  public List<JsonNode> rows(String sql) {
    flush();
    return writer.query(Sql.of(sql)).get("data").valueStream().toList();
  }
}
