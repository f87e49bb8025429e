package dev.hookline.sink.clickhouse.internal.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.InvalidRowException;
import dev.hookline.sink.clickhouse.RowMapper;
import dev.hookline.sink.clickhouse.TableSchema;
import dev.hookline.sink.clickhouse.TestServer;
import dev.hookline.sink.clickhouse.internal.block.BlockAssembler;
import dev.hookline.sink.clickhouse.internal.block.BlockToken;
import dev.hookline.sink.clickhouse.internal.block.SealedBlock;
import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.block.TestBlocks;
import dev.hookline.sink.clickhouse.internal.client.InsertOutcome;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import dev.hookline.sink.clickhouse.internal.settings.BlockLimits;
import dev.hookline.sink.clickhouse.internal.settings.TargetTable;
import dev.hookline.standalone.servers.clickhouse.ClickHouseServer;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tuple;

/**
 * Writes every supported type to a real server, and compares the server's string for each value.
 */
abstract class EveryTypeContract {
  private static TestServer server;
  private static int tables;

  /** Connects to the server; call before the first test. */
  static void connect(ClickHouseServer clickHouse) {
    server = new TestServer(clickHouse);
  }

  /** Disconnects; call after the last test. */
  static void disconnect() {
    server.close();
    server = null;
  }

  /** Column types, and rows with a value for each column. */
  record Table(List<TypeSpec> specs, List<List<Object>> rows) {}

  @Property(seed = "1", tries = 40, shrinking = ShrinkingMode.OFF)
  void everyValueIsReadBackUnchanged(@ForAll("tables") Table table) throws Exception {
    List<String> types = table.specs().stream().map(TypeSpec::type).toList();
    String name = write(types, table.rows());

    List<GenericRecord> found = read(name, types.size());
    assertThat(found).hasSameSizeAs(table.rows());
    for (int row = 0; row < found.size(); row++) {
      for (int column = 0; column < types.size(); column++) {
        TypeSpec spec = table.specs().get(column);
        Object value = table.rows().get(row).get(column);
        assertThat(found.get(row).getString("c" + column))
            .as("%s of type %s", value, spec.type())
            .isEqualTo(spec.hexOf(value));
      }
    }
  }

  @Provide
  Arbitrary<Table> tables() {
    return TypeSpec.any(2)
        .list()
        .ofMinSize(4)
        .ofMaxSize(12)
        .flatMap(
            specs -> {
              List<Arbitrary<Object>> cells = new ArrayList<>();
              specs.forEach(spec -> cells.add(spec.values().asGeneric()));
              return Combinators.combine(cells)
                  .as(values -> values)
                  .list()
                  .ofMinSize(1)
                  .ofMaxSize(20)
                  .map(rows -> new Table(specs, rows));
            });
  }

  private record Case(String type, Object value, String text) {}

