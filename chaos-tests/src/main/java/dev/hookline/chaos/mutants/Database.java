package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.Measures;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.chaos.tables.MergeHold;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.schema.Migrator;
import dev.hookline.simulator.traffic.History;
import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.ClickHouseSinkBuilder;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.testsupport.proxy.FaultyProxy;
import dev.hookline.testsupport.proxy.OneTimeFault;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A new database with the product's tables and views, and the product's sink, which reaches it
 * through a proxy. Merges are held, so that a row that was inserted twice can be seen.
 */
final class Database implements AutoCloseable {

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  /** Above any pause of a slow machine: only a trial's own fault may end an insert. */
  private static final Duration INSERT_LIMIT = Duration.ofMinutes(2);

  private static final Duration RETRY_BUDGET = Duration.ofMinutes(10);
  private static final Measures NONE = new Measures(0, 0, Map.of(), Map.of());

  private final EmbeddedClickHouse clickHouse;
  private final String name = "mutant_" + NUMBERS.incrementAndGet();
  private final FaultyProxy proxy;
  private final ClickHouseClient client;

  Database(EmbeddedClickHouse clickHouse) {
    this.clickHouse = clickHouse;
    URI server = URI.create(clickHouse.httpUrl());
    String password = clickHouse.writerPassword();
    Migrator.withoutObjects(
            MigrationSettings.of(
                    server, EmbeddedClickHouse.WRITER, password, clickHouse.analystPassword())
                .withDatabase(name))
        .migrate();
    client = new ClickHouseClient(server, EmbeddedClickHouse.WRITER, password, name);
    Ledger.create(name).forEach(this::run);
    MergeHold.hold(name).forEach(this::run);
    proxy = FaultyProxy.to(clickHouse.port());
  }

  void run(String statement) {
    client.text(statement, "TSV");
  }

  /** The product's sink of events. */
  ClickHouseSinkBuilder<NormalizedEvent> sink() {
    return ClickHouseSink.<NormalizedEvent>builder()
        .endpoint(proxy.httpUrl())
        .user(EmbeddedClickHouse.WRITER)
        .password(clickHouse.writerPassword())
        .database(name)
        .table(EventRows.TABLE)
        .schema(EventRows.SCHEMA)
        .rowMapper(EventRows::write)
        .partitionedBy(EventRows.PARTITION_BY, EventRows::partition)
        .requestTimeout(INSERT_LIMIT)
        .retryBudget(RETRY_BUDGET)
        .deliveryMode(DeliveryMode.EXACTLY_ONCE);
  }

  /** ClickHouse accepts the next insert, and its answer is lost. */
  OneTimeFault loseAnswer() {
    return proxy.swallowAnswer("INSERT");
  }

  /** What the checkers find when they compare the tables with a sender's history. */
  List<Violation> check(History history) {
    return Checkers.check(
        Checkers.ofData(),
        new Observations(history, new TablesReader(client, TablesReader.MOST_ROWS).read(), NONE));
  }

  @Override
  public void close() {
    proxy.close();
    run("DROP DATABASE " + name);
  }
}
