package dev.hookline.worker.rule;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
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
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** Hookline's tables, filled with webhooks as the job fills them. */
final class EventViews {
  private static final Normalizer NORMALIZER =
      new WebhookNormalizer(new Lateness(Duration.ofDays(4)));

  private final HttpClient http = HttpClient.newHttpClient();
  private final EmbeddedClickHouse server;

  EventViews(EmbeddedClickHouse server) {
    this.server = server;
    new Migrator(
            MigrationSettings.of(
                URI.create(server.httpUrl()),
                EmbeddedClickHouse.WRITER,
                server.writerPassword(),
                server.analystPassword()))
        .migrate();
  }

  /** Each call is a block of its own, as after a restore. */
  void insert(String org, List<Webhook> webhooks) throws IOException, InterruptedException {
    StringBuilder sql =
        new StringBuilder(
            "INSERT INTO normalized_events SETTINGS async_insert = 0, date_time_input_format = 'best_effort' FORMAT JSONEachRow\n");
    String block = UUID.randomUUID().toString();
    for (Webhook webhook : webhooks) {
      WebhookRecord record =
          new WebhookRecord(
              new EventIdentity(org, webhook.source(), webhook.deliveryId()),
              "",
              "",
              webhook.eventType(),
              ContentType.JSON,
              Instant.now().truncatedTo(ChronoUnit.SECONDS),
              ContentHash.of(webhook.body()),
              webhook.body());
      NormalizedEvent event =
          ((NormalizeResult.Normalized) NORMALIZER.normalize(record, 0, 0)).event();
      NormalizedEvent.Subject subject = event.subject();
      sql.append(
          JsonNodeFactory.instance
              .objectNode()
              .put("org", org)
              .put("source", webhook.source())
              .put("ingest_block", block)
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
              .put("payload", new String(webhook.body(), UTF_8)));
    }
    run(sql.toString());
  }

  /** Without names, all views. */
  void refresh(String... names) throws IOException, InterruptedException {
    for (String statement : RefreshableViews.refresh(MigrationSettings.DEFAULT_DATABASE)) {
      if (names.length == 0 || Stream.of(names).anyMatch(statement::endsWith)) {
        run(statement);
      }
    }
  }

  void run(String sql) throws IOException, InterruptedException {
    HttpResponse<String> response =
        http.send(
            HttpRequest.newBuilder(
                    URI.create(
                        server.httpUrl() + "/?database=" + MigrationSettings.DEFAULT_DATABASE))
                .header("X-ClickHouse-User", EmbeddedClickHouse.WRITER)
                .header("X-ClickHouse-Key", server.writerPassword())
                .POST(HttpRequest.BodyPublishers.ofString(sql))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
  }
}
