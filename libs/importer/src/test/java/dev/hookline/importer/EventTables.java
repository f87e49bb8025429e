package dev.hookline.importer;

import static dev.hookline.importer.Payloads.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Normalizer;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** Real tables, filled by the job's normalizer. Nothing drops duplicates on the way. */
public final class EventTables implements AutoCloseable {
  private static final Normalizer NORMALIZER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));

  public final ClickHouseClient writer;

  private final String database;
  private final StringBuilder rows = new StringBuilder();

  public EventTables(
      EmbeddedClickHouse server, String database, Function<MigrationSettings, Migrator> migrator) {
    URI url = URI.create(server.httpUrl());
    migrator
        .apply(
            MigrationSettings.of(
                    url,
                    EmbeddedClickHouse.WRITER,
                    server.writerPassword(),
                    server.analystPassword())
                .withDatabase(database))
        .migrate();
    this.database = database;
    this.writer =
        new ClickHouseClient(url, EmbeddedClickHouse.WRITER, server.writerPassword(), database);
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
    WebhookRecord record =
        new WebhookRecord(
            delivery.identity(),
            delivery.hookId(),
            delivery.deliveryId(),
            delivery.eventType(),
            ContentType.JSON,
            receivedAt.truncatedTo(ChronoUnit.MILLIS),
            ContentHash.of(delivery.body()),
            delivery.body());
    NormalizedEvent event =
        ((NormalizeResult.Normalized) NORMALIZER.normalize(record, 0, 0)).event();
    NormalizedEvent.Subject subject = event.subject();
    ObjectNode row =
        object("org", delivery.org(), "source", delivery.source())
            .put("event_type", delivery.eventType())
            .put("event_id", delivery.deliveryId())
            .put("action", subject.action())
            .put("repo_id", subject.repoId())
            .put("repo_name", subject.repoName())
            .put("entity_id", subject.entityId())
            .put("actor_id", subject.actor().id())
            .put("actor_login", subject.actor().login())
            .put("actor_kind", subject.actor().kind().wireName())
            .put("payload_time", event.time().payloadTime().toString())
            .put("event_time", event.time().eventTime().toString())
            .put("received_at", record.receivedAt().toString())
            .put("person_id", event.credit().personId())
            .put("person_login", event.credit().personLogin())
            // The view of the hours counts late events itself.
            .put("late", 1)
            .put("payload", new String(delivery.body(), UTF_8));
    event
        .credit()
        .contributions()
        .forEach(
            (metric, count) -> row.withObjectProperty("contributions").put(metric.column(), count));
    if (rows.append(row).length() > 30_000_000) {
      flush();
    }
  }

  public void flush() {
    if (!rows.isEmpty()) {
      writer.text(
          "INSERT INTO normalized_events SETTINGS async_insert = 0, date_time_input_format = 'best_effort' FORMAT JSONEachRow\n"
              + rows,
          "TSV");
      rows.setLength(0);
    }
  }

  /** Imports into these tables. The listener sees each event after it is stored. */
  public Importer.Result runImport(
      String org, ImportPlan plan, Path directory, Consumer<OutgoingDelivery> listener)
      throws IOException {
    flush();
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

  @Override
  public void close() {
    writer.text("DROP DATABASE " + database, "TSV");
  }
}
