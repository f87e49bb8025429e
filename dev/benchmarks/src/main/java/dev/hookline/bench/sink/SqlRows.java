package dev.hookline.bench.sink;

import dev.hookline.provider.NormalizedEvent;
import dev.hookline.sink.clickhouse.RowWriter;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.flink.api.common.functions.MapFunction;
import org.apache.flink.table.data.GenericArrayData;
import org.apache.flink.table.data.GenericMapData;
import org.apache.flink.table.data.GenericRowData;
import org.apache.flink.table.data.RowData;
import org.apache.flink.table.data.StringData;
import org.apache.flink.table.data.TimestampData;
import org.apache.flink.table.runtime.typeutils.InternalTypeInfo;
import org.apache.flink.table.types.logical.utils.LogicalTypeParser;

/**
 * Converts events to Flink's internal {@link RowData}. Like {@link JdbcRow}, it acts as a dynamic
 * proxy for {@link RowWriter}.
 */
final class SqlRows implements MapFunction<NormalizedEvent, RowData>, InvocationHandler {
  private static final long serialVersionUID = 1L;

  private final RowSize size;
  private transient RowWriter writer;
  private transient GenericRowData row;
  private int nextField;

  SqlRows(RowSize size) {
    this.size = size;
  }

  InternalTypeInfo<RowData> type() {
    String type =
        size.schema().columns().stream()
            .map(column -> column.name() + " " + flinkType(column.type()))
            .collect(Collectors.joining(", ", "ROW<", ">"));
    return InternalTypeInfo.of(LogicalTypeParser.parse(type, getClass().getClassLoader()));
  }

  private static String flinkType(String type) {
    return switch (type) {
      case "DateTime64(3, 'UTC')" -> "TIMESTAMP_LTZ(3)";
      case "Map(LowCardinality(String), Int64)" -> "MAP<STRING, BIGINT>";
      case "Array(Int64)" -> "ARRAY<BIGINT>";
      default -> type.contains("String") ? "STRING" : "BIGINT";
    };
  }

  @Override
  public RowData map(NormalizedEvent event) {
    if (writer == null) {
      Class<?>[] types = {RowWriter.class};
      writer = (RowWriter) Proxy.newProxyInstance(getClass().getClassLoader(), types, this);
      row = new GenericRowData(size.schema().columns().size());
    }
    nextField = 0;
    size.write(event, writer);
    return row;
  }

  @Override
  public Object invoke(Object proxy, Method method, Object[] arguments) {
    row.setField(nextField++, internal(arguments[1]));
    return proxy;
  }

  private static Object internal(Object value) {
    if (value instanceof Long) {
      return value;
    } else if (value instanceof String text) {
      return StringData.fromString(text);
    } else if (value instanceof byte[] utf8) {
      return StringData.fromBytes(utf8);
    } else if (value instanceof Instant time) {
      return TimestampData.fromInstant(time);
    } else if (value instanceof List<?> numbers) {
      return new GenericArrayData(numbers.toArray());
    }
    Map<Object, Object> map = new HashMap<>();
    ((Map<?, ?>) value).forEach((key, number) -> map.put(internal(key), number));
    return new GenericMapData(map);
  }
}
