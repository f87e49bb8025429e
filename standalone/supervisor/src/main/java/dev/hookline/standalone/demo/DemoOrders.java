package dev.hookline.standalone.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.simulator.organisation.Webhook;
import dev.hookline.standalone.traffic.SenderHistory;
import dev.hookline.tables.UserTableMigrator;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Generates the order events of the demo's fictional shop, which is a custom source. It also
 * creates the tables that sum the shop's revenue, and computes the revenue that they should show.
 */
public final class DemoOrders {
  static final String SOURCE = "custom-demo-shop";

  private static final Pattern EVENT_ID = Pattern.compile("order-(\\d+)$");
  private static final int ORDERS = 120;
  private static final long INTERVAL_SECONDS = Duration.ofHours(6).toSeconds();
  private static final String BODY =
      """
      {"id": "%s", "type": "%s", "created": "%s", "order": {"id": "order-%d", "cents": %d, "currency": "%s"}}""";

  private DemoOrders() {}

  /**
   * Returns the 120 most recent order events up to the given time, oldest first. They are
   * deterministic, so every run generates the same event for the same time.
   */
  public static List<Webhook> until(Instant end) {
    long last = end.getEpochSecond() / INTERVAL_SECONDS;
    return LongStream.rangeClosed(last - ORDERS + 1, last).mapToObj(DemoOrders::order).toList();
  }

  /** Returns the event with this number. Every tenth event is a refund of the preceding order. */
  private static Webhook order(long number) {
    boolean isRefund = isRefund(number);
    long order = isRefund ? number - 1 : number;
    String type = isRefund ? "order.refunded" : "order.paid";
    String id = "order-" + number;
    Instant time = Instant.ofEpochSecond(number * INTERVAL_SECONDS);

    String body =
        BODY.formatted(id, type, time, order, cents(order), order % 3 == 0 ? "usd" : "eur");
    return new Webhook(SOURCE, type, id, time, body.getBytes(UTF_8));
  }

  private static boolean isRefund(long number) {
    return number % 10 == 0;
  }

  private static long cents(long order) {
    return 990 + order * 37 % 101 * 100;
  }

  /** Returns the ids of the shop's events that are already in ClickHouse. */
  static List<String> stored(ClickHouseClient analyst) {
    return analyst.strings(
        Sql.of("SELECT event_id FROM v_events WHERE source = {source:String}")
            .bind("source", SOURCE));
  }

  /**
   * Returns the expected revenue in cents, which is the sum of the payments that this run and
   * earlier runs have sent. Refunds are not subtracted.
   *
   * @param earlier the ids of the events that earlier runs have sent
   */
  static long sentCents(List<String> earlier, SenderHistory history) {
    return Stream.concat(earlier.stream(), history.acknowledged().stream())
        .map(EVENT_ID::matcher)
        .filter(Matcher::find)
        .mapToLong(id -> Long.parseLong(id.group(1)))
        .distinct()
        .filter(number -> !isRefund(number))
        .map(DemoOrders::cents)
        .sum();
  }

  /**
   * Waits until the rollup's revenue reaches {@code sent} cents or the timeout passes, and returns
   * the rollup's revenue.
   */
  static long rollupCents(ClickHouseClient analyst, long sent, Duration timeout)
      throws InterruptedException {
    Sql sum =
        Sql.of(
            "SELECT ifNull(sum(cents), 0) FROM %s_own.demo_revenue".formatted(analyst.database()));
    Sleeper.SYSTEM.pollUntil(
        System.nanoTime() + timeout.toNanos(),
        Duration.ofMillis(500),
        () -> analyst.one(sum, Long.class) >= sent);
    return analyst.one(sum, Long.class);
  }

  static List<Webhook> missing(ClickHouseClient analyst, Instant now) {
    List<String> stored = stored(analyst);
    return until(now).stream().filter(order -> !stored.contains(order.deliveryId())).toList();
  }

  /**
   * Creates the demo's tables, and returns whether that succeeded. Creates nothing if the
   * installation contains events of a real organisation.
   */
  static boolean createTables(Installation installation, Path folder, Consumer<String> report) {
    Optional<ClickHouseClient> client = installation.migrationClient();
    if (client.isEmpty() || !Files.exists(folder)) {
      return false;
    }
    Sql realOrg = Sql.of("SELECT org FROM v_events WHERE org NOT IN ('acme', 'local') LIMIT 1");
    if (!installation.analyst().strings(realOrg).isEmpty()) {
      report.accept(
          "the demo adds no table beside your own events; give it an empty HOOKLINE_HOME");
      return false;
    }
    return new UserTableMigrator(client.get(), report)
        .apply(folder, installation.clickhouse().cluster().orElse(""));
  }
}