  @Example
  void everyTypeRoundTripsAtItsLimits() throws Exception {
    BigInteger two = BigInteger.TWO;
    BigInteger one = BigInteger.ONE;
    List<Case> cases =
        List.of(
            new Case("Int128", two.pow(127).negate(), two.pow(127).negate().toString()),
            new Case("UInt128", two.pow(128).subtract(one), two.pow(128).subtract(one).toString()),
            new Case("Int256", two.pow(255).negate(), two.pow(255).negate().toString()),
            new Case("UInt256", two.pow(256).subtract(one), two.pow(256).subtract(one).toString()),
            new Case("UInt256", 7, "7"),
            new Case("Float32", Float.MAX_VALUE, "3.4028235e38"),
            new Case("Float32", Float.MIN_VALUE, "1e-45"),
            new Case("Float32", 0.1, "0.1"),
            new Case("Float32", Double.NEGATIVE_INFINITY, "-inf"),
            new Case("Float64", Double.MIN_VALUE, "5e-324"),
            new Case("Float64", -0.0, "-0"),
            new Case("Float64", 1.5f, "1.5"),
            new Case("Decimal32(2)", new BigDecimal("-9999999.99"), "-9999999.99"),
            new Case("Decimal(5)", 99999, "99999"),
            new Case("Decimal(9, 2)", new BigDecimal("1E+6"), "1000000"),
            new Case(
                "Decimal64(18)", new BigDecimal("0.999999999999999999"), "0.999999999999999999"),
            new Case("Decimal128(0)", BigInteger.TEN.pow(38).subtract(one), "9".repeat(38)),
            new Case(
                "Decimal256(76)", new BigDecimal("-0." + "9".repeat(76)), "-0." + "9".repeat(76)),
            new Case("FixedString(3)", "ä", "ä"),
            new Case("FixedString(3)", "abc".getBytes(StandardCharsets.UTF_8), "abc"),
            new Case("Date32", LocalDate.of(1900, 1, 1), "1900-01-01"),
            new Case("Date32", LocalDate.of(2299, 12, 31), "2299-12-31"),
            new Case("DateTime('UTC')", Instant.ofEpochSecond(0xFFFF_FFFFL), "2106-02-07 06:28:15"),
            new Case(
                "DateTime('Europe/Berlin')",
                OffsetDateTime.parse("2024-07-01T12:00:00.9+05:30"),
                "2024-07-01 08:30:00"),
            new Case(
                "DateTime64(6, 'America/St_Johns')",
                Instant.parse("2024-07-01T12:00:00.000001999Z"),
                "2024-07-01 09:30:00.000001"),
            new Case("IPv4", TypeSpec.address(new byte[] {-1, 0, 0, 1}), "255.0.0.1"),
            new Case("IPv6", TypeSpec.address(new byte[16]), "::"),
            new Case("IPv6", TypeSpec.address(new byte[] {127, 0, 0, 1}), "::ffff:127.0.0.1"),
            new Case("LowCardinality(Nullable(FixedString(2)))", null, null),
            new Case("LowCardinality(IPv4)", TypeSpec.address(new byte[4]), "0.0.0.0"),
            new Case("Enum8('b' = 2, 'a' = 1)", "b", "b"),
            new Case("Tuple(UInt8, Tuple(x String))", List.of(1, List.of("y")), "(1,('y'))"),
            new Case(
                "Nested(n UInt8, m Map(String, UInt8))",
                List.of(List.of(1, Map.of("k", 2))),
                "[(1,{'k':2})]"),
            new Case("JSON", " {\"a\" : {\"b\":[1,\"x\"]}} ", "{\"a\":{\"b\":[1,\"x\"]}}"),
            new Case("Nullable(JSON)", null, null),
            new Case("Nullable(JSON(a UInt8))", "{\"a\":1}", "{\"a\":1}"),
            new Case("Time", LocalTime.MAX, "23:59:59"),
            new Case("Time64(3)", LocalTime.MAX, "23:59:59.999"),
            new Case("Nullable(Time64(9))", LocalTime.MAX, "23:59:59.999999999"),
            new Case("SimpleAggregateFunction(sum,UInt64)", 7, "7"),
            new Case("SimpleAggregateFunction(anyLast, Nullable(String))", null, null),
            new Case(
                "SimpleAggregateFunction(groupUniqArrayArray(9), Array(UInt8))", List.of(1), "[1]"),
            new Case(
                "JSON(z UInt64, a.b LowCardinality(String), max_dynamic_paths = 0)",
                "{\"a\":{\"b\":\"x\"}}",
                "{\"a\":{\"b\":\"x\"},\"z\":0}"),
            new Case("JSON(max_dynamic_paths=8)", "{}", "{}"));
    List<String> types = cases.stream().map(Case::type).toList();
    List<Object> row = new ArrayList<>();
    cases.forEach(each -> row.add(each.value()));

    String name = write(types, List.of(row));

    String texts =
        IntStream.range(0, cases.size())
            .mapToObj(i -> "trim(TRAILING '\\0' FROM toString(c" + i + ")) AS t" + i)
            .collect(Collectors.joining(", "));
    GenericRecord found = server.rows("SELECT " + texts + " FROM $db." + name).get(0);
    for (int i = 0; i < cases.size(); i++) {
      assertThat(found.getString("t" + i)).as(cases.get(i).type()).isEqualTo(cases.get(i).text());
    }
  }

  /** The validation may be stricter than the server, but never more lenient. */
  @Property(seed = "1", tries = 20, shrinking = ShrinkingMode.OFF)
  void theServerAcceptsEveryJsonThatPassesTheCheck(@ForAll("documents") List<String> documents)
      throws Exception {
    List<List<Object>> valid = new ArrayList<>();
    for (String document : documents) {
      try {
        JsonText.check(document, TypedPaths.NONE);
        valid.add(List.of(document));
      } catch (InvalidValueException e) {
        assertThat(e).hasMessageMatching(".*(JSON|twice|64 bits|Float64|surrogate).*");
      }
    }
    if (!valid.isEmpty()) {
      String name = write(List.of("JSON"), valid);
      assertThat(server.number("SELECT count() FROM $db." + name)).isEqualTo(valid.size());
    }
  }

