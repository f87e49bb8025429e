package dev.hookline.schema;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SmallInsertsIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.CLICKHOUSE);

  /** Six parts are just enough for a merge. */
  @Test
  void aLargePartIsNotRewrittenToAddOneSmallPart() {
    ClickHouseClient writer = MigratedDatabase.empty(STACK.clickHouse()).writer();
    String insert =
        "INSERT INTO accounts (account_id) SELECT randomPrintableASCII(100) FROM numbers(%d)";
    Sql rowsOfParts =
        Sql.of(
            "SELECT rows FROM system.parts WHERE database = currentDatabase() AND table = 'accounts' AND active");

    for (int rows : List.of(5_000, 1, 2, 3, 4, 5)) {
      writer.execute(Sql.of(insert.formatted(rows)));
    }
    List<Long> merged =
        await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> writer.list(rowsOfParts, Long.class), parts -> parts.size() < 6);

    assertThat(merged).doesNotContain(5_001L);
  }
}
