package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.schema.objects.RowBinary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/**
 * Reads the newest version of an organisation's objects. Equal field values are interned to save
 * heap.
 */
final class ObjectReader {

  /**
   * The estimated heap size of one object, including the data that the delivery rules derive from
   * it, as measured with a class histogram of the worker. Strings are counted separately.
   */
  private static final int OBJECT_BYTES = 500;

  private static final int STRING_BYTES = 48;

  private final ClickHouseClient clickHouse;
  private final String org;
  private final LongConsumer heap;
  private final Map<Object, Object> shared = new HashMap<>();

  /**
   * Creates a reader for one organisation.
   *
   * @param heap is called during each read with the estimated number of bytes just allocated
   */
  ObjectReader(ClickHouseClient clickHouse, String org, LongConsumer heap) {
    this.clickHouse = clickHouse;
    this.org = org;
    this.heap = heap;
  }

  /** Returns a query for some columns of the objects that meet a condition. */
  Sql select(String columns, Class<? extends ModelObject> type, Sql condition) {
    String query = "SELECT %s FROM %s FINAL WHERE org = {org:String} AND (%s)";
    return Conditions.format(query, columns, InputTable.of(type).name(), condition)
        .bind("org", org);
  }

  <T extends ModelObject> List<T> read(Class<T> type, Sql condition) {
    List<T> objects = new ArrayList<>();
    Sql query = select(String.join(", ", InputTable.of(type).columns()), type, condition);
    clickHouse.binaryRows(
        type == DeploymentReport.class ? ReportSelection.withHolders(query) : query,
        in -> {
          heap.accept(OBJECT_BYTES);
          objects.add(RowBinary.read(type, in, this::intern));
        });
    return objects;
  }

  <T extends ModelObject> Map<RepositoryKey, List<T>> byRepository(Class<T> type, Sql condition) {
    return read(type, condition).stream().collect(Collectors.groupingBy(RepositoryKey::of));
  }

  /**
   * Runs a query and returns its first column. The parameter {@code org} is bound automatically.
   */
  List<String> strings(Sql query) {
    return clickHouse.strings(query.bind("org", org));
  }

  private Object intern(Object value) {
    if (value instanceof Long || value instanceof Boolean || value instanceof Origin) {
      return value;
    }
    Object known = shared.putIfAbsent(value, value);
    if (known == null && value instanceof String text) {
      heap.accept(STRING_BYTES + (long) text.length());
    }
    return known == null ? value : known;
  }
}
