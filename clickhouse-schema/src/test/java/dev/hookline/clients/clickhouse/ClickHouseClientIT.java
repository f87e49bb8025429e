package dev.hookline.clients.clickhouse;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class ClickHouseClientIT {

  @RegisterExtension
  static final ServersExtension SERVERS = ServersExtension.with(ServerType.CLICKHOUSE);

  private final EmbeddedClickHouse server = SERVERS.clickHouse();
  private final ClickHouseClient client =
      new ClickHouseClient(
          URI.create(server.httpUrl()), server.user(), server.password(), "default");

  @Test
  void boundValuesArriveUnchanged() {
    record Bound(String text, List<String> texts, long number, long millis) {}

    List<String> texts = List.of("", "\\N", "it's \\'", "a\tb\nc\rd\0", "'] OR 1 --", "请+&%{x}");
    Instant time = Instant.parse("2026-03-29T01:30:00.123Z");
    Sql select =
        Sql.of(
                """
                SELECT {text:String} AS text, {texts:Array(String)} AS texts, {number:Int64} AS number,
                    toUnixTimestamp64Milli({time:DateTime64(3, 'UTC')}) AS millis
                """)
            .bind("texts", texts)
            .bind("number", -7L)
            .bind("time", time);

    for (String text : texts) {
      assertThat(client.list(select.bind("text", text), Bound.class))
          .containsExactly(new Bound(text, texts, -7, time.toEpochMilli()));
    }
  }

  @Test
  void theServerEndsAStatementThatItsClientWouldAbandon() {
    ClickHouseClient limited =
        client.withServerTimeout().withSettings(Map.of()).withTimeout(Duration.ofSeconds(1));
    String endless = "SELECT max(number) AS endless FROM system.numbers";

    assertThatThrownBy(() -> limited.text(endless, "TSV")).isInstanceOf(ClickHouseException.class);

    Sql running = Sql.of("SELECT query FROM system.processes WHERE query = {query:String}");
    await()
        .atMost(Duration.ofMinutes(1))
        .until(() -> client.strings(running.bind("query", endless)).isEmpty());
  }

  /** The value does not fit into a URL, and the statement does not fit into one field of a form. */
  @Test
  void aLongValueAndALongStatementArriveInTheBody() {
    String value = "请".repeat(Sql.MAX_VALUE_LENGTH / 3);
    String literal = "请".repeat(60_000);
    Sql select = Sql.of("SELECT {value:String} || '" + literal + "' AS text").bind("value", value);

    assertThat(client.one(select, String.class)).isEqualTo(value + literal);
  }

  /**
   * Checks the log with a failing statement, because the embedded engine logs only those. A server
   * logs all statements in the same form.
   */
  @Test
  void privateStringsArriveUnchangedAndStayOutOfTheLog() {
    List<String> texts = List.of("", "it's \\'", "a\r\n--b\0", "请\"", "zquill");
    Sql select = Sql.of("SELECT arrayJoin((SELECT strings FROM private))");
    List<String> returned = new ArrayList<>();
    client.withPrivate(texts).forEach(select, String.class, returned::add);
    assertThat(returned).isEqualTo(texts);

    Sql failing =
        Sql.of("SELECT sleep(9), {bound:String}, (SELECT strings FROM private)")
            .bind("bound", "corvid");
    assertThatThrownBy(() -> client.withPrivate(texts).forEach(failing, String.class, row -> {}))
        .isInstanceOf(ClickHouseException.class);

    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(() -> assertThat(server.log()).content().contains("corvid"));
    assertThat(server.log()).content().doesNotContain("zquill");
  }

  @Test
  void columnsFillTheComponentsOfTheSameNameExactlyOrFail() {
    record Pair(long repoId, boolean isOpen) {}
    record Row(Instant at, String text, Long absent, Double nan, Map<String, Pair> pairs) {}
    Sql select =
        Sql.of(
                """
            SELECT map('a', CAST((18446744073709551614, 1), 'Tuple(repo_id UInt64, is_open UInt8)')) AS pairs,
                0 / 0 AS nan, NULL AS absent, concat('a', unhex('FF')) AS text,
                toDateTime64('2026-07-01 02:00:00.123', 3, 'Europe/Berlin') AS at
            WHERE {sent_as_form:Bool}""")
            .bind("sent_as_form", true);
    Instant at = Instant.parse("2026-07-01T00:00:00.123Z");

    assertThat(client.list(select, Row.class))
        .containsExactly(new Row(at, "a\uFFFD", null, null, Map.of("a", new Pair(-2, true))));
    assertThat(client.one(Sql.of("SELECT -9007199254740993"), Long.class))
        .isEqualTo(-9007199254740993L);
    assertThat(client.strings(Sql.of("SELECT toString(tuple(toDateTime(0, 'UTC')))")))
        .containsExactly("('1970-01-01 00:00:00')");
    Map.of(
            "1 AS repo_id", "Missing creator property 'is_open'",
            "1 AS repo_id, 1 AS is_open, 1 AS extra", "Unrecognized field \"extra\"",
            "NULL AS repo_id, 1 AS is_open", "Cannot map `null` into type `long`",
            "1.5 AS repo_id, 1 AS is_open", "Cannot coerce Floating-point value (1.5)")
        .forEach(
            (columns, error) ->
                assertThatThrownBy(() -> client.list(Sql.of("SELECT " + columns), Pair.class))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("the columns [repo_id", "Pair", error));
  }

  @Test
  void aFailureAfterTheFirstMegabytesOfAStreamedResultIsAnError() {
    String failsLate =
        "SELECT repeat('x', 1000), throwIf(number = 9000) FROM numbers(10000) SETTINGS max_block_size = 100";

    assertThatThrownBy(() -> client.text(failsLate, "TSV")).isInstanceOf(ClickHouseException.class);
  }

  @Test
  void theServerCancelsAQueryThatTheAnalystAbandons() {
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
                    Sql.of(
                            "SELECT sum(sleep(0.1)) FROM numbers({n:Int32}) SETTINGS max_block_size = 1")
                        .bind("n", 5000),
                    "TSV"))
        .hasMessageContaining("timed out");

    // The query would run for 500 s.
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> writer.text(running, "TSV").strip().equals("0"));
  }
}
