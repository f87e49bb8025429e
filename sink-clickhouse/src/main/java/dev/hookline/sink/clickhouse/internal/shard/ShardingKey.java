package dev.hookline.sink.clickhouse.internal.shard;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.internal.row.CodecResolver;
import dev.hookline.sink.clickhouse.internal.row.ParsedType;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.function.LongBinaryOperator;
import java.util.function.ToLongFunction;

/**
 * Computes the sharding key of a Distributed table. It reads the encoded row, in which a value of
 * fixed size has the same bytes as in the server's memory. The rules are those of ClickHouse's
 * {@code FunctionsHashing.h} and {@code createBlockSelector.cpp}.
 *
 * @param schema the columns that the sink writes
 * @param storedTypes the types of the Distributed table's columns, by name
 */
public record ShardingKey(TableSchema schema, Map<String, String> storedTypes) {

  private static final HashFunction SIP_HASH = Hashing.sipHash24(0, 0);
  private static final String INTEGER = "U?Int(8|16|32|64)";

  /** The types that cityHash64 hashes as a number. */
  private static final String NUMBER = INTEGER + "|Enum8|Enum16|Bool|Date|Date32|DateTime|IPv4";

  private static final String BYTES = "String|FixedString|UUID|IPv6|DateTime64|U?Int(128|256)";

  /**
   * Compiles an expression in the server's notation.
   *
   * @return the key of the row that an encoder has just encoded, as an unsigned number
   * @throws IllegalArgumentException if the expression is not supported
   */
  public ToLongFunction<RowEncoder<?>> compile(String expression) {
    if (!expression.matches("(cityHash64|sipHash64)\\([^()]+\\)")) {
      int index = indexOf(expression, INTEGER);
      boolean signed = !typeName(index).startsWith("U");
      return row -> signed ? signExtended(row.column(index)) : zeroExtended(row.column(index));
    }
    ParsedType call = ParsedType.parse(expression);
    boolean city = call.name().equals("cityHash64");
    LongBinaryOperator combine =
        city
            ? CityHash::combine
            : (a, b) -> SIP_HASH.newHasher().putLong(a).putLong(b).hash().asLong();
    return call.arguments().stream()
        .map(column -> hash(indexOf(column, NUMBER + "|" + BYTES), city))
        .reduce((a, b) -> row -> combine.applyAsLong(a.applyAsLong(row), b.applyAsLong(row)))
        .orElseThrow();
  }

  private ToLongFunction<RowEncoder<?>> hash(int column, boolean city) {
    if (city && typeName(column).matches(NUMBER)) {
      return row -> intHash64(zeroExtended(row.column(column)));
    }
    boolean hasLength = typeName(column).equals("String");
    return row -> {
      ByteBuffer bytes = hasLength ? withoutLength(row.column(column)) : row.column(column);
      return city ? CityHash.hash(bytes) : SIP_HASH.hashBytes(bytes).asLong();
    };
  }

  private static long intHash64(long value) {
    long x = value ^ 0x4CF2D2BAAE6DA887L;
    x = (x ^ (x >>> 33)) * 0xff51afd7ed558ccdL;
    x = (x ^ (x >>> 33)) * 0xc4ceb9fe1a85ec53L;
    return x ^ (x >>> 33);
  }

  /**
   * Skips a string's length prefix, a varint in which every byte but the last has its highest bit
   * set.
   */
  private static ByteBuffer withoutLength(ByteBuffer string) {
    int last = 0;
    while (string.get(last) < 0) {
      last++;
    }
    return string.position(last + 1).slice().order(ByteOrder.LITTLE_ENDIAN);
  }

  private static long zeroExtended(ByteBuffer number) {
    long value = 0;
    for (int i = number.limit() - 1; i >= 0; i--) {
      value = (value << 8) | Byte.toUnsignedLong(number.get(i));
    }
    return value;
  }

  /** The server widens a small integer to 32 bits, and then reads it as unsigned. */
  private static long signExtended(ByteBuffer number) {
    return switch (number.limit()) {
      case 1 -> Integer.toUnsignedLong(number.get(0));
      case 2 -> Integer.toUnsignedLong(number.getShort(0));
      default -> zeroExtended(number);
    };
  }

  private int indexOf(String column, String typeNames) {
    String name = column.replace("`", "");
    int index = schema.columns().stream().map(Column::name).toList().indexOf(name);
    if (index < 0 || !storedTypes.containsKey(name)) {
      throw new IllegalArgumentException(column + " is no column that the sink writes");
    }
    String written = CodecResolver.valueType(schema.columns().get(index).type());
    String stored = CodecResolver.valueType(storedTypes.get(name));
    // An enum may have more values in the table, because they do not change the existing numbers.
    boolean sameBytes =
        written.startsWith("Enum") ? stored.startsWith(typeName(index)) : stored.equals(written);
    if (!sameBytes) {
      throw new IllegalArgumentException(
          "%s is %s, and the sink must declare that type instead of %s"
              .formatted(column, stored, written));
    }
    if (!typeName(index).matches(typeNames)) {
      throw new IllegalArgumentException(column + " has the type " + stored);
    }
    return index;
  }

  private String typeName(int column) {
    return ParsedType.parse(CodecResolver.valueType(schema.columns().get(column).type())).name();
  }
}
