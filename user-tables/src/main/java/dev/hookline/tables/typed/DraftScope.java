package dev.hookline.tables.typed;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.custom.CustomSources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The events that a draft describes.
 *
 * @param types in the order in which they happen; empty if the object has no stored payload
 * @param isOneObject whether all types describe the same kind of object, so that it may have a key
 * @param isExport whether the events are the rows of files, which are one object whatever their
 *     types
 * @param otherObjects the names of the source's other objects that have events
 */
public record DraftScope(
    String source,
    List<String> types,
    boolean isOneObject,
    boolean isExport,
    List<String> otherObjects) {

  /** An object's later stages are usually rarer, so this is also a guess at the order of types. */
  private static final String STORED_TYPES =
      """
      SELECT event_type FROM normalized_events WHERE source = {source:String} AND NOT payload.null
      GROUP BY event_type ORDER BY count() DESC, min(event_time), event_type LIMIT 1000""";

  /** Whether {@code send} has loaded all events, and they have no nested objects. */
  private static final String ARE_ROWS =
      """
      SELECT toBool((SELECT min(delivery_id = {own:String}) FROM normalized_events WHERE source = {source:String})
          AND NOT max(arrayExists(member -> startsWith(member.2, '{'), JSONExtractKeysAndValuesRaw(json))))
      FROM (SELECT assumeNotNull(payload) AS json FROM normalized_events WHERE source = {source:String} AND NOT payload.null LIMIT 100)""";

  private static final String IN_SCOPE =
      "source = {source:String} AND hasAny({types:Array(String)}, [event_type, event_type || '.' || action])";

  private static final String GUESSED_DELETION =
      """
      # Check the next line in the sender's docs, because it is a guess from the name. Remove a type if the object still
      # exists afterwards, as a cancelled subscription does, or if only a part of it is deleted.
      """;

  private static final int MAX_LISTED_OBJECTS = 30;

  /**
   * Selects all types of one object.
   *
   * @param object by default the first shipped one, or else the one with the most frequent type
   */
  public static DraftScope ofObject(
      ClickHouseClient auditor, String source, Optional<String> object) {
    List<String> stored = auditor.strings(Sql.of(STORED_TYPES).bind("source", source));
    if (object.isEmpty() && areRows(auditor, source, stored)) {
      return new DraftScope(
          source, stored, /* isOneObject= */ true, /* isExport= */ true, List.of());
    }
    Map<String, List<String>> objects = group(auditor, source, stored);
    List<String> types =
        object
            .map(name -> objects.containsKey(name) ? name : nameByType(objects, name))
            .or(() -> objects.keySet().stream().findFirst())
            .map(objects::remove)
            .orElse(List.of());
    return new DraftScope(
        source,
        types,
        /* isOneObject= */ true,
        /* isExport= */ false,
        List.copyOf(objects.keySet()));
  }

  /** A type such as {@code order.paid} names its object, unlike a row's status. */
  private static boolean areRows(ClickHouseClient auditor, String source, List<String> types) {
    return !types.isEmpty()
        && types.stream().noneMatch(type -> type.matches(".*[./:].*"))
        && auditor.one(
            Sql.of(ARE_ROWS).bind("source", source).bind("own", CustomSources.OWN_DELIVERY_ID),
            Boolean.class);
  }

  /** The types of a built-in sender are its objects, so their payloads are not compared. */
  private static Map<String, List<String>> group(
      ClickHouseClient auditor, String source, List<String> types) {
    return EventTypeGrouper.group(
        source,
        types,
        guessed ->
            CustomSources.isCustom(source)
                ? ObjectShape.read(auditor, condition(source, guessed))
                : Map.of());
  }

  /** Lets {@code issues} and {@code jira:issue} stand for the object that has such event types. */
  private static String nameByType(Map<String, List<String>> objects, String name) {
    return objects.entrySet().stream()
        .filter(
            object ->
                object.getValue().stream()
                    .map(EventTypeGrouper::withoutVerb)
                    .anyMatch(name::equals))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(name);
  }

  /** Selects exactly these types. */
  public static DraftScope ofTypes(ClickHouseClient auditor, String source, List<String> types) {
    Map<String, List<String>> objects = group(auditor, source, types);
    List<String> ordered =
        objects.values().stream().flatMap(List::stream).filter(types::contains).distinct().toList();
    return new DraftScope(source, ordered, objects.size() == 1, /* isExport= */ false, List.of());
  }

  /** Returns whether an event of these types is stored. */
  public boolean hasEvents(ClickHouseClient auditor) {
    Sql anyEvent = Sql.of("SELECT org FROM normalized_events WHERE ${in_scope} LIMIT 1");
    return !auditor.strings(anyEvent.with("in_scope", condition())).isEmpty();
  }

  /** Returns the SQL condition for the events. */
  Sql condition() {
    return condition(source, types);
  }

  static Sql condition(String source, List<String> types) {
    return Sql.of(IN_SCOPE).bind("source", source).bind("types", types);
  }

  /** Returns the organisations that have these events. */
  public List<String> organisations(ClickHouseClient auditor) {
    Sql orgs = Sql.of("SELECT DISTINCT org FROM normalized_events WHERE ${in_scope} LIMIT 100");
    return auditor.strings(orgs.with("in_scope", condition()));
  }

  boolean isBuiltIn() {
    return !CustomSources.isCustom(source);
  }

  Optional<Model> builtInObject() {
    return Models.find(source, types).filter(_ -> isBuiltIn());
  }

  /** Returns the entries of the file's {@code types}. */
  private List<String> orderedTypes() {
    return builtInObject().map(object -> object.order(types)).orElse(types);
  }

  /**
   * Returns the file's lines for {@code deletedBy} and {@code restoredBy}.
   *
   * @param idPath the keys that lead to the object's id, in snake_case
   * @param typesAfter returns the types that follow some deletions in the sample
   */
  String deletionsToYaml(List<String> idPath, UnaryOperator<List<String>> typesAfter) {
    Optional<Model> model = Models.find(source, types);
    Optional<Model> shipped = model.filter(_ -> !isBuiltIn());
    Optional<List<String>> known = model.map(Model::deletedBy);
    List<String> deletions =
        orderedTypes().stream()
            .filter(
                type ->
                    known
                        .map(all -> all.contains(type))
                        .orElseGet(() -> EventTypeGrouper.mayDelete(type, idPath, types)))
            .toList();
    if (deletions.isEmpty()) {
      if (shipped.isPresent() && shipped.get().deletedBy().isEmpty()) {
        return "# There is no deletedBy, because the object still exists after each of its events.";
      }
      List<String> suspects =
          types.stream()
              .filter(type -> known.isEmpty() && EventTypeGrouper.isDeletion(type))
              .toList();
      return suspects.isEmpty()
          ? "# deletedBy: [TYPE]    # the event types after which the object no longer exists"
          : "# deletedBy: %s    # left out, because the key's object seems to exist afterwards"
              .formatted(YamlText.list(suspects));
    }
    List<String> named =
        shipped.map(Model::restoredBy).orElse(EventTypeGrouper.restoresOf(deletions));
    List<String> seen =
        known.isPresent()
            ? List.of()
            : typesAfter.apply(deletions).stream().filter(EventTypeGrouper::mayRestore).toList();
    List<String> restores =
        types.stream().filter(type -> named.contains(type) || seen.contains(type)).toList();
    return (known.isPresent() ? "" : GUESSED_DELETION)
        + "deletedBy: "
        + YamlText.list(deletions)
        + (restores.isEmpty() ? "" : "\nrestoredBy: " + YamlText.list(restores))
        + (named.containsAll(seen)
            ? ""
            : "    # a guess, because these came right after deletions");
  }

  /** Returns the file's lines that select the events. */
  String toYaml() {
    if (isExport) {
      // A list of types would leave out a row whose type changes to a new one.
      return "source: " + source;
    }
    String others =
        otherObjects.isEmpty()
            ? ""
            : "# The source also has other objects. Draft each with --object: %s\n"
                .formatted(listOtherObjects());
    String advice =
        EventTypeGrouper.isShipped(source, types) || builtInObject().isPresent()
            ? ""
            : "# Other types get no row, so add any that are missing, in the order in which they happen.\n";
    return "%ssource: %s\n%stypes: %s"
        .formatted(others, source, advice, YamlText.list(orderedTypes()));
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
