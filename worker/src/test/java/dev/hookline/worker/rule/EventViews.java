package dev.hookline.worker.rule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.EventRows;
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
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/** Hookline's tables, filled with webhooks as the job fills them. */
final class EventViews {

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
    EventRows rows = new EventRows();
    Map<String, String> block = Map.of("ingest_block", UUID.randomUUID().toString());
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    for (Webhook webhook : webhooks) {
      EventIdentity identity = new EventIdentity(org, webhook.source(), webhook.deliveryId());
      rows.add(EventRows.normalize(identity, webhook.eventType(), webhook.body(), now), block);
    }
    List<String> inserts = new ArrayList<>();
    rows.flush(inserts::add);
    for (String insert : inserts) {
      run(insert);
    }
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
