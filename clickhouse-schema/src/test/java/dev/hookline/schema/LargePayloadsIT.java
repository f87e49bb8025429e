package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.PayloadBlocks;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Large payloads arrive among many small ones, and a merge puts them next to each other. */
class LargePayloadsIT {
  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static MigratedDatabase database;

  @BeforeAll
  static void storeAndMerge() {
    database = MigratedDatabase.empty(STACK.clickHouse());
    for (int i = 0; i < 12; i++) {
      database.run(
          """
          INSERT INTO normalized_events (org, source, event_id, payload, payload_size)
          SELECT 'acme', if(number = 0, 'large', 'few bytes'), concat('%d-', number),
              repeat(repeat('x', if(number = 0, 24576, 0)), 1024) AS text, length(text)
          FROM numbers(12000)"""
              .formatted(i));
    }
    database.run("OPTIMIZE TABLE normalized_events FINAL");
  }

  /** Merges and mutations read a whole granule at once. */
  @Test
  void aGranuleHasAtMostOneOfThem() {
    String granules =
        "SELECT count() FROM mergeTreeIndex(%s, normalized_events) WHERE source = 'large' AND rows_in_granule > 0";

    assertThat(Long.parseLong(database.value(granules.formatted(database.name()))))
        .isGreaterThanOrEqualTo(11);
  }

  @Test
  void aLimitedReaderGetsFewOfThemInABlockButManySmallOnes() {
    assertThat(largestBlock("source = 'large'")).isBetween(1L, 5L);
    assertThat(largestBlock("source != 'large'")).isGreaterThan(1000);
  }

  private static long largestBlock(String condition) {
    Sql rows = Sql.of("normalized_events WHERE " + condition);
    ClickHouseClient reader = PayloadBlocks.limit(database.writer(), rows);
    return reader.one(
        Sql.of("SELECT max(blockSize() + ignore(CRC32(payload))) FROM ${rows}").with("rows", rows),
        Long.class);
  }
}
