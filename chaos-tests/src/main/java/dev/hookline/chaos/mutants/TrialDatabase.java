package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.tables.EventSchema;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.chaos.tables.MergeBlocker;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.jobs.rows.EventRows;
import dev.hookline.schema.MigrationSettings;
import dev.hookline.sink.clickhouse.ClickHouseSink;
import dev.hookline.sink.clickhouse.ClickHouseSinkBuilder;
import dev.hookline.sink.clickhouse.DeliveryMode;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.traffic.SenderHistory;
import dev.hookline.testsupport.proxy.FaultyProxy;
import dev.hookline.testsupport.proxy.OneShotFault;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * A new database for one trial, with Hookline's schema and with merges blocked. The sink connects
 * to it through a {@link FaultyProxy}.
 */
final class TrialDatabase implements AutoCloseable {

  private static final AtomicInteger NUMBERS = new AtomicInteger();

  /** A long timeout, so that only the injected fault can fail an insert. */
  private static final Duration INSERT_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration RETRY_BUDGET = Duration.ofMinutes(10);

  private final EmbeddedClickHouse clickHouse;
  private final String name = "mutant_" + NUMBERS.incrementAndGet();
  private final FaultyProxy proxy;
  private final ClickHouseClient client;

  /** Creates a database for events only, without the tables of objects such as pull requests. */
  TrialDatabase(EmbeddedClickHouse clickHouse) {
    this(clickHouse, EventSchema::migrate);
  }

  TrialDatabase(EmbeddedClickHouse clickHouse, Consumer<MigrationSettings> migration) {
    this.clickHouse = clickHouse;
    URI server = URI.create(clickHouse.httpUrl());
    String password = clickHouse.writerPassword();
    migration.accept(
        MigrationSettings.of(
                server, EmbeddedClickHouse.WRITER, password, clickHouse.analystPassword())
            .withDatabase(name));
    client = new ClickHouseClient(server, EmbeddedClickHouse.WRITER, password, name);
    Ledger.create(client);
    MergeBlocker.apply(client);
    proxy = FaultyProxy.to(clickHouse.port());
  }

  /** Returns a client of ClickHouse's writer user. It connects directly, not through the proxy. */
  ClickHouseClient client() {
    return client;
  }

  void run(String statement) {
    client.execute(Sql.of(statement));
  }

  /** Returns a builder for the real sink that writes {@code normalized_events}. */
  ClickHouseSinkBuilder<EncodedEvent> sink() {
    return ClickHouseSink.<EncodedEvent>builder()
        .endpoint(proxy.httpUrl())
        .user(EmbeddedClickHouse.WRITER)
        .password(clickHouse.writerPassword())
        .database(name)
        .table(EventRows.TABLE)
        .schema(EventRows.SCHEMA)
        .rowMapper(EncodedEvent::write)
        .partitionedBy(EventRows.PARTITION_BY, EncodedEvent::month)
        .requestTimeout(INSERT_TIMEOUT)
        .retryBudget(RETRY_BUDGET)
        .deliveryMode(DeliveryMode.EXACTLY_ONCE);
  }

  /** Drops the response to the next successful insert. */
  OneShotFault dropNextResponse() {
    return proxy.dropResponse("INSERT");
  }

  /** Runs the checkers on this database. */
  List<Violation> check(SenderHistory history) {
    return Checkers.check(new Observations(history, new TablesReader(client).read()));
  }

  @Override
  public void close() {
    proxy.close();
    client.execute(Sql.of("DROP DATABASE {name:Identifier}").bind("name", name));
  }
}
