package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.ModelObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * An in-memory copy of the objects that match a set of SQL conditions. A refresh leaves unchanged
 * objects at their position in the list.
 */
final class ObjectCache {

  /**
   * The changes made by a refresh. For an updated object, the old version is in {@code removed} and
   * the new version in {@code added}.
   */
  record Delta(List<ModelObject> removed, List<ModelObject> added) {
    boolean isEmpty() {
      return removed.isEmpty() && added.isEmpty();
    }
  }

  private final Map<Class<?>, List<ModelObject>> byType = new LinkedHashMap<>();

  /**
   * Reads the objects with the changed ids again. If a query fails, the copy stays as it was.
   *
   * @param conditions which objects of each type belong in the copy
   */
  Delta refresh(
      ObjectReader reader, Map<Class<? extends ModelObject>, Sql> conditions, ChangedIds changed) {
    Map<InputTable<?>, List<? extends ModelObject>> current = new LinkedHashMap<>();
    conditions.forEach(
        (type, condition) -> {
          InputTable<?> table = InputTable.of(type);
          if (changed.affects(table)) {
            current.put(
                table, reader.read(type, Conditions.and(condition, changed.condition(table))));
          }
        });
    Delta delta = new Delta(new ArrayList<>(), new ArrayList<>());
    current.forEach((table, objects) -> replace(table, objects, changed, delta));
    return delta;
  }

  List<ModelObject> all() {
    List<ModelObject> objects = new ArrayList<>();
    byType.values().forEach(objects::addAll);
    return objects;
  }

  int size() {
    return byType.values().stream().mapToInt(List::size).sum();
  }

  private void replace(
      InputTable<?> table, List<? extends ModelObject> current, ChangedIds changed, Delta delta) {
    List<ModelObject> cached = byType.computeIfAbsent(table.type(), type -> new ArrayList<>());
    Collection<ModelObject> added =
        cached.isEmpty() ? new ArrayList<>(current) : new LinkedHashSet<>(current);
    cached.removeIf(
        object -> {
          boolean isOutdated = changed.includes(table, object) && !added.remove(object);
          return isOutdated && delta.removed().add(object);
        });
    cached.addAll(added);
    delta.added().addAll(added);
  }
}
