package dev.hookline.sink.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.sink.clickhouse.internal.row.RowBuffer;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.apache.flink.util.InstantiationUtil;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RecordMappingTest {
  private record Origin(String eventId, long version) {}

  private record Item(
      Origin origin,
      @Nullable Long sha256Count,
      boolean isDraft,
      int size,
      float share,
      @Nullable Instant closedAt,
      DayOfWeek day,
      List<Long> ids,
      Map<String, @Nullable String> rawURLParts) {}

  private static final RecordMapping<Item> ITEMS =
      RecordMapping.of(Item.class).withType(long.class, "UInt64");

  @Test
  void derivesAColumnFromEachComponent() {
    assertThat(ITEMS.withColumnType("size", "UInt8").schema().columns())
        .containsExactly(
            Column.of("event_id", "String"),
            Column.of("version", "UInt64"),
            Column.of("sha256_count", "Nullable(UInt64)"),
            Column.of("is_draft", "Bool"),
            Column.of("size", "UInt8"),
            Column.of("share", "Float32"),
            Column.of("closed_at", "Nullable(DateTime64(3, 'UTC'))"),
            Column.of("day", "String"),
            Column.of("ids", "Array(UInt64)"),
            Column.of("raw_url_parts", "Map(String, Nullable(String))"));
  }

  @Test
  void writesTheSameBytesAsAHandWrittenMapperAfterSerialization() throws Exception {
    RowMapper<Item> byHand =
        (item, row) ->
            row.string("event_id", "e")
                .integer("version", 7)
                .value("sha256_count", null)
                .bool("is_draft", true)
                .integer("size", -3)
                .float32("share", 0.1f)
                .timestampMillis("closed_at", 5)
                .string("day", "MONDAY")
                .array("ids", List.of(1, 2))
                .map("raw_url_parts", Map.of("a", "b"));

    assertThat(encode(InstantiationUtil.clone(ITEMS.rowMapper()))).isEqualTo(encode(byHand));
  }

  @Test
  void validatesColumnsAndSizeWithoutAServer() throws Exception {
    RowValidator<Item> validator = InstantiationUtil.clone(ITEMS.validator());

    validator.validate(item(new Origin("e", 0)));
    assertThatThrownBy(() -> validator.validate(item(new Origin("e", -1))))
        .isInstanceOf(InvalidRowException.class)
        .hasMessageContaining("column 'version' UInt64 cannot hold -1");
    assertThatThrownBy(() -> validator.validate(item(null)))
        .isInstanceOf(InvalidRowException.class)
        .hasMessageContaining("'origin'");
    assertThatThrownBy(() -> validator.validate(item(new Origin("e".repeat(8_000_000), 0))))
        .isInstanceOf(InvalidRowException.class)
        .hasMessageContaining("maxBlockBytes");
  }

  @Test
  void namesWhatItCannotMap() {
    record Price(BigDecimal net) {}
    record Twice(Origin origin, long version) {}
    record Chain(Chain next) {}
    record Maybe(@Nullable Origin origin) {}

    assertThatThrownBy(RecordMapping.of(Price.class)::schema)
        .hasMessageContainingAll("Price", "'net'", "BigDecimal", "withColumnType");
    assertThatThrownBy(RecordMapping.of(Twice.class)::schema)
        .hasMessageContaining("'version' is declared twice");
    assertThatThrownBy(RecordMapping.of(Chain.class)::schema).hasMessageContaining("nested twice");
    assertThatThrownBy(RecordMapping.of(Maybe.class)::schema)
        .hasMessageContaining("'origin' must not be @Nullable");
    assertThatThrownBy(() -> ITEMS.withColumnType("isDraft", "UInt8"))
        .hasMessageContainingAll("no column 'isDraft'", "is_draft");
  }

  private static Item item(@Nullable Origin origin) {
    return new Item(
        origin,
        null,
        true,
        -3,
        0.1f,
        Instant.ofEpochMilli(5),
        DayOfWeek.MONDAY,
        List.of(1L, 2L),
        Map.of("a", "b"));
  }

  private static byte[] encode(RowMapper<Item> mapper) {
    RowBuffer row = new RowEncoder<>(ITEMS.schema(), mapper).encode(item(new Origin("e", 7)));
    return Arrays.copyOf(row.array(), row.size());
  }
}
