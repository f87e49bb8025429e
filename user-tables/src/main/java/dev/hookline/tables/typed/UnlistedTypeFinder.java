package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.tables.UnlistedTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the event types that a table with a key lacks. Such a type describes the same kind of
 * object as a listed one, as a draft would judge it, and one of its latest events has the key of an
 * object in the table. The key alone proves nothing, because two kinds of object may both count
 * their ids from 1.
 */
final class UnlistedTypeFinder {
  private static final int MAX_NAMED_TYPES = 10;

  /** The worker parses these payloads, so large ones must not fill its memory. */
  private static final String SAMPLE = "${types} AND payload_size <= 262144";

  private static final String LATEST =
      """
      ${of_type} AND toUnixTimestamp64Milli(received_at) >= (
          SELECT -arrayMax(groupArraySorted(1000)(-toUnixTimestamp64Milli(received_at)))
          FROM normalized_events WHERE ${of_type} AND NOT payload.null)""";

  /** A type of a source's events. Its name is written as in a file, so it may have an action. */
  record StoredType(String source, String name, boolean isListed) {}

  private final ClickHouseClient client;
  private final TypedTable table;
  private final List<String> keyPaths;

  UnlistedTypeFinder(ClickHouseClient client, TypedTable table) {
    this.client = client;
    this.table = table;
    this.keyPaths =
        table.state().key().stream()
            .flatMap(name -> table.shownColumn(name).paths().stream())
            .toList();
  }

  /**
   * Returns the missing types.
   *
   * @param events the number of events of each type
   * @param known the types that need not be looked at again
   */
  List<StoredType> find(Map<StoredType, Long> events, Set<StoredType> known) {
    List<StoredType> found = new ArrayList<>();
    for (String source : table.sources()) {
      List<StoredType> stored =
          events.keySet().stream()
              .filter(type -> type.source().equals(source))
              .sorted(
                  Comparator.<StoredType>comparingLong(type -> -events.getOrDefault(type, 0L))
                      .thenComparing(StoredType::name))
              .toList();
      List<StoredType> open =
          stored.stream()
              .filter(type -> !type.isListed() && !known.contains(type) && !isIgnored(type))
              .toList();
      if (CustomSources.isCustom(source)) {
        List<StoredType> unknown = open.stream().filter(type -> shipped(type).isEmpty()).toList();
        open.stream().filter(this::isOfShippedObject).filter(this::hasKey).forEach(found::add);
        found.addAll(unknown.isEmpty() ? List.of() : findByPayloads(source, stored, unknown));
      } else {
        open.stream().filter(this::isOfBuiltInObject).filter(this::hasKey).forEach(found::add);
      }
    }
    return found;
  }

  /** Returns the lines that a file needs for some missing types. */
  UnlistedTypes describe(Set<StoredType> missing) {
    if (missing.isEmpty()) {
      return UnlistedTypes.NONE;
    }
    List<String> names =
        missing.stream().map(StoredType::name).distinct().sorted().limit(MAX_NAMED_TYPES).toList();
    List<String> deletions =
        names.stream()
            .filter(name -> missing.stream().anyMatch(t -> t.name().equals(name) && deletes(t)))
            .toList();
    List<String> lines = new ArrayList<>();
    if (deletions.size() < names.size()) {
      // A later type wins a tie, so a creation goes first, and a closing stays last.
      List<String> types = new ArrayList<>(table.types());
      for (String name : names) {
        int beforeClosing =
            (int) types.stream().takeWhile(type -> !EventTypeGrouper.isClosing(type)).count();
        types.add(EventTypeGrouper.isCreation(name) ? 0 : beforeClosing, name);
      }
      types.removeAll(table.state().deletedBy());
      types.removeAll(deletions);
      lines.add(line("types", types, List.of()));
    }
    if (!deletions.isEmpty()) {
      lines.add(line("deletedBy", table.state().deletedBy(), deletions));
    }
    return new UnlistedTypes(
        names, lines, line("ignoredTypes", table.state().ignoredTypes(), names));
  }

  private static String line(String setting, List<String> first, List<String> second) {
    return setting + ": " + YamlText.list(Stream.concat(first.stream(), second.stream()).toList());
  }

  private boolean isIgnored(StoredType type) {
    List<String> ignored = table.state().ignoredTypes();
    return ignored.contains(type.name())
        || (!CustomSources.isCustom(type.source())
            && ignored.contains(TypedTable.withoutAction(type.name())));
  }

  /**
   * Only what is shipped counts, because these senders copy whole objects into the events of
   * others, as GitHub does with the issue of a comment. Any action counts for another object.
   */
  private boolean isOfBuiltInObject(StoredType type) {
    String eventType = TypedTable.withoutAction(type.name());
    Optional<Model> object = builtIn(type);
    return object.isEmpty()
        ? table.typesWithActions().contains(eventType)
            && Models.find(type.source(), List.of(eventType)).isEmpty()
        : object.get().has(type.name());
  }

