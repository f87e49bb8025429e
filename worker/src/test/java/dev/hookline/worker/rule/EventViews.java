package dev.hookline.worker.rule;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.provider.Bodies;
import dev.hookline.schema.EventLoader;
import dev.hookline.schema.MigratedDatabase;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Hookline's tables, filled with webhooks as the job fills them. */
public final class EventViews {

  public final ClickHouseClient writer;

  EventViews(EmbeddedClickHouse server) {
    writer = MigratedDatabase.empty(server).writer();
  }

  /** Each call is a block of its own, as after a restore. */
  public void insert(String org, List<Webhook> webhooks) {
    EventLoader rows = new EventLoader();
    Map<String, String> block = Map.of("ingest_block", UUID.randomUUID().toString());
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    for (Webhook webhook : webhooks) {
      EventIdentity identity = new EventIdentity(org, webhook.source(), webhook.deliveryId());
      rows.add(Bodies.normalize(identity, webhook.eventType(), webhook.body(), now), block);
    }
    rows.flush(this::run);
  }

  public void run(String sql) {
    writer.text(sql, "TSV");
  }
}
