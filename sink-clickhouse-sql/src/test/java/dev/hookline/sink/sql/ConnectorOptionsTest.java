package dev.hookline.sink.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.sink.clickhouse.Column;
import dev.hookline.sink.clickhouse.TableSchema;
import java.time.ZoneId;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.types.logical.BigIntType;
import org.apache.flink.table.types.logical.RowType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConnectorOptionsTest {
  @ParameterizedTest
  @CsvSource({
    "connection.max-retry-timeout, 7 s, budget=PT7S",
    "sink.buffer-flush.max-rows, 7, maxRows=7",
    "sink.buffer-flush.max-size, 1mb, maxBytes=1048576",
    "sink.buffer-flush.interval, 7 s, flushInterval=PT7S",
    "sink.max-uncommitted-size, 64mb, maxUncommittedBytes=67108864",
    "sink.blocks-directory, /pending, blocksDirectory=/pending",
    "sink.max-block-files-size, 1gb, maxBlockFilesBytes=1073741824",
    "sink.rejected-blocks-directory, /blocks, rejectedBlocksDirectory=/blocks",
    "properties.insert_quorum, 2, serverSettings={insert_quorum=2}"
  })
  void anOptionReachesTheSink(String option, String value, String setting) {
    RowDataMapper row =
        new RowDataMapper(
            RowType.of(new BigIntType()),
            TableSchema.of(Column.of("f0", "Int64")),
            ZoneId.of("Europe/Berlin"));

    assertThat(
            options(option, value).builder().schema(row.schema()).rowMapper(row).build().toString())
        .contains(setting);
  }

  /** Savepoints have these uids. */
  @Test
  void theUidNeverChanges() {
    assertThat(options("database-name", "shop").uid()).isEqualTo("clickhouse-shop.t");
    assertThat(options("sink.uid", "second").uid()).isEqualTo("clickhouse-second");
  }

  private static ConnectorOptions options(String option, String value) {
    return new ConnectorOptions(
        Configuration.fromMap(
            Map.of("url", "http://localhost:8123", "table-name", "t", option, value)));
  }
}
