package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.SinkHarness.Checkpoint;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A column gets a wider type while blocks with the old one are pending or committed. */
class WiderTypesIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final String WINDOW = " SETTINGS non_replicated_deduplication_window = 100";

  @AutoClose private final TestServer server = new TestServer(STACK.clickHouse());

  static Stream<Arguments> changes() {
    Instant time = Instant.parse("2105-01-02T03:04:05Z");
    return Stream.of(
        Arguments.of("Enum8('it\\'s' = 1)", "Enum8('it\\'s' = 1, 'b' = 2)", "it's"),
        Arguments.of(
            "Array(Nullable(Enum8('a' = 1)))",
            "Array(Nullable(Enum16('a' = 1, 'b' = 300)))",
            List.of("a")),
        Arguments.of("Enum8('a' = 1)", "LowCardinality(String)", "a"),
        Arguments.of("Int32", "Int64", Integer.MIN_VALUE),
        Arguments.of("UInt32", "Nullable(Int64)", 4_000_000_000L),
        Arguments.of("Map(String, Float32)", "Map(String, Float64)", Map.of("a", 0.5f)),
        Arguments.of("Decimal(9, 2)", "Decimal(20, 4)", new BigDecimal("-9999999.99")),
        Arguments.of("String", "LowCardinality(String)", "a"),
        Arguments.of("Date", "Date32", LocalDate.of(2149, 1, 1)),
        Arguments.of("DateTime('UTC')", "DateTime64(3, 'UTC')", time),
        Arguments.of("DateTime64(3, 'UTC')", "DateTime64(6, 'UTC')", time));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aRunningJobAndARestoreWriteEachBlockOnce(String before, String after, Object value)
      throws Exception {
    createTables(before);
    Checkpoint committed;
    try (SinkHarness sink = SinkHarness.start(sink(before, value))) {
      sink.write(0, 100);
      committed = sink.barrier(1);
      sink.complete(1);
      server.run("ALTER TABLE $db.t MODIFY COLUMN `the value` " + after);
      sink.write(100, 300);
      sink.barrier(2);
      sink.complete(2);
    }

    for (String declared : List.of(before, after)) {
      SinkHarness.restore(sink(declared, value), committed).close();
    }

    assertThat(server.number("SELECT count() FROM $db.t")).as("without FINAL").isEqualTo(300);
    assertThat(server.number("SELECT uniqExact(`the value`) FROM $db.t"))
        .as("the ALTER and the sink agree")
        .isOne();
    assertThat(server.number("SELECT sum(rows) FROM $db.counts")).isEqualTo(300);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          Int32 | UInt64
          UInt32 | Int32
          Int64 | Float64
          Nullable(Int32) | Int64
          Decimal(9, 2) | Decimal(9, 3)
          Enum8('a' = 1) | Enum8('b' = 1, 'a' = 2)
          Enum8('a' = 1) | Enum8('b' = 1)
          DateTime64(3) | DateTime64(9)
          """)
  void refusesATypeThatCouldChangeAValue(String written, String stored) {
    createTables(stored);

    assertThatThrownBy(sink(written, 0).build()::validateTarget)
        .hasMessageContaining("is " + stored + " and the sink writes " + written);
  }

  @Test
  void stopsConvertingOnceTheColumnIsNarrower() throws Exception {
    createTables("Int64");
    try (SinkHarness sink = SinkHarness.start(sink("Int32", 1000))) {
      sink.write(0, 1);
      sink.barrier(1);
      sink.complete(1);
      server.run("ALTER TABLE $db.t MODIFY COLUMN `the value` Int8");
      sink.write(1, 2);
      sink.barrier(2);

      assertThatThrownBy(() -> sink.complete(2))
          .hasMessageContaining("is Int8 and the sink writes Int32");
    }
  }

  private void createTables(String type) {
    server.run(
        "CREATE TABLE $db.t (n UInt64, `the value` "
            + type
            + ", ingest_block UUID MATERIALIZED defaultValueOfTypeName('UUID')) ENGINE = ReplacingMergeTree ORDER BY n"
            + WINDOW);
    server.run(
        "CREATE TABLE $db.counts (rows UInt64, ingest_block UUID) ENGINE = ReplacingMergeTree ORDER BY ingest_block"
            + WINDOW
            + ", max_bytes_to_merge_at_max_space_in_pool = 1");
    server.run("ALTER TABLE $db.t MODIFY SETTING max_bytes_to_merge_at_max_space_in_pool = 1");
    server.run(
        "CREATE MATERIALIZED VIEW $db.v TO $db.counts AS SELECT count() AS rows, ingest_block FROM $db.t GROUP BY ingest_block");
  }

  private ClickHouseSinkBuilder<Long> sink(String type, Object value) {
    return ExactTable.sink(
            STACK.clickHouse().httpUrl(), STACK.clickHouse().password(), server.database(), "t")
        .schema(TableSchema.of(Column.of("n", "UInt64"), Column.of("the value", type)))
        .rowMapper((n, row) -> row.integer("n", n).value("the value", value))
        .unpartitioned();
  }
}