  /** Each has its own table, because another JSON column would make the server read it as text. */
  @Example
  void writesANullableJsonInsideEachType() throws Exception {
    String json = "{\"a\":1}";
    List<Case> cases =
        List.of(
            new Case("Nullable(JSON)", json, json),
            new Case("Array(Nullable(JSON))", Arrays.asList(null, json), "[null," + json + "]"),
            new Case("Map(String, Nullable(JSON))", Map.of("k", json), "{\"k\":" + json + "}"),
            new Case("Tuple(j Nullable(JSON))", List.of(json), "{\"j\":" + json + "}"));
    for (Case each : cases) {
      String name = write(List.of(each.type()), List.of(List.of(each.value())));

      assertThat(server.rows("SELECT toJSONString(c0) FROM $db." + name).get(0).getString(1))
          .as(each.type())
          .isEqualTo(each.text());
    }
  }

  @Example
  void theServerAcceptsEveryTypedPathThatPassesTheCheck() throws Exception {
    String values =
        "null true 0 -0 -1 127 128 -128 -129 255 256 18446744073709551615 0.1 1e300 \"x\" [1] {}";
    for (String pathType :
        List.of("String", "Bool", "Float32", "Float64", "Int8", "Nullable(UInt8)", "UInt64")) {
      String type = "JSON(a.b " + pathType + ")";
      List<List<Object>> valid = new ArrayList<>();
      for (String value : values.split(" ", -1)) {
        String document = "{\"a\":{\"b\":" + value + "}}";
        try {
          JsonText.check(document, new TypedPaths(ParsedType.parse(type)));
          valid.add(List.of(document));
        } catch (InvalidValueException e) {
          assertThat(e).hasMessageContaining("its path 'a.b' does not fit");
        }
      }
      assertThat(valid).as(type).hasSizeGreaterThan(1);
      write(List.of(type), valid);
    }
  }

  @Provide
  Arbitrary<List<String>> documents() {
    Arbitrary<String> scalar =
        Arbitraries.of(
            "1",
            "-0",
            "null",
            "true",
            "1e308",
            "1e309",
            "0.1",
            "18446744073709551615",
            "-9223372036854775808",
            "18446744073709551616",
            "\"x\"",
            "\"\\u0000\"",
            "\"\\ud83d\\ude00\"",
            "\"\\ud800\"",
            "\"2024-01-01\"",
            "tru",
            "01",
            "\"\n\"");
    Arbitrary<String> value =
        Arbitraries.lazyOf(
            () -> scalar,
            () -> scalar,
            () -> scalar.list().ofMaxSize(3).map(all -> "[" + String.join(",", all) + "]"),
            this::document);
    return Arbitraries.frequencyOf(Tuple.of(5, document()), Tuple.of(1, value))
        .list()
        .ofMinSize(10)
        .ofMaxSize(40);
  }

  private Arbitrary<String> document() {
    Arbitrary<String> scalar =
        Arbitraries.of("1", "\"x\"", "null", "[{\"b\":1}]", "{}", "{\"b\":2}");
    return Combinators.combine(Arbitraries.of("a", "a.b", "c", "", "é"), scalar)
        .as((key, value) -> "\"" + key + "\":" + value)
        .list()
        .ofMaxSize(3)
        .map(members -> "{" + String.join(", ", members) + "}");
  }

