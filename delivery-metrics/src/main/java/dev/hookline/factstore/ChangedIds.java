package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.ModelObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The ids of changed objects, by {@link InputTable#group table group}. Immutable.
 *
 * @param overflowed the groups with too many changed ids to list. All objects of these groups must
 *     be treated as changed.
 */
record ChangedIds(Map<String, Set<String>> byGroup, Set<String> overflowed) {

  static final int MAX_IDS = 1_000;
  static final ChangedIds NONE = new ChangedIds(Map.of(), Set.of());
  static final ChangedIds ALL =
      new ChangedIds(
          Map.of(), InputTable.ALL.stream().map(InputTable::group).collect(Collectors.toSet()));

  /**
   * Returns an instance with the changed ids of one table group. If they are too many for a query
   * parameter (more than {@link #MAX_IDS}, or half of its maximum length), the whole group counts
   * as changed instead.
   */
  static ChangedIds of(String group, Set<String> ids) {
    boolean fits =
        ids.size() <= MAX_IDS
            && Sql.encodedLength(String.join("\\','", ids)) < Sql.MAX_VALUE_LENGTH / 2;
    return fits
        ? new ChangedIds(Map.of(group, ids), Set.of())
        : new ChangedIds(Map.of(), Set.of(group));
  }

  static ChangedIds sum(Stream<ChangedIds> parts) {
    Map<String, Set<String>> byGroup = new HashMap<>();
    Set<String> overflowed = new HashSet<>();
    parts.forEach(
        part -> {
          overflowed.addAll(part.overflowed);
          part.byGroup.forEach(
              (group, ids) -> byGroup.computeIfAbsent(group, key -> new HashSet<>()).addAll(ids));
        });
    byGroup.forEach((group, ids) -> overflowed.addAll(of(group, ids).overflowed));
    byGroup.keySet().removeAll(overflowed);
    return new ChangedIds(byGroup, overflowed);
  }

  /** Returns whether all changed ids are listed, which means that no group has overflowed. */
  boolean isComplete() {
    return overflowed.isEmpty();
  }

  Set<String> idsOf(String group) {
    return byGroup.getOrDefault(group, Set.of());
  }

  boolean affects(InputTable<?> table) {
    return overflowed.contains(table.group()) || byGroup.containsKey(table.group());
  }

  boolean includes(InputTable<?> table, ModelObject object) {
    return overflowed.contains(table.group()) || idsOf(table.group()).contains(table.idOf(object));
  }

  /** Returns the SQL condition for the objects that {@link #includes} accepts. */
  Sql condition(InputTable<?> table) {
    return overflowed.contains(table.group())
        ? Conditions.ALL
        : Conditions.in(table.idColumn(), idsOf(table.group()));
  }
}
