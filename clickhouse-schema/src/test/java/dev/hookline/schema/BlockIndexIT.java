package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The sink looks up blocks that it has sent. A skip index prevents full table scans. */
class BlockIndexIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final int GRANULE_ROWS = 8192;
  private static final int BLOCKS = 30;

  private static MigratedDatabase database;

  @BeforeAll
  static void migrate() {
    database = MigratedDatabase.empty(STACK.clickHouse());
  }

  @ParameterizedTest
  @CsvSource({
    "normalized_events, event_id",
    "employee_metrics_hourly, person_id",
    "rejected_events, kafka_offset",
    "events_by_hour, event_type"
  })
  void readsFewGranulesToFindABlock(String table, String keyColumn) {
    // one granule for each block
    database.run(
        """
        INSERT INTO %s (%s, ingest_block) SETTINGS async_insert = 0, optimize_on_insert = 0
        SELECT leftPad(toString(number), 9, '0'), toUUID(concat('018bcfe5-6800-7abc-8def-', leftPad(toString(intDiv(number, %d)), 12, '0')))
        FROM numbers(%d)"""
            .formatted(table, keyColumn, GRANULE_ROWS, GRANULE_ROWS * BLOCKS));

    String plan =
        String.join(
            "\n",
            database.rows(
                "EXPLAIN indexes = 1 SELECT count() AS c FROM "
                    + table
                    + " WHERE ingest_block = '018bcfe5-6800-7abc-8def-000000000007'"));

    Matcher index =
        Pattern.compile("(?s)Name: by_ingest_block.*?Granules: (\\d+)/(\\d+)").matcher(plan);
    assertThat(index.find()).as(plan).isTrue();
    assertThat(Integer.parseInt(index.group(2))).as(plan).isGreaterThanOrEqualTo(BLOCKS);
    assertThat(Integer.parseInt(index.group(1))).as(plan).isBetween(1, BLOCKS / 2);
  }
}