  @Example
  void rejectsInvalidValues() {
    assertRejected("Int128", BigInteger.TWO.pow(127), "out of range -17014");
    assertRejected("UInt256", -1, "out of range 0 to 11579");
    assertRejected("Float32", 1e39, "out of range -3.4028235E38");
    assertRejected("Float32", 1, "floating point");
    assertRejected("Decimal(9, 2)", new BigDecimal("1.001"), "more than 2 digits after the point");
    assertRejected(
        "Decimal(9, 2)", new BigDecimal("12345678"), "more than 7 digits before the point");
    assertRejected("Decimal(9, 2)", new BigDecimal("1E+2000000000"), "digits before the point");
    assertRejected("Decimal(9, 2)", 1.5, "BigDecimals and integers, not Double");
    assertRejected("FixedString(3)", "äü", "it has 4 bytes, more than 3");
    assertRejected("Date32", LocalDate.of(1899, 12, 31), "out of range 1900-01-01 to 2299-12-31");
    assertRejected("DateTime", Instant.ofEpochSecond(-1), "out of range 1970-01-01T00:00:00Z");
    assertRejected("DateTime", Instant.ofEpochSecond(0x1_0000_0000L), "to 2106-02-07T06:28:15Z");
    assertRejected("IPv4", TypeSpec.address(new byte[16]), "IPv4 addresses");
    assertRejected("IPv6", "::1", "IP addresses (InetAddress), not String");
    assertRejected("Tuple(UInt8, UInt8)", List.of(1), "it has 1 elements instead of 2");
    assertRejected("Tuple(a UInt8)", List.of(256), "out of range 0 to 255");
    assertRejected(
        "Nested(a UInt8)", Arrays.asList((Object) null), "only Nullable columns hold null");
    assertRejected("JSON", "[1]", "it is not a JSON object");
    assertRejected("JSON", "{\"a\":1", "it is not JSON: ");
    assertRejected("JSON", "{} {}", "more text after");
    assertRejected("JSON", "{\"a.b\":1,\"a\":{\"b\":2}}", "the path 'a.b' twice");
    assertRejected("JSON", null, "only Nullable columns hold null");
  }

  private static void assertRejected(String type, Object value, String reason) {
    RowEncoder<Object> encoder =
        new RowEncoder<>(TableSchema.of(Column.of("c", type)), (v, row) -> row.value("c", v));
    assertThatThrownBy(() -> encoder.encode(value))
        .as("%s into %s", value, type)
        .isInstanceOf(InvalidRowException.class)
        .hasMessageContaining("column 'c' ")
        .hasMessageContaining(reason);
  }

  /**
   * Inserts the rows as one block into a new table, and returns its name. Column n numbers the
   * rows.
   */
  private static String write(List<String> types, List<List<Object>> rows) throws Exception {
    String name = "t" + ++tables;
    List<Column> columns = new ArrayList<>();
    columns.add(Column.of("n", "UInt32"));
    for (int i = 0; i < types.size(); i++) {
      columns.add(Column.of("c" + i, types.get(i)));
    }
    TargetTable target = server.target(name, new TableSchema(columns), "");
    String definition =
        columns.stream()
            .map(column -> column.name() + " " + column.type())
            .collect(Collectors.joining(", "));
    server.run(
        "CREATE TABLE $db."
            + name
            + " ("
            + definition
            + ", ingest_block UUID) ENGINE = MergeTree ORDER BY n SETTINGS"
            + " allow_suspicious_low_cardinality_types = 1, flatten_nested = 0,"
            + " enable_time_time64_type = 1,"
            + " non_replicated_deduplication_window = 10");
    RowMapper<Integer> mapper =
        (n, row) -> {
          row.integer("n", n);
          for (int i = 0; i < types.size(); i++) {
            row.value("c" + i, rows.get(n).get(i));
          }
        };
    RowEncoder<Integer> encoder = new RowEncoder<>(target.schema(), mapper);
    BlockAssembler assembler =
        new BlockAssembler(
            BlockHeader.of(target.schema()),
            BlockLimits.DEFAULT,
            BlockToken.source(),
            Clock.systemUTC());
    for (int n = 0; n < rows.size(); n++) {
      RowBuffer row = encoder.encode(n);
      assertThat(assembler.add(Shard.ONLY, "", row.array(), row.size())).isEmpty();
    }
    SealedBlock block = assembler.sealAll().get(0);
    try (ServerConnection connection = server.connection(target)) {
      assertThat(TestBlocks.insert(connection, block)).isEqualTo(new InsertOutcome.Written());
    }
    return name;
  }

  private static List<GenericRecord> read(String name, int columns) {
    String texts =
        IntStream.range(0, columns)
            .mapToObj(i -> "hex(ifNull(toString(c" + i + "), 'NULL')) AS c" + i)
            .collect(Collectors.joining(", "));
    return server.rows("SELECT " + texts + " FROM $db." + name + " ORDER BY n");
  }
}
