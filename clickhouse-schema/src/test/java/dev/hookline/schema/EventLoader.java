package dev.hookline.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.json.Text;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Writes webhooks into ClickHouse as the job would, with the job's normalizer but without its
 * deduplication and its windows. The rows wait for {@link #flush}, because an insert costs much
 * more than its rows.
 */
public final class EventLoader {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String EVENTS = "normalized_events";
  private static final int MAX_PENDING_CHARACTERS = 30_000_000;

  private final ClickHouseClient writer;
  private final Map<String, StringBuilder> pending = new LinkedHashMap<>();

  public EventLoader(ClickHouseClient writer) {
    this.writer = writer;
  }

  /** Returns the delivery of a simulated webhook to an organisation. */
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

  /** Adds webhooks, which are received at their own times, as {@linkplain #addLate late} events. */
  public EventLoader addAll(String org, Stream<Webhook> webhooks) {
    webhooks.forEachOrdered(
        hook -> {
          EventIdentity identity = new EventIdentity(org, hook.source(), hook.deliveryId());
          addLate(Bodies.normalize(identity, hook.eventType(), hook.body(), hook.at()));
        });
    return this;
  }

  /**
   * Adds a delivery as a {@linkplain #addLate late} event, with the id that the gateway assigns.
   */
  public EventLoader add(OutgoingDelivery delivery, Instant receivedAt) {
    return add(
        Bodies.normalize(delivery.identity(), delivery.eventType(), delivery.body(), receivedAt),
        Map.of("late", 1, "delivery_id", delivery.deliveryId()));
  }

  /** Adds the {@link #delivery} of a webhook. */
  public EventLoader add(String org, Webhook webhook, Instant receivedAt) {
    return add(delivery(org, webhook), receivedAt);
  }

  /** Adds the event of a JSON body, and fails if the job would reject it. */
  public EventLoader add(EventIdentity identity, String type, String body, Instant receivedAt) {
    return add(Bodies.normalize(identity, type, body.getBytes(UTF_8), receivedAt));
  }

  /** Adds an event as late, so that the hourly view counts it without the job's windows. */
  public EventLoader addLate(NormalizedEvent event) {
    return add(event, Map.of("late", 1));
  }

  /** Adds the rows of an event. */
  public EventLoader add(NormalizedEvent event) {
    return add(event, Map.of());
  }

  /**
   * Adds the rows of an event.
   *
   * @param overrides values for columns of {@code normalized_events}
   */
  public EventLoader add(NormalizedEvent event, Map<String, ?> overrides) {
    Map<String, Object> row = eventRow(event);
    row.putAll(overrides);
    append(EVENTS, row);
    if (pending.get(EVENTS).length() > MAX_PENDING_CHARACTERS) {
      flushEvents();
    }
    return addObjects(event.objects());
  }

  /** Adds objects without their event, as the job does before the event's checkpoint. */
  public EventLoader addObjects(List<ModelObject> objects) {
    for (ModelObject object : objects) {
      ObjectType type = ObjectTypes.of(object);
      append(type.table(), type.row(object));
    }
    return this;
  }

  /** Inserts all rows, as one block for each table. */
  public void flush() {
    List.copyOf(pending.keySet()).forEach(this::insert);
  }

  /** Inserts the events, and holds back their objects. */
  public void flushEvents() {
    if (pending.containsKey(EVENTS)) {
      insert(EVENTS);
    }
  }

  private void insert(String table) {
    writer.execute(
        Sql.of(
            "INSERT INTO "
                + table
                + " SETTINGS async_insert = 0, date_time_input_format = 'best_effort', input_format_skip_unknown_fields = 0 FORMAT JSONEachRow\n"
                + pending.remove(table)));
  }

  private void append(String table, Map<String, Object> row) {
    row.replaceAll((column, value) -> value instanceof Instant ? value.toString() : value);
    String json = JSON.valueToTree(row).toString();
    pending.computeIfAbsent(table, name -> new StringBuilder()).append(json).append('\n');
  }

  private static String payload(NormalizedEvent.Payload payload) {
    try {
      return Text.ofUtf8(JsonBody.json(payload.contentType(), payload.body()));
    } catch (MalformedBodyException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static Map<String, Object> eventRow(NormalizedEvent event) {
    NormalizedEvent.Subject subject = event.subject();
    NormalizedEvent.Receipt receipt = event.receipt();
    Map<String, Long> contributions = new LinkedHashMap<>();
    event.credit().contributions().forEach((metric, n) -> contributions.put(metric.column(), n));
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("org", event.identity().org());
    row.put("source", event.identity().source());
    row.put("event_id", event.identity().eventId());
    row.put("event_type", receipt.eventType());
    row.put("delivery_id", receipt.deliveryId());
    row.put("hook_id", receipt.hookId());
    row.put("received_at", receipt.receivedAt());
    row.put("content_hash", receipt.contentHash());
    row.put("action", subject.action());
    row.put("repo_id", subject.repoId());
    row.put("repo_name", subject.repoName());
    row.put("actor_id", subject.actor().id());
    row.put("actor_login", subject.actor().login());
    row.put("actor_kind", subject.actor().kind().wireName());
    row.put("entity_id", subject.entityId());
    row.put("payload_time", event.time().payloadTime());
    row.put("event_time", event.time().eventTime());
    row.put("event_time_source", event.time().source().wireName());
    row.put("person_id", event.credit().personId());
    row.put("person_login", event.credit().personLogin());
    row.put("contributions", contributions);
    row.put("import_keys", event.importKeys());
    row.put("payload", payload(event.payload()));
    row.put("payload_size", event.payload().size());
    row.put("version", Long.MAX_VALUE - receipt.receivedAt().toEpochMilli() + 1);
    return row;
  }
}
