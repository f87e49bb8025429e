package dev.hookline.schema.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.model.ModelObject;
import dev.hookline.model.ObjectType;
import dev.hookline.model.ObjectTypes;
import dev.hookline.model.Origin;
import dev.hookline.model.Placeholders;
import java.io.ByteArrayOutputStream;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;

/** A table of objects: the columns of its record, and the sorting key that the server reports. */
public final class ObjectTable {

  /**
   * What identifies a row and its content.
   *
   * @param key the sorting key as an SQL tuple, such as {@code ('acme', 'github', 7)}
   * @param checksum the CRC-32 of all columns that follow from the row's event alone
   * @param isErased whether a column has the placeholder of an erased person
   */
  public record Digest(String key, Origin origin, long checksum, boolean isErased) {}

  private final ObjectType type;
  private final List<ObjectType.Column> columns;
  private final List<ObjectType.Column> comparedColumns;
  private final List<ObjectType.Column> key;

  private ObjectTable(ObjectType type, List<String> key) {
    this.type = type;
    this.columns = type.columns();
    this.comparedColumns =
        columns.stream()
            .filter(column -> !column.name().equals(ConfidentialIssues.PARENT_TITLE))
            .toList();
    Map<String, ObjectType.Column> byName = new HashMap<>();
    columns.forEach(column -> byName.put(column.name(), column));
    if (!byName.keySet().containsAll(key)) {
      throw HooklineException.error(
          "the sorting key of %s must consist of its record's columns; got %s"
              .formatted(type.table(), key));
    }
    this.key = key.stream().map(byName::get).toList();
  }

  /**
   * Reads all tables of the client's database, in the order of {@link ObjectTypes}.
   *
   * @throws HooklineException if a table is missing
   */
  public static Map<ObjectType, ObjectTable> all(ClickHouseClient clickHouse) {
    record Table(String name, String sortingKey) {}
    Sql sql =
        Sql.of("SELECT name, sorting_key FROM system.tables WHERE database = currentDatabase()");
    Map<String, String> keys = new HashMap<>();
    clickHouse.forEach(sql, Table.class, table -> keys.put(table.name(), table.sortingKey()));
    Map<ObjectType, ObjectTable> tables = new LinkedHashMap<>();
    for (ObjectType type : ObjectTypes.all()) {
      String key = keys.get(type.table());
      if (key == null) {
        throw HooklineException.error(
            "the table " + type.table() + " does not exist: run 'hookline migrate'");
      }
      tables.put(type, new ObjectTable(type, List.of(key.replace("`", "").split(", ", -1))));
    }
    return tables;
  }

  /** Returns the table's name. */
  public String name() {
    return type.table();
  }

  /** Returns the record's columns, separated by commas. */
  public String columns() {
    return names(columns);
  }

  /** Returns the columns of the sorting key, separated by commas. */
  public String key() {
    return names(key);
  }

  /** Writes an object in RowBinary, in the order of {@link #columns}. */
  public void write(ModelObject object, ByteArrayOutputStream out) {
    Map<String, @Nullable Object> row = type.row(object);
    for (ObjectType.Column column : columns) {
      Object value = row.get(column.name());
      if (column.nullable()) {
        RowBinary.write(value == null, out);
      }
      if (value != null) {
        RowBinary.write(value, out);
      }
    }
  }

  /** Returns the digest that the object's row has. */
  public Digest digest(ModelObject object) {
    return digest(type.row(object), object.origin());
  }

  /**
   * Returns the SQL condition that a row has one of these keys.
   *
   * @param keys each as in {@link Digest#key}; together within {@link Sql#MAX_VALUE_LENGTH}
   */
  public Sql hasKeyIn(Collection<String> keys) {
    String types = key.stream().map(ObjectTable::parameterType).collect(Collectors.joining(", "));
    // The keys are literals already, so they bypass the escaping of Sql.bind.
    return new Sql(
        "(%s) IN {keys:Array(Tuple(%s))}".formatted(names(key), types),
        Map.of("keys", "[" + String.join(",", keys) + "]"));
  }

  private static String parameterType(ObjectType.Column column) {
    if (column.type() == Instant.class) {
      return "DateTime64(3, 'UTC')";
    } else if (column.type() == boolean.class) {
      return "Bool";
    }
    return column.type() == long.class ? "UInt64" : "String";
  }

  /** Passes the digest of each deduplicated row that meets an SQL condition. */
  public void readDigests(ClickHouseClient clickHouse, Sql condition, Consumer<Digest> reader) {
    String select =
        "SELECT %s FROM %s FINAL WHERE %s".formatted(columns(), name(), condition.text());
    clickHouse.forEach(
        new Sql(select, condition.parameters()),
        JsonNode.class,
        json -> {
          Map<String, @Nullable Object> row = new HashMap<>();
          columns.forEach(
              column -> row.put(column.name(), parse(json.get(column.name()), column.type())));
          Origin origin =
              new Origin(
                  (String) row.get("org"),
                  (String) row.get("source"),
                  (String) row.get("event_id"),
                  (Long) row.get("version"));
          reader.accept(digest(row, origin));
        });
  }

  private static @Nullable Object parse(JsonNode value, Class<?> type) {
    if (value.isNull()) {
      return null;
    } else if (value.isArray()) {
      return value.valueStream().map(JsonNode::asText).toList();
    } else if (type == Instant.class) {
      return Instant.parse(value.asText());
    } else if (type == long.class || type == Long.class) {
      return Long.parseUnsignedLong(value.asText());
    }
    return value.isBoolean() ? value.asBoolean() : value.asText();
  }

  private Digest digest(Map<String, @Nullable Object> row, Origin origin) {
    CRC32 checksum = new CRC32();
    String content = tuple(comparedColumns, row);
    checksum.update(content.getBytes(UTF_8));
    return new Digest(tuple(key, row), origin, checksum.getValue(), Placeholders.occursIn(content));
  }

  private static String tuple(List<ObjectType.Column> columns, Map<String, @Nullable Object> row) {
    StringJoiner tuple = new StringJoiner(", ", "(", ")");
    columns.forEach(column -> tuple.add(Literals.of(row.get(column.name()))));
    return tuple.toString();
  }

  private static String names(List<ObjectType.Column> columns) {
    return columns.stream().map(ObjectType.Column::name).collect(Collectors.joining(", "));
  }
}
