package dev.hookline.clients.clickhouse;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClickHouseClientIT {

  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  @Test
  void theServerCancelsAQueryThatTheAnalystAbandons() {
    EmbeddedClickHouse server = SERVERS.clickHouse();
    URI url = URI.create(server.httpUrl());
    ClickHouseClient analyst =
        new ClickHouseClient(
            url,
            ClickHouseConfig.ANALYST,
            server.analystPassword(),
            "default",
            Duration.ofSeconds(1));
    ClickHouseClient writer =
        new ClickHouseClient(url, ClickHouseConfig.WRITER, server.writerPassword(), "default");
    String running = "SELECT count() FROM system.processes WHERE user = 'hookline_analyst'";

    assertThatThrownBy(
            () ->
                analyst.text(
                    "SELECT sum(sleep(0.1)) FROM numbers(5000) SETTINGS max_block_size = 1", "TSV"))
        .hasMessageContaining("timed out");

    // The query would run for 500 s.
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> writer.text(running, "TSV").strip().equals("0"));
  }
}
