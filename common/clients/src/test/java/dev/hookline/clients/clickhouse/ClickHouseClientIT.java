package dev.hookline.clients.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClickHouseClientIT {

  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  @Test
  void boundValuesArriveUnchanged() {
    EmbeddedClickHouse server = SERVERS.clickHouse();
    ClickHouseClient client =
        new ClickHouseClient(
            URI.create(server.httpUrl()), server.user(), server.password(), "default");
    List<String> texts = List.of("", "\\N", "it's \\'", "a\tb\nc\rd\0", "'] OR 1 --", "请+&%{x}");
    Instant time = Instant.parse("2026-03-29T01:30:00.123Z");
    Sql select =
        Sql.of(
                """
                SELECT {text:String}, {texts:Array(String)}, toInt32({number:Int64}),
                    toString(toUnixTimestamp64Milli({time:DateTime64(3, 'UTC')}))
                """)
            .bind("texts", texts)
            .bind("number", -7L)
            .bind("time", time);

    for (String text : texts) {
      List<JsonNode> rows = new ArrayList<>();
      client.rows(select.bind("text", text), rows::add);

      List<Object> expected = List.of(text, texts, -7, Long.toString(time.toEpochMilli()));
      assertThat(rows).containsExactly(new ObjectMapper().<JsonNode>valueToTree(expected));
    }
  }

  @Test
  void aFailureAfterTheFirstMegabytesOfAStreamedResultIsAnError() {
    EmbeddedClickHouse server = SERVERS.clickHouse();
    ClickHouseClient client =
        new ClickHouseClient(
            URI.create(server.httpUrl()), server.user(), server.password(), "default");
    String failsLate =
        "SELECT repeat('x', 1000), throwIf(number = 9000) FROM numbers(10000) SETTINGS max_block_size = 100";

    assertThatThrownBy(() -> client.text(failsLate, "TSV")).isInstanceOf(ClickHouseException.class);
  }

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
