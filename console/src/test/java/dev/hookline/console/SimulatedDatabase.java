package dev.hookline.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.provider.Lateness;
import dev.hookline.provider.NormalizeResult;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.Normalizer;
import dev.hookline.provider.WebhookNormalizer;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.RefreshableViews;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.net.URI;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Fills a database with webhooks of the organisation acme, through the job's normalizer. */
final class SimulatedDatabase {
  private static final Normalizer NORMALIZER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));
  private static final String CATALOG =
      """
      {"people": [{"name": "ada", "accounts": ["github:ada", "jira:ada"]},
                  {"name": "barbara", "accounts": ["github:barbara", "jira:barbara"]},
                  {"name": "clara", "accounts": ["github:clara", "jira:clara"]}],
       "teams": [{"name": "search", "members": ["barbara"]},
                 {"name": "shop", "members": ["ada", "clara"]}]}
      """;

  private SimulatedDatabase() {}

  /** Migrates the database, inserts the events and a catalog, and refreshes the views. */
  static void create(EmbeddedClickHouse server, String database, Stream<Webhook> webhooks) {
    URI url = URI.create(server.httpUrl());
    String user = EmbeddedClickHouse.WRITER;
    new Migrator(
            MigrationSettings.of(url, user, server.writerPassword(), server.analystPassword())
                .withDatabase(database))
        .migrate();
    ClickHouseClient writer = new ClickHouseClient(url, user, server.writerPassword(), database);
    writer.text(
        "INSERT INTO normalized_events SETTINGS async_insert = 0, date_time_input_format = 'best_effort' FORMAT JSONEachRow\n"
            + webhooks.map(SimulatedDatabase::row).collect(Collectors.joining("\n")),
        "TSV");
    writer.text(
        "INSERT INTO catalogs (org, document, version) SELECT 'acme', '" + CATALOG + "', 1", "TSV");
    RefreshableViews.refresh(database).forEach(statement -> writer.text(statement, "TSV"));
  }

  private static String row(Webhook webhook) {
    WebhookRecord record =
        new WebhookRecord(
            new EventIdentity("acme", webhook.source(), webhook.deliveryId()),
            "7",
            webhook.deliveryId(),
            webhook.eventType(),
            ContentType.JSON,
            webhook.at().truncatedTo(ChronoUnit.MILLIS),
            ContentHash.of(webhook.body()),
            webhook.body());
    NormalizedEvent event =
        ((NormalizeResult.Normalized) NORMALIZER.normalize(record, 0, 0)).event();
    NormalizedEvent.Subject subject = event.subject();
    ObjectNode row =
        JsonNodeFactory.instance
            .objectNode()
            .put("org", "acme")
            .put("source", webhook.source())
            .put("event_type", webhook.eventType())
            .put("event_id", webhook.deliveryId())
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
            // The hourly activity view counts late events itself.
            .put("late", 1)
            .put("payload", new String(webhook.body(), UTF_8));
    event
        .credit()
        .contributions()
        .forEach(
            (metric, count) -> row.withObjectProperty("contributions").put(metric.column(), count));
    return row.toString();
  }
}
