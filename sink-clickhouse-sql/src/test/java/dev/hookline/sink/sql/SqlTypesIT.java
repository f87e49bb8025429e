package dev.hookline.sink.sql;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.flink.runtime.testutils.MiniClusterResourceConfiguration;
import org.apache.flink.test.junit5.MiniClusterExtension;
import org.apache.flink.types.Row;
import org.apache.flink.types.RowKind;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes each type of Flink SQL, and compares it with the text that ClickHouse shows. */
class SqlTypesIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  @RegisterExtension
  static final MiniClusterExtension FLINK =
      new MiniClusterExtension(
          new MiniClusterResourceConfiguration.Builder().setNumberSlotsPerTaskManager(2).build());

  /** Flink's type, the value, ClickHouse's type, and the stored value. */
  private static final List<String[]> VALUES =
      """
      BOOLEAN | TRUE | Bool | true
      BOOLEAN | TRUE | UInt8 | 1
      TINYINT | -128 | Int8 | -128
      SMALLINT | 32767 | UInt16 | 32767
      INT | -5 | Decimal(9, 2) | -5
      INT | NULL | Nullable(Int32) | NULL
      BIGINT | 9223372036854775807 | SimpleAggregateFunction(max, Int128) | 9223372036854775807
      FLOAT | 1.5 | Float32 | 1.5
      DOUBLE | 0.1 | Float64 | 0.1
      DECIMAL(38, 2) | -12.34 | Decimal(18, 4) | -12.34
      DECIMAL(20, 0) | '18446744073709551615' | UInt64 | 18446744073709551615
      STRING | 'é日😀' | LowCardinality(Nullable(String)) | é日😀
      CHAR(2) | 'de' | FixedString(2) | de
      STRING | 'b' | Enum8('a' = 1, 'b' = 2) | b
      STRING | '61F0C404-5CB3-11E7-907B-A6006AD3DBA0' | UUID | 61f0c404-5cb3-11e7-907b-a6006ad3dba0
      STRING | '10.0.0.1' | IPv4 | 10.0.0.1
      STRING | '10.0.0.1' | IPv6 | ::ffff:10.0.0.1
      STRING | '{"a":1}' | JSON(a UInt8) | {"a":1}
      STRING | '{"a":1}' | Nullable(JSON) | {"a":1}
      STRING | NULL | Nullable(JSON) | NULL
      STRING | 'b' | Enum16('it\\'s' = -3, 'b' = 2) | b
      DATE | '2026-07-01' | Date | 2026-07-01
      TIME | '23:59:58' | Time | 23:59:58
      STRING | 'a' | LowCardinality(String) | a
      ROW<a INT> | ROW(1) | Nullable(Tuple(a Int32)) | (1)
      BYTES | x'4142' | String | AB
      DATE | '1969-12-31' | Date32 | 1969-12-31
      TIME | '23:59:58' | Time64(3) | 23:59:58.000
      TIMESTAMP(6) | '1969-12-31 23:59:59.123456' | DateTime64(6) | 1969-12-31 23:59:59.123456
      TIMESTAMP(3) | '2026-07-01 12:00:00' | DateTime('Asia/Tokyo') | 2026-07-01 12:00:00
      TIMESTAMP_LTZ(3) | '2026-07-01 12:00:00' | DateTime('Asia/Tokyo') | 2026-07-01 21:00:00
      ARRAY<INT> | ARRAY[1, CAST(NULL AS INT)] | Array(Nullable(Int32)) | [1,NULL]
      MAP<STRING, ARRAY<INT>> | MAP['a', ARRAY[1]] | Map(LowCardinality(String), Array(UInt8)) | {'a':[1]}
      ROW<a INT, b INT> | ROW(1, 2) | Tuple(b Int32, a Int32) | (2,1)
      ARRAY<ROW<a INT, b STRING>> | ARRAY[ROW(1, 'x')] | Array(Tuple(Int32, String)) | [(1,'x')]
      """
          .lines()
          .map(line -> line.split(" \\| ", -1))
          .toList();

  private static final String SETTINGS = SqlSession.WINDOW + ", enable_nullable_tuple_type = 1";
  private static final String INSERT = "INSERT INTO t SELECT " + each("CAST(%3$s AS %2$s)");

  @AutoClose private final SqlSession session = new SqlSession(STACK.clickHouse(), "streaming");

  @Test
  void storesEachValue() throws Exception {
    create(each("%1$s %4$s"));
    session.declare(each("%1$s %2$s"));

    session.run(INSERT);

    assertThat(
            session.clickHouse(
                "SELECT arrayJoin([" + each("ifNull(toString(%1$s), 'NULL')") + "]) FROM shop.t"))
        .isEqualTo(VALUES.stream().map(value -> value[3]).toList());
  }

  @Test
  void aDeleteNeedsNoValueOfAnyType() throws Exception {
    session.clickHouse(
        "CREATE TABLE shop.t (id Int32, %s, v UInt64, d UInt8, ingest_block UUID) ENGINE = ReplacingMergeTree(v, d) ORDER BY id"
                .formatted(each("%1$s %4$s"))
            + SETTINGS);
    session.declare("id INT PRIMARY KEY NOT ENFORCED, " + each("%1$s %2$s"));
    session.declareChanges(Row.of(1, 0), Row.of(2, 0), Row.ofKind(RowKind.DELETE, 1, null));

    session.run(
        "INSERT INTO t SELECT id, %s FROM changes"
            .formatted(each("CASE WHEN n = 0 THEN CAST(%3$s AS %2$s) END")));

    assertThat(session.clickHouse("SELECT id FROM shop.t FINAL")).containsExactly("2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", PRIMARY KEY (c3, c11) NOT ENFORCED"})
  void theSuggestedTableHoldsEachType(String key) throws Exception {
    session.declare(each("%1$s %2$s") + key);

    assertThatThrownBy(() -> session.run(INSERT))
        .rootCause()
        .satisfies(
            error -> session.clickHouse(error.getMessage().replaceFirst(".*CREATE", "CREATE")));
    session.run(INSERT);

    assertThat(session.clickHouse("SELECT c11 FROM shop.t")).containsExactly("é日😀");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          INT | NULL | Int32 | only Nullable columns hold null
          STRING | '1-1-1-1-1' | UUID | a UUID has groups of
          TIMESTAMP(0) | '2026-03-08 02:00:00' | DateTime('America/Chicago') | 2026-03-08T02:00 does not exist in America/Chicago
          """)
  void anInvalidValueFailsTheJob(String flinkType, String value, String type, String reason) {
    create("c " + type);
    session.declare("c " + flinkType);

    assertThatThrownBy(
            () -> session.run("INSERT INTO t SELECT CAST(%s AS %s)".formatted(value, flinkType)))
        .hasStackTraceContaining("column 'c' " + type + " cannot hold")
        .hasStackTraceContaining(reason);
  }

  private void create(String columns) {
    session.clickHouse(
        "CREATE TABLE shop.t ("
            + columns
            + ", ingest_block UUID) ENGINE = MergeTree ORDER BY ()"
            + SETTINGS);
  }

  /** Formats the column's name, Flink's type, the value and ClickHouse's type of each line. */
  private static String each(String format) {
    return IntStream.range(0, VALUES.size())
        .mapToObj(
            i -> format.formatted("c" + i, VALUES.get(i)[0], VALUES.get(i)[1], VALUES.get(i)[2]))
        .collect(joining(", "));
  }
}
