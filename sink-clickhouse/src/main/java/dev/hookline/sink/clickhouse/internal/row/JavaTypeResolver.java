package dev.hookline.sink.clickhouse.internal.row;

import static java.util.Map.entry;

import java.lang.invoke.MethodType;
import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.net.InetAddress;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Finds the ClickHouse type of a record's component.
 *
 * @param overrides types that replace the defaults; the keys are {@linkplain #boxed boxed}
 */
public record JavaTypeResolver(Map<Class<?>, String> overrides) {
  private static final String TIME = "DateTime64(3, 'UTC')";
  private static final Map<Class<?>, String> DEFAULTS =
      Map.ofEntries(
          entry(String.class, "String"),
          entry(byte[].class, "String"),
          entry(Boolean.class, "Bool"),
          entry(Byte.class, "Int8"),
          entry(Short.class, "Int16"),
          entry(Integer.class, "Int32"),
          entry(Long.class, "Int64"),
          entry(Float.class, "Float32"),
          entry(Double.class, "Float64"),
          entry(UUID.class, "UUID"),
          entry(InetAddress.class, "IPv6"),
          entry(LocalDate.class, "Date32"),
          entry(LocalTime.class, "Time64(3)"),
          entry(Instant.class, TIME),
          entry(OffsetDateTime.class, TIME),
          entry(ZonedDateTime.class, TIME));

  /** Returns the wrapper of a primitive type, and any other type unchanged. */
  public static Class<?> boxed(Class<?> type) {
    return MethodType.methodType(type).wrap().returnType();
  }

  /**
   * Returns the type of a component's column.
   *
   * @throws IllegalArgumentException if there is none
   */
  public String of(RecordComponent component) {
    return of(component.getAnnotatedType(), component);
  }

  private String of(AnnotatedType type, RecordComponent component) {
    String plain = withoutNull(type, component);
    return type.isAnnotationPresent(Nullable.class) ? "Nullable(" + plain + ")" : plain;
  }

  private String withoutNull(AnnotatedType type, RecordComponent component) {
    if (type instanceof AnnotatedParameterizedType generic) {
      Class<?> raw = (Class<?>) ((ParameterizedType) generic.getType()).getRawType();
      AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
      if (Collection.class.isAssignableFrom(raw) && arguments.length == 1) {
        return "Array(" + of(arguments[0], component) + ")";
      }
      if (Map.class.isAssignableFrom(raw) && arguments.length == 2) {
        return "Map(" + of(arguments[0], component) + ", " + of(arguments[1], component) + ")";
      }
    } else if (type.getType() instanceof Class<?> plain) {
      String clickHouseType = overrides.getOrDefault(boxed(plain), DEFAULTS.get(boxed(plain)));
      if (clickHouseType != null) {
        return clickHouseType;
      }
      if (plain.isEnum()) {
        return "String";
      }
    }
    throw new IllegalArgumentException(
        "component '%s' has no ClickHouse type for %s: use withType or withColumnType"
            .formatted(component.getName(), type.getType().getTypeName()));
  }
}
