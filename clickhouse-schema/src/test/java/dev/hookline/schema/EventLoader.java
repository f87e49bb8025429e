package dev.hookline.schema;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.contract.JsonBody;
import dev.hookline.contract.MalformedBodyException;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.provider.json.Text;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Loads events and their objects into ClickHouse, as the job would. Tests of many modules use it.
 */
public final class EventLoader {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Map<String, StringBuilder> tables = new LinkedHashMap<>();
  private long length;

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
    append("normalized_events", row);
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

  /** Returns the total length in characters of the rows that wait for {@link #flush}. */
  public long length() {
    return length;
  }

  /** Runs one INSERT for each table that has rows. The statements name no database. */
  public void flush(Consumer<String> statement) {
    tables.forEach(
        (table, rows) ->
            statement.accept(
                "INSERT INTO "
                    + table
                    + " SETTINGS async_insert = 0, date_time_input_format = 'best_effort', input_format_skip_unknown_fields = 0 FORMAT JSONEachRow\n"
                    + rows));
    tables.clear();
    length = 0;
  }

  private void append(String table, Map<String, Object> row) {
    row.replaceAll((column, value) -> value instanceof Instant ? value.toString() : value);
    String json = JSON.valueToTree(row).toString();
    tables.computeIfAbsent(table, name -> new StringBuilder()).append(json).append('\n');
    length += json.length();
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
    byte[] body = event.payload().body();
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
    row.put("payload", body == null ? null : payload(event.payload()));
    row.put("payload_size", event.payload().size());
    row.put("version", Long.MAX_VALUE - receipt.receivedAt().toEpochMilli() + 1);
    return row;
  }
}
