package dev.hookline.sink.clickhouse;

import dev.hookline.sink.clickhouse.internal.row.JavaTypeResolver;
import dev.hookline.sink.clickhouse.internal.row.RecordFieldWriter;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import java.io.Serializable;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Derives the schema and the row mapper from the components of a Java record. Immutable.
 *
 * <p>Each component becomes a column with its name in snake_case, so {@code String customerId}
 * becomes {@code customer_id String}. A nested record is flattened without a prefix, and JSpecify's
 * {@code @Nullable} makes a column Nullable. The sink's reference lists the default types.
 *
 * @param <R> the record type
 */
public final class RecordMapping<R> implements Serializable {
  private static final long serialVersionUID = 1L;

  private final Class<R> type;

  @SuppressWarnings("serial") // the result of Map.copyOf is serializable
  private final Map<Class<?>, String> byJavaType;

  @SuppressWarnings("serial") // the result of Map.copyOf is serializable
  private final Map<String, String> byColumn;

  private RecordMapping(
      Class<R> type, Map<Class<?>, String> byJavaType, Map<String, String> byColumn) {
    this.type = type;
    this.byJavaType = Map.copyOf(byJavaType);
    this.byColumn = Map.copyOf(byColumn);
  }

  /** Creates a mapping with the default types. */
  public static <R extends Record> RecordMapping<R> of(Class<R> type) {
    return new RecordMapping<>(type, Map.of(), Map.of());
  }

  /**
   * Returns a copy of this mapping that uses the given ClickHouse type for every value of a Java
   * type, including the elements of collections and maps. A primitive type and its wrapper count as
   * the same type.
   */
  public RecordMapping<R> withType(Class<?> javaType, String clickHouseType) {
    Map<Class<?>, String> types = new HashMap<>(byJavaType);
    types.put(JavaTypeResolver.boxed(javaType), clickHouseType);
    return new RecordMapping<>(type, types, byColumn);
  }

  /**
   * Returns a copy of this mapping with a different type for one column.
   *
   * @param column the column's name, in snake_case
   * @param clickHouseType the complete type, including any {@code Nullable} or {@code Array}
   * @throws IllegalArgumentException if the record has no such column
   */
  public RecordMapping<R> withColumnType(String column, String clickHouseType) {
    List<String> names =
        RecordFieldWriter.columns(type).stream().map(RecordFieldWriter::name).toList();
    if (!names.contains(column)) {
      throw new IllegalArgumentException(
          "record %s has no column '%s', only %s".formatted(type.getName(), column, names));
    }
    Map<String, String> types = new HashMap<>(byColumn);
    types.put(column, clickHouseType);
    return new RecordMapping<>(type, byJavaType, types);
  }

  /**
   * Returns the columns in the order of the components.
   *
   * @throws IllegalArgumentException if a component has no ClickHouse type, or two columns have the
   *     same name
   */
  public TableSchema schema() {
    try {
      return new TableSchema(RecordFieldWriter.columns(type).stream().map(this::column).toList());
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("record " + type.getName() + ": " + e.getMessage(), e);
    }
  }

  /** Returns a row mapper that writes the columns of {@link #schema()}. */
  public RowMapper<R> rowMapper() {
    return new RecordFieldWriter<>(type);
  }

  /**
   * Returns a new validator for a sink with the default {@code maxBlockBytes}. For other sinks use
   * {@link ClickHouseSink#validator()}.
   */
  public RowValidator<R> validator() {
    return RowValidator.of(schema(), rowMapper(), BlockLimits.DEFAULT.maxBytes());
  }

  private Column column(RecordComponent component) {
    String name = RecordFieldWriter.name(component);
    String override = byColumn.get(name);
    return Column.of(
        name, override != null ? override : new JavaTypeResolver(byJavaType).of(component));
  }
}
