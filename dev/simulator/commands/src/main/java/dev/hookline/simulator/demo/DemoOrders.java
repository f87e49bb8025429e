package dev.hookline.simulator.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.Settings;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.tables.typed.TypedTableFile;
import dev.hookline.tables.typed.TypedTableMigrator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** The demo's custom source and its typed table. No real sender has the source's name. */
public final class DemoOrders {
  static final String SOURCE = "custom-demo-shop";

  private static final int ORDERS = 120;
  private static final long INTERVAL_SECONDS = Duration.ofHours(6).toSeconds();
  private static final String BODY =
      """
      {"id": "%s", "type": "%s", "created": "%s", "order": {"id": "order-%d", "cents": %d, "currency": "%s"}}""";

  private DemoOrders() {}

  /** Returns the latest events of orders, oldest first. An event is the same in every run. */
  public static List<Webhook> until(Instant end) {
    long last = end.getEpochSecond() / INTERVAL_SECONDS;
    return LongStream.rangeClosed(last - ORDERS + 1, last).mapToObj(DemoOrders::order).toList();
  }

  /** Every tenth event refunds the order of the event before it. */
  private static Webhook order(long number) {
    boolean isRefund = number % 10 == 0;
    long order = isRefund ? number - 1 : number;
    String type = isRefund ? "order.refunded" : "order.paid";
    String id = "order-" + number;
    Instant time = Instant.ofEpochSecond(number * INTERVAL_SECONDS);
    long cents = 990 + order * 37 % 101 * 100;
    String body = BODY.formatted(id, type, time, order, cents, order % 3 == 0 ? "usd" : "eur");
    return new Webhook(SOURCE, type, id, time, body.getBytes(UTF_8));
  }

  static List<Webhook> missing(ClickHouseClient analyst, Instant now) {
    Sql ids = Sql.of("SELECT event_id FROM v_events WHERE source = {source:String}");
    List<String> stored = analyst.strings(ids.bind("source", SOURCE));
    return until(now).stream().filter(order -> !stored.contains(order.deliveryId())).toList();
  }

  /** Creates and fills the table, unless the installation has events of a real organisation. */
  static void createTable(Installation installation, Path file, Consumer<String> report) {
    Optional<ClickHouseClient> client = installation.migrationClient();
    if (client.isEmpty() || !Files.exists(file)) {
      return;
    }
    Sql realOrg = Sql.of("SELECT org FROM v_events WHERE org NOT IN ('acme', 'local') LIMIT 1");
    if (!installation.analyst().strings(realOrg).isEmpty()) {
      report.accept(
          "the demo adds no table beside your own events; give it an empty HOOKLINE_HOME");
      return;
    }
    new TypedTableMigrator(client.get(), installation.clickhouse().cluster().orElse(""), report)
        .apply("demo_orders", Settings.load(file, TypedTableFile.class, Map.of()), file);
  }
}