  /** Returns the object of the table's types that may also have this type. */
  private Optional<Model> builtIn(StoredType type) {
    return table.types().stream()
        .flatMap(listed -> Models.find(type.source(), List.of(listed)).stream())
        .filter(object -> object.eventTypes().contains(TypedTable.withoutAction(type.name())))
        .findFirst();
  }

  private boolean isOfShippedObject(StoredType type) {
    return shipped(type)
        .filter(object -> !Collections.disjoint(object.allTypes(), table.types()))
        .isPresent();
  }

  private static Optional<Model> shipped(StoredType type) {
    return Models.find(type.source(), List.of(type.name()));
  }

  private List<StoredType> findByPayloads(
      String source, List<StoredType> stored, List<StoredType> open) {
    List<String> listed = names(stored, StoredType::isListed);
    if (listed.isEmpty()) {
      return List.of();
    }
    List<String> compared = names(stored, type -> type.isListed() || shipped(type).isEmpty());
    Map<String, ObjectShape> shapes =
        ObjectShape.read(
            client, Sql.of(SAMPLE).with("types", DraftScope.condition(source, compared)));
    // Without its source, a new type can join the types of a shipped object.
    Set<String> grouped =
        EventTypeGrouper.group(/* source= */ "", compared, _ -> shapes).values().stream()
            .filter(group -> !Collections.disjoint(group, listed))
            .flatMap(List::stream)
            .collect(Collectors.toSet());
    List<ObjectShape> objects =
        listed.stream().flatMap(name -> Stream.ofNullable(shapes.get(name))).toList();
    List<StoredType> found = new ArrayList<>();
    for (StoredType type : open) {
      ObjectShape shape = shapes.get(type.name());
      boolean isMissing;
      if (shape == null) {
        // If no payload shows what its object is, only the table's columns can tell.
        isMissing =
            grouped.contains(type.name())
                ? hasKey(type)
                : objects.isEmpty() && hasKey(type, hasMostColumns());
      } else {
        // The table knows more ids than the sample, so a unique one needs no other evidence.
        isMissing =
            (grouped.contains(type.name()) || shape.hasUniqueIdAt(keyPaths))
                && !isPart(shape, listed, objects)
                && hasKey(type);
      }
      if (isMissing) {
        found.add(type);
      }
    }
    return found;
  }

  /** The id of {@code ticket.commented} is that of the comment if it also has a ticket_id. */
  private static boolean isPart(ObjectShape shape, List<String> listed, List<ObjectShape> objects) {
    return SampledField.wordsOf(listed.getFirst()).stream()
        .filter(word -> listed.stream().allMatch(type -> SampledField.wordsOf(type).contains(word)))
        .anyMatch(
            word -> shape.refersTo(word) && objects.stream().noneMatch(o -> o.refersTo(word)));
  }

  private static List<String> names(Collection<StoredType> types, Predicate<StoredType> filter) {
    return types.stream().filter(filter).map(StoredType::name).toList();
  }

  private String hasMostColumns() {
    List<String> tests =
        table.shownColumns().stream()
            .filter(column -> !table.state().key().contains(column.name()))
            .map(PayloadSql::hasPath)
            .toList();
    return tests.isEmpty() ? "false" : "arraySum(%s) * 2 > %d".formatted(tests, tests.size());
  }

  private boolean hasKey(StoredType type) {
    return hasKey(type, "true");
  }

  /** Takes an SQL condition on the payload. */
  private boolean hasKey(StoredType type, String condition) {
    Sql ofType =
        Sql.of("event_type IN {event_types:Array(String)} AND ${exactly}")
            .with("exactly", DraftScope.condition(type.source(), List.of(type.name())))
            .bind("event_types", List.of(type.name(), TypedTable.withoutAction(type.name())));
    TypedRowWriter rows = new TypedRowWriter(client, table.withTypes(List.of()));
    return rows.batches(Sql.of(LATEST).with("of_type", ofType)).stream()
        .anyMatch(batch -> rows.hasStoredKey(batch, condition, table.typeCondition()));
  }

  private boolean deletes(StoredType type) {
    List<String> idPath =
        Arrays.stream(keyPaths.getLast().split("\\.")).map(SampledField::toSnakeCase).toList();
    return (CustomSources.isCustom(type.source()) ? shipped(type) : builtIn(type))
        .map(Model::deletedBy)
        .map(deletions -> deletions.contains(type.name()))
        .orElseGet(
            () ->
                CustomSources.isCustom(type.source())
                    ? EventTypeGrouper.mayDelete(type.name(), idPath, table.types())
                    : EventTypeGrouper.isDeletion(type.name()));
  }
}
