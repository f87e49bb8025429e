package dev.hookline.bench;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.tables.UserTableMigrator;
import dev.hookline.tables.typed.EventPosition;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTableFiller;
import dev.hookline.tables.typed.TypedTables;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A manual experiment that the build does not run. It measures ClickHouse's CPU time to read {@code
 * NAME_current} as the analyst, and to fill a table with a key and an array.
 */
class CurrentStateExperiment {

  private static final int EVENTS = Integer.getInteger("events", 5_000_000);
  private static final int FILLED_EVENTS = EVENTS / 10;
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  private static final String PLAIN =
      """
      source: custom-shop
      columns:
        id: {path: data.id, type: String}
        cents: {path: data.cents, type: Int64}
        status: {path: data.status, type: String}
        due: {path: data.due, type: DateTime}
      """;

  private static final String KEY = "key: [id]\ndeletedBy: [deleted]\n";

  /** Each object has ten events, which are spread over a year. */
  private static final String EVENT =
      """
      WITH 'in_' || hex(sipHash64(intHash32(number) % intDiv({count:UInt32}, 10))) AS id,
          toDateTime('2025-01-01', 'UTC') + intDiv(number * 31000000, {count:UInt32}) AS time
      SELECT 'acme', if(number % 97 = 0, 'deleted', 'updated'), hex(sipHash128(number)), time, time, time, 1, ${values}
      FROM numbers({count:UInt32})""";

  private static final String INSERT =
      "INSERT INTO %s (org, event_type, event_id, payload_time, event_time, received_at, version, %s) "
          + EVENT.replace("%", "%%");

  private static final String PAYLOAD =
      """
      'custom-shop', concat('{', arrayStringConcat(arrayMap(i -> concat('"field', i, '":"', 10000000 + i * number, '",'), range(16))),
          '"data":{"id":"', id, '","cents":', number % 1000, ',"status":"open","due":', toUInt32(time),
          ',"lines":[{"sku":"A","cents":100},{"sku":"B","cents":250},{"sku":"C","cents":5}]}}') AS json, length(json)""";

  private static final String BY_HAND =
      """
      SELECT sum(cents) FROM (SELECT cents, event_type FROM hookline_own.wide
          ORDER BY org, id, event_time DESC, event_id DESC LIMIT 1 BY org, id) WHERE event_type != 'deleted'""";

  private final Report report = new Report();
  @TempDir private Path tables;
  private ClickHouseClient client;
  private ClickHouseClient analyst;
  private long pid;

  @Test
  void theViewCostsLittleMoreThanAHandWrittenQuery(@TempDir Path data) throws IOException {
    try (EmbeddedClickHouse server = EmbeddedClickHouse.startForTests(data)) {
      pid = server.pid();
      URI url = URI.create(server.httpUrl());
      new Migrator(
              MigrationSettings.of(url, server.user(), server.password(), server.analystPassword()))
          .migrate();
      client =
          new ClickHouseClient(url, server.user(), server.password(), "hookline")
              .withTimeout(TIMEOUT);
      analyst =
          new ClickHouseClient(
                  url, EmbeddedClickHouse.ANALYST, server.analystPassword(), "hookline")
              .withTimeout(TIMEOUT);
      client.execute(Sql.of("SYSTEM STOP MERGES"));
      compareQueries();
      compareFills();
    }
    report.text().forEach(line -> System.out.println("RESULT " + line));
    assertThat(report.met()).as("all goals are met").isTrue();
  }

  /** The rows go straight into the table, because filling 50 columns would take half an hour. */
  private void compareQueries() throws IOException {
    List<String> others = IntStream.range(0, 46).mapToObj(i -> "c" + i).toList();
    create(
        "wide",
        KEY
            + PLAIN
            + others.stream()
                .map("  %s: {path: %<s, type: String}\n"::formatted)
                .collect(joining()));
    String columns = "string_id, int64_cents, string_" + String.join(", string_", others);
    client.execute(
        Sql.of(INSERT.formatted("typed_wide", columns))
            .with("values", "id, number % 1000" + ", 'a short text'".repeat(others.size()))
            .bind("count", EVENTS));
    String sum = "SELECT sum(cents) FROM hookline_own.wide_current";
    String id = client.text("SELECT string_id FROM typed_wide LIMIT 1", "TSV").strip();

    assertThat(analyst.text(sum, "TSV")).isEqualTo(analyst.text(BY_HAND, "TSV"));
    double byHand = measure("sum by hand", BY_HAND);
    double byView = measure("sum over the view", sum);
    report.atMost("view / by hand", byView / byHand, 1.2);
    report.atMost(
        "one object / sum", measure("one object", sum + " WHERE id = '" + id + "'") / byView, 0.2);
  }

  private void compareFills() throws IOException {
    create("plain", PLAIN);
    create("keyed", KEY + PLAIN + "  amounts: {path: data.lines.*.cents, type: Int64}");
    client.execute(
        Sql.of(INSERT.formatted("normalized_events", "source, payload, payload_size"))
            .with("values", PAYLOAD)
            .bind("count", FILLED_EVENTS));
    report.atMost("filling with a key and an array / without", fill("keyed") / fill("plain"), 1.3);
  }

  private void create(String name, String yaml) throws IOException {
    Files.writeString(tables.resolve(name + ".yaml"), yaml);
    assertThat(new UserTableMigrator(client, System.out::println).apply(tables, "")).isTrue();
  }

  private double fill(String name) {
    TypedTable table =
        TypedTables.list(client).stream()
            .filter(found -> found.name().equals(name))
            .findAny()
            .orElseThrow();
    EventPosition position = EventPosition.read(client);
    double millis =
        cpuMillis(
            "filling " + name,
            () -> new TypedTableFiller(client, table, position).fill(position, TIMEOUT));
    assertThat(client.text("SELECT count() FROM hookline_own." + name, "TSV").strip())
        .isEqualTo(Integer.toString(FILLED_EVENTS));
    return millis;
  }

  private double measure(String name, String query) {
    return cpuMillis(name, () -> analyst.text(query, "TSV"));
  }

  private double cpuMillis(String name, Runnable work) {
    long start = CpuTimes.nanos(pid);
    work.run();
    double millis = (CpuTimes.nanos(pid) - start) / 1e6;
    report.add(name + ", CPU ms", millis);
    return millis;
  }
}
