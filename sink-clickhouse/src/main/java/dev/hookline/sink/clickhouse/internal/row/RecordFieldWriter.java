package dev.hookline.sink.clickhouse.internal.row;

import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.RowWriter;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Writes the components of a record through method handles, without boxing. Thread-safe.
 *
 * @param <R> the record
 */
public final class RecordFieldWriter<R> implements RowMapper<R> {
  private static final long serialVersionUID = 1L;
  private static final Pattern WORD_START =
      Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])");
  private static final Set<Class<?>> INTEGERS =
      Set.of(byte.class, short.class, int.class, long.class);

  /** Writes one component. */
  private interface Field {
    void write(Object owner, RowWriter row) throws Throwable;
  }

  private final Class<R> type;

  /** Created on first use, because method handles are not serializable. */
  private transient volatile @Nullable Field fields;

  /** Creates the mapper of a record. */
  public RecordFieldWriter(Class<R> type) {
    this.type = type;
  }

  /**
   * Returns the components that are columns. A nested record is replaced by its own components.
   *
   * @throws IllegalArgumentException if a nested record is nullable or contains itself
   */
  public static List<RecordComponent> columns(Class<?> type) {
    List<RecordComponent> columns = new ArrayList<>();
    collect(type, new HashSet<>(), columns);
    return columns;
  }

  private static void collect(Class<?> type, Set<Class<?>> seen, List<RecordComponent> columns) {
    if (!seen.add(type)) {
      throw new IllegalArgumentException(
          type.getName() + " is nested twice, so its columns would have the same names");
    }
    for (RecordComponent component : type.getRecordComponents()) {
      if (!component.getType().isRecord()) {
        columns.add(component);
      } else if (component.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
        throw new IllegalArgumentException(
            "the nested record '%s' must not be @Nullable: annotate its components instead"
                .formatted(component.getName()));
      } else {
        collect(component.getType(), seen, columns);
      }
    }
  }

  /** Returns a component's name in snake_case. */
  public static String name(RecordComponent component) {
    return WORD_START.matcher(component.getName()).replaceAll("_").toLowerCase(Locale.ROOT);
  }

  @Override
  public void map(R value, RowWriter row) {
    Field writer = fields;
    if (writer == null) {
      writer = fieldsOf(type);
      fields = writer;
    }
    try {
      writer.write(value, row);
    } catch (RuntimeException | Error e) {
      throw e;
    } catch (Throwable e) {
      throw new IllegalStateException("an accessor of " + type.getName() + " failed", e);
    }
  }

  private static Field fieldsOf(Class<?> type) {
    Field[] components =
        Arrays.stream(type.getRecordComponents())
            .map(RecordFieldWriter::field)
            .toArray(Field[]::new);
    return (owner, row) -> {
      for (Field field : components) {
        field.write(owner, row);
      }
    };
  }

  private static Field field(RecordComponent component) {
    String column = name(component);
    Class<?> type = component.getType();
    if (INTEGERS.contains(type)) {
      MethodHandle getter = getter(component, long.class);
      return (owner, row) -> row.integer(column, (long) getter.invokeExact(owner));
    }
    if (type == float.class || type == double.class) {
      MethodHandle getter = getter(component, double.class);
      return (owner, row) -> row.float64(column, (double) getter.invokeExact(owner));
    }
    MethodHandle getter = getter(component, Object.class);
    if (!type.isRecord()) {
      return (owner, row) -> row.value(column, (Object) getter.invokeExact(owner));
    }
    Field nested = fieldsOf(type);
    return (owner, row) -> {
      Object value = (Object) getter.invokeExact(owner);
      if (value == null) {
        throw new InvalidRowException(
            column, type.getSimpleName(), null, "a nested record is required", owner);
      }
      nested.write(value, row);
    };
  }

  private static MethodHandle getter(RecordComponent component, Class<?> result) {
    Method accessor = component.getAccessor();
    // The record need not be public.
    accessor.trySetAccessible();
    try {
      return MethodHandles.lookup()
          .unreflect(accessor)
          .asType(MethodType.methodType(result, Object.class));
    } catch (IllegalAccessException e) {
      throw new IllegalArgumentException(accessor + " is not accessible: open its package", e);
    }
  }
}
