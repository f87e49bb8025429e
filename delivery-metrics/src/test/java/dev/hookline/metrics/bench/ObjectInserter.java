package dev.hookline.metrics.bench;

import dev.hookline.cli.send.EventFactory;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.objects.InsertBuffer;
import dev.hookline.schema.objects.ObjectTable;
import dev.hookline.simulator.organisation.Webhook;
import java.util.Map;

/**
 * Inserts the objects of webhooks directly into ClickHouse, bypassing the Flink job. Closing it
 * flushes the remaining rows.
 */
final class ObjectInserter implements AutoCloseable {

  private final Map<ObjectType, ObjectTable> tables;
  private final InsertBuffer inserts;
  private final String org;
  private final String tablePrefix;
  private long offset;

  ObjectInserter(ClickHouseClient writer, String org, String tablePrefix) {
    this.tables = ObjectTable.all(writer);
    this.inserts = new InsertBuffer(writer);
    this.org = org;
    this.tablePrefix = tablePrefix;
  }

  /** Adds the objects of a webhook, and returns its event. */
  NormalizedEvent add(Webhook webhook) {
    EventIdentity identity = new EventIdentity(org, webhook.source(), webhook.deliveryId());
    WebhookRecord record =
        EventFactory.record(
            identity, webhook.eventType(), webhook.body(), webhook.at().plusSeconds(1));
    NormalizedEvent event = EventFactory.normalize(record, offset++).orElseThrow();
    for (ModelObject object : event.objects()) {
      ObjectTable table = tables.get(ObjectTypes.of(object));
      String target = tablePrefix + table.name() + " (" + table.columns() + ")";
      inserts.add(target, row -> table.write(object, row));
    }
    return event;
  }

  @Override
  public void close() {
    inserts.flush();
  }
}
