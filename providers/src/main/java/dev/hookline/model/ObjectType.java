package dev.hookline.model;

import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A kind of {@link ModelObject}: its Java record class, and the ClickHouse table that stores it.
 * Each column is named after a record component, in snake_case. Nested records are flattened
 * without a prefix.
 */
public record ObjectType(Class<? extends ModelObject> type, String table) {
  /**
   * A column of an object table.
   *
   * @param type String, long, Long, boolean, Instant, or List (of strings)
   */
  public record Column(String name, Class<?> type, boolean nullable) {}

  private record Component(Column column, RecordComponent accessor) {}

  private static final ClassValue<List<Component>> COMPONENTS =
      new ClassValue<>() {
        @Override
        protected List<Component> computeValue(Class<?> record) {
          List<Component> components = new ArrayList<>();
          for (RecordComponent component : record.getRecordComponents()) {
            String name = component.getName().replaceAll("[A-Z]", "_$0").toLowerCase(Locale.ROOT);
            boolean nullable = component.getAnnotatedType().isAnnotationPresent(Nullable.class);
            components.add(
                new Component(new Column(name, component.getType(), nullable), component));
          }
          return List.copyOf(components);
        }
      };

  /**
   * Returns the table's columns, in the order in which the Java record declares them. The {@code
   * ingest_block} column, which the sink adds, is not included.
   */
  public List<Column> columns() {
    return columnsOf(type);
  }

  /** Returns a column for each component of a Java record, with nested records flattened. */
  public static List<Column> columnsOf(Class<?> type) {
    List<Column> columns = new ArrayList<>();
    addColumns(type, columns);
    return List.copyOf(columns);
  }

  /** Returns an object's values by column name, in the order of {@link #columns}. */
  public Map<String, @Nullable Object> row(ModelObject object) {
    Map<String, @Nullable Object> row = new LinkedHashMap<>();
    visitValues(type.cast(object), (column, value) -> row.put(column.name(), value));
    return row;
  }

  /**
   * Returns a copy of an object in which each field is replaced by the result of {@code newValue}.
   * A nested record is passed to {@code newValue} whole, not field by field.
   */
  public ModelObject copy(
      ModelObject object, BiFunction<Column, @Nullable Object, @Nullable Object> newValue) {
    List<@Nullable Object> values = new ArrayList<>();
    List<Class<?>> types = new ArrayList<>();
    try {
      for (Component component : COMPONENTS.get(type)) {
        Object value = component.accessor().getAccessor().invoke(object);
        values.add(newValue.apply(component.column(), value));
        types.add(component.column().type());
      }
      return type.getConstructor(types.toArray(Class<?>[]::new)).newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot copy a row of " + table, e);
    }
  }

  private static void addColumns(Class<?> record, List<Column> columns) {
    for (Component component : COMPONENTS.get(record)) {
      if (component.column().type().isRecord()) {
        addColumns(component.column().type(), columns);
      } else {
        columns.add(component.column());
      }
    }
  }

  /**
   * Passes each column of a Java record and its value to the visitor, in the order of {@link
   * #columnsOf}.
   */
  public static void visitValues(Object record, BiConsumer<Column, @Nullable Object> visitor) {
    for (Component component : COMPONENTS.get(record.getClass())) {
      Object value;
      try {
        value = component.accessor().getAccessor().invoke(record);
      } catch (ReflectiveOperationException e) {
        throw new IllegalStateException("cannot read " + component.accessor(), e);
      }
      if (value instanceof Record) {
        visitValues(value, visitor);
      } else {
        visitor.accept(component.column(), value);
      }
    }
  }
}
