package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SmallInsertsIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  private static final int INSERTS = 40;

  /** The level of a part counts the merges that have rewritten its rows. */
  @ParameterizedTest
  @CsvSource({"normalized_events, event_id", "accounts, account_id", "fact_changes, scope"})
  void aLargePartIsNotRewrittenForEachSmallInsert(String table, String key) {
    ClickHouseClient writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
    String insert = "INSERT INTO %s (%s) SELECT randomPrintableASCII(100) FROM numbers(%d)";
    String parts =
        "SELECT %s FROM system.parts WHERE database = currentDatabase() AND table = '%s' AND active";

    writer.execute(Sql.of(insert.formatted(table, key, 4_000)));
    for (int i = 0; i < INSERTS; i++) {
      writer.execute(Sql.of(insert.formatted(table, key, 1)));
    }
    await()
        .atMost(Duration.ofMinutes(2))
        .until(
            () -> writer.one(Sql.of(parts.formatted("count()", table)), Long.class) <= INSERTS / 2);

    assertThat(writer.one(Sql.of(parts.formatted("max(level)", table)), Long.class))
        .isLessThanOrEqualTo(INSERTS / 3);
  }
}
