package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The events that a draft describes.
 *
 * @param types in the order in which they happen; empty if the object has no stored payload
 * @param isOneObject whether all types describe the same kind of object, so that it may have a key
 * @param otherObjects the names of the source's other objects that have events
 */
public record DraftScope(
    String source, List<String> types, boolean isOneObject, List<String> otherObjects) {

  /** An object's later stages are usually rarer, so this is also a guess at the order of types. */
  private static final String STORED_TYPES =
      """
      SELECT event_type FROM normalized_events WHERE source = {source:String} AND NOT payload.null
      GROUP BY event_type ORDER BY count() DESC, min(event_time), event_type LIMIT 1000""";

  private static final String ANY_EVENT =
      """
      SELECT org FROM normalized_events
      WHERE source = {source:String} AND event_type IN {types:Array(String)} LIMIT 1""";

  private static final int MAX_LISTED_OBJECTS = 30;

  /**
   * Selects all types of one object.
   *
   * @param object by default the first shipped one, or else the one with the most frequent type
   */
  public static DraftScope ofObject(
      ClickHouseClient auditor, String source, Optional<String> object) {
    List<String> stored = auditor.strings(Sql.of(STORED_TYPES).bind("source", source));
    Map<String, List<String>> objects = EventTypeGrouper.group(source, stored);
    List<String> types =
        object
            .or(() -> objects.keySet().stream().findFirst())
            .map(objects::remove)
            .orElse(List.of());
    return new DraftScope(source, types, true, List.copyOf(objects.keySet()));
  }

  /** Selects exactly these types. */
  public static DraftScope ofTypes(String source, List<String> types) {
    Map<String, List<String>> objects = EventTypeGrouper.group(source, types);
    List<String> ordered =
        objects.values().stream().flatMap(List::stream).filter(types::contains).distinct().toList();
    return new DraftScope(source, ordered, objects.size() == 1, List.of());
  }

  /** Returns whether an event of these types is stored. */
  public boolean hasEvents(ClickHouseClient auditor) {
    Sql anyEvent = Sql.of(ANY_EVENT).bind("source", source).bind("types", types);
    return !auditor.strings(anyEvent).isEmpty();
  }

  /** Returns the file's lines that select the events. */
  String toYaml() {
    String others =
        otherObjects.isEmpty()
            ? ""
            : "# The source also has other objects. Draft each with --object: %s\n"
                .formatted(listOtherObjects());
    String advice =
        EventTypeGrouper.isShipped(source, types)
            ? ""
            : "# Other types get no row, so add any that are missing, in the order in which they happen.\n";
    return "%ssource: %s\n%stypes: %s"
        .formatted(others, source, advice, types.stream().map(YamlText::quote).toList());
  }

  HooklineException noPayloadError() {
    if (types.isEmpty() && !otherObjects.isEmpty()) {
      return HooklineException.error(
          "no stored event of %s describes this object; send one, or choose another --object: %s"
              .formatted(source, listOtherObjects()));
    }
    return HooklineException.error(
        "no stored event of %s%s has a payload with a field; send an event, or see what is stored: hookline query 'SELECT DISTINCT source, event_type FROM v_events'"
            .formatted(source, types.isEmpty() ? "" : " with a type in " + types));
  }

  private String listOtherObjects() {
    List<String> names =
        otherObjects.stream().limit(MAX_LISTED_OBJECTS).map(YamlText::quote).toList();
    return String.join(", ", names) + (otherObjects.size() > names.size() ? ", …" : "");
  }
}
