package dev.hookline.tables.typed;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.JsonBody;
import dev.hookline.provider.json.PayloadPath;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The fields of a source's latest payloads. It keeps no value. */
final class PayloadSample {

  private static final ObjectMapper JSON =
      new ObjectMapper(JsonFactory.builder().streamReadConstraints(JsonBody.LIMITS).build());
  private static final int MAX_FIELDS = 10_000;
  private static final int MAX_DEPTH = 8;

  /** Takes the smallest of the latest payloads, up to 64 MiB. The subquery sorts no payloads. */
  private static final String LATEST =
      """
      SELECT event_id, event_type, toValidUTF8(ifNull(payload, '')) AS json FROM normalized_events
      PREWHERE toUnixTimestamp64Milli(received_at) >= {since:Int64} AND (org, source, event_type, payload_time, event_id) IN (
          SELECT org, source, event_type, payload_time, event_id FROM (
              SELECT org, source, event_type, payload_time, event_id, payload_size FROM normalized_events
              WHERE ${in_scope} AND NOT payload.null AND toUnixTimestamp64Milli(received_at) >= {since:Int64}
              ORDER BY received_at DESC LIMIT 1000 SETTINGS max_block_size = 65536)
          QUALIFY sum(payload_size) OVER (ORDER BY payload_size ROWS UNBOUNDED PRECEDING) <= 67108864)
      LIMIT 1000 SETTINGS max_threads = 1, max_block_size = 16""";

  /** Lets {@link #LATEST} skip the older events, which it would read in tiny blocks. */
  private static final String SINCE =
      """
      SELECT toUnixTimestamp64Milli(min(received_at)) FROM (
          SELECT received_at FROM normalized_events WHERE ${in_scope} AND NOT payload.null ORDER BY received_at DESC LIMIT 1000)""";

  private record Event(String eventId, String eventType, String json) {}

  /** By path, in the order of the payloads. */
  private final Map<String, SampledField> fields = new LinkedHashMap<>();

  /** The paths of arrays within arrays, which would need a second *. */
  final Set<String> nestedArrays = new LinkedHashSet<>();

  int payloads;

  /** Whether a payload or a field could not be read. */
  boolean isIncomplete;

  private PayloadSample() {}

  /** Reads up to 1,000 payloads of these events. */
  static PayloadSample read(ClickHouseClient auditor, DraftScope scope) {
    PayloadSample sample = new PayloadSample();
    long since = auditor.one(Sql.of(SINCE).with("in_scope", scope.condition()), Long.class);
    auditor.forEach(
        Sql.of(LATEST).with("in_scope", scope.condition()).bind("since", since),
        Event.class,
        sample::add);
    return sample;
  }

  /** Returns the fields, without the objects and arrays whose members are fields of their own. */
  List<SampledField> fields() {
    return fields.values().stream()
        .filter(field -> !field.kinds.equals(Set.of(ValueKind.CONTAINER)))
        .toList();
  }

  private void add(Event event) {
    try {
      addMembers(event, "", List.of(), JSON.readTree(event.json()));
      payloads++;
    } catch (JsonProcessingException e) {
      isIncomplete = true;
    }
  }

  private void addMembers(Event event, String parent, List<String> parentKeys, JsonNode object) {
    for (Map.Entry<String, JsonNode> member : object.properties()) {
      String key = member.getKey();
      if (!key.matches("[^\"\\p{C}\\p{Zl}\\p{Zp}]+") || parentKeys.size() == MAX_DEPTH) {
        isIncomplete = true;
        continue;
      }
      String dot = parent.isEmpty() ? "" : ".";
      String path = parent + (key.matches("[\\w-]+") ? dot + key : "[\"" + key + "\"]");
      List<String> keys =
          fields.containsKey(path)
              ? fields.get(path).keys
              : Stream.concat(parentKeys.stream(), Stream.of(SampledField.toSnakeCase(key)))
                  .toList();
      addValue(event, path, keys, member.getValue());
    }
  }

  private void addValue(Event event, String path, List<String> keys, JsonNode value) {
    boolean hasRoom = fields.size() < MAX_FIELDS || fields.containsKey(path);
    if (!hasRoom || path.length() > PayloadPath.MAX_LENGTH) {
      isIncomplete = true;
      return;
    }
    SampledField field = fields.computeIfAbsent(path, any -> new SampledField(path, keys));
    if (value.isContainerNode() && value.isEmpty()) {
      return;
    }
    field.add(value, event.eventId(), event.eventType());
    if (value.isArray() && field.isArray()) {
      nestedArrays.add(path);
    } else if (value.isArray()) {
      value.forEach(element -> addValue(event, path + ".*", keys, element));
    } else {
      addMembers(event, path, keys, value);
    }
  }
}
