package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.PaymentsAgree;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.stack.PaymentTables;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.schema.Migrator;
import dev.hookline.schema.Schema;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.SenderHistory;
import dev.hookline.tables.TableUpdater;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Runs {@link Mutant#ROLLUP_THAT_ADDS}. Two workers fill the same typed table, so that each row is
 * written twice.
 */
final class RollupTrial {
  private static final long TIME = Instant.parse("2025-03-01T12:00:00Z").toEpochMilli();
  private static final String IDENTITY = "acme:" + ChaosWorkload.BATCH_SOURCE + ":e1";

  private static final String EVENT =
      """
      INSERT INTO normalized_events (org, source, event_id, payload_time, event_time, received_at, payload)
      SELECT 'acme', '%s', 'e1', fromUnixTimestamp64Milli(%d) AS time, time, time, '{"account": %d, "cents": %d}'"""
          .formatted(
              ChaosWorkload.BATCH_SOURCE,
              TIME,
              ChaosWorkload.account(IDENTITY),
              ChaosWorkload.cents(IDENTITY));

  private static final String SUMMING_VIEW =
      """
      CREATE MATERIALIZED VIEW sums ENGINE = SummingMergeTree ORDER BY (org, window_start) AS
      SELECT org, toStartOfHour(event_time) AS window_start, assumeNotNull(int64_cents) AS cents FROM typed_payments""";

  private RollupTrial() {}

  static Trial run(EmbeddedClickHouse clickHouse, Path folder) {
    try (TrialDatabase database =
        new TrialDatabase(
            clickHouse, settings -> new Migrator(settings, List.of(Schema.pipeline())).migrate())) {
      ClickHouseClient client = database.client();
      PaymentTables.create(client, folder);
      database.run(SUMMING_VIEW);
      List<TableUpdater> workers =
          Stream.generate(() -> new TableUpdater(client, Runnable::run, Runnable::run))
              .limit(2)
              .toList();
      workers.forEach(TableUpdater::poll);
      database.run(EVENT);
      workers.forEach(TableUpdater::poll);
      DeliverySpec spec =
          new DeliverySpec(
              IDENTITY,
              "acme",
              ChaosWorkload.BATCH_SOURCE,
              "",
              "",
              "",
              0,
              TIME,
              DeliverySpec.Expectation.ROW,
              "",
              Map.of());
      Observations observed =
          new Observations(
              SenderHistory.of(
                  List.of(spec),
                  List.of(new Attempt(IDENTITY, 1, 1, 0, 0, AttemptOutcome.of(202), 202, ""))),
              new TablesReader(client).read());
      List<Violation> control = PaymentsAgree.check(client, observed);
      database.run(
          "CREATE OR REPLACE VIEW %s_own.revenue AS SELECT * FROM %<s.sums FINAL"
              .formatted(client.database()));
      return new Trial(Mutant.ROLLUP_THAT_ADDS, PaymentsAgree.check(client, observed), control);
    }
  }
}
