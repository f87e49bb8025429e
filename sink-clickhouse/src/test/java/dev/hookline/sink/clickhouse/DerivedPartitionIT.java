package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import dev.hookline.testsupport.junit.Thorough;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the partitions that the sink derives with those of the real engine. */
class DerivedPartitionIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final int ROWS = 200;
  private static final TableSchema SCHEMA =
      TableSchema.of(
          Column.of("d", "Date"),
          Column.of("d32", "Date32"),
          Column.of("t", "DateTime"),
          Column.of("t64", "DateTime64(6, 'America/St_Johns')"),
          Column.of("a name", "String"));

  @AutoClose private final TestServer server = new TestServer(STACK.clickHouse());

  @ParameterizedTest
  @ValueSource(
      strings = {
        "tuple()",
        "d",
        "`a name`",
        "(retention, `a name`, toMonday(t))",
        "toYYYYMM(d)",
        "toYear(d32)",
        "toYYYYMM(t64)",
        "toYYYYMMDD(t)",
        "toDate(t64)",
        "toStartOfHour(t64)",
        "toStartOfDay(t64)",
        "toStartOfWeek(t64)",
        "toStartOfMonth(t64)",
        "toStartOfQuarter(t64)",
        "toStartOfYear(t64)",
        "toDate(toDateTime(t64))",
        "toYYYYMM(t64, 'Asia/Tokyo')",
        "toStartOfDay(toDateTime(t, 'UTC'))",
        "day",
        "cast_day",
        "toYYYYMM(day)",
        "toDate(tokyo)"
      })
  void makesOneBlockForEachPartition(String key) throws Exception {
    // Around a new year, a new quarter, and the end of daylight saving time on a Sunday.
    write(sink(key, "2024-01-01", "2093-04-01", "2024-11-03"));

    assertThat(server.number("SELECT uniqExact(ingest_block, _partition_id) FROM $db.t"))
        .isEqualTo(server.number("SELECT uniqExact(ingest_block) FROM $db.t"))
        .isEqualTo(server.number("SELECT uniqExact(_partition_id) FROM $db.t"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "toYYYYMM(t64)",
        "toStartOfDay(t64)",
        "toMonday(t64)",
        "toDate(tokyo)",
        "toYYYYMM(toDateTime(t64))"
      })
  @Thorough(except = {1, 2})
  void mixesNoPartitionsWhereTheServerOverflows(String key) throws Exception {
    write(sink(key, "1960-01-01", "1970-01-01", "2106-02-07", "2149-06-07"));

    assertThat(server.number("SELECT uniqExact(ingest_block, _partition_id) FROM $db.t"))
        .isEqualTo(server.number("SELECT uniqExact(ingest_block) FROM $db.t"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "toYear(t) + toMonth(t)",
        "toStartOfWeek(t, 1)",
        "toDate(inserted)",
        "toDate(`a name`)"
      })
  void refusesAnyOtherKeyAtTheStart(String key) {
    assertThatThrownBy(() -> SinkHarness.start(sink(key)))
        .hasStackTraceContaining("add partitionedBy(\"" + key + "\", …)");
  }

  @Test
  void refusesAnEncodedRow() {
    ClickHouseSinkBuilder<Long> sink = sink("d", "2024-01-01");
    byte[] encoded = sink.build().validator().encode(1L);

    assertThatThrownBy(() -> write(sink.rowMapper((n, row) -> row.encodedRow(encoded))))
        .hasMessageContaining("use partitionedBy");
  }

  private void write(ClickHouseSinkBuilder<Long> sink) throws Exception {
    try (SinkHarness harness = SinkHarness.start(sink)) {
      harness.write(0, ROWS);
      harness.barrier(1);
      harness.complete(1);
    }
    assertThat(server.number("SELECT count() FROM $db.t")).isEqualTo(ROWS);
  }

  /** Creates the table, and a sink that writes random times around the start of some days. */
  private ClickHouseSinkBuilder<Long> sink(String key, String... days) {
    server.run(
        """
        CREATE TABLE $db.t (d Date, d32 Date32, t DateTime, t64 DateTime64(6, 'America/St_Johns'),
            `a name` LowCardinality(String), retention UInt16 DEFAULT 30,
            day Date MATERIALIZED toDate(t64), tokyo DateTime('Asia/Tokyo') DEFAULT toDateTime(t64),
            cast_day Date DEFAULT t64, inserted DateTime DEFAULT now(), ingest_block UUID)
        ENGINE = ReplacingMergeTree PARTITION BY %s ORDER BY t64
        SETTINGS non_replicated_deduplication_window = 1000, session_timezone = 'Asia/Kolkata'"""
            .formatted(key));
    long range = Duration.ofHours(10).toMillis();
    long[] offsets = new Random(1).longs(ROWS, -range, range).toArray();
    return ClickHouseSink.<Long>builder()
        .endpoint(server.clickHouse().httpUrl())
        .user(server.clickHouse().user())
        .password(server.clickHouse().password())
        .database(server.database())
        .table("t")
        .schema(SCHEMA)
        .rowMapper(
            (n, row) -> {
              Instant time =
                  Instant.parse(days[n.intValue() % days.length] + "T00:00:00Z")
                      .plusMillis(offsets[n.intValue()]);
              Instant narrow = Instant.ofEpochSecond(time.getEpochSecond() & 0xFFFF_FFFFL);
              row.date("d", LocalDate.ofInstant(narrow, ZoneOffset.UTC))
                  .date("d32", LocalDate.ofInstant(time, ZoneOffset.UTC))
                  .timestamp("t", narrow)
                  .timestamp("t64", time)
                  .string("a name", "name" + n % 2);
            })
        .requestTimeout(Duration.ofMinutes(3))
        .deliveryMode(DeliveryMode.EXACTLY_ONCE);
  }
}
