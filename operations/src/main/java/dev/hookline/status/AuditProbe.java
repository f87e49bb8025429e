package dev.hookline.status;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.status.Observation.CompleteUntil;
import dev.hookline.status.Observation.Measurement;
import dev.hookline.status.Observation.Warning;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/** Reads the results of the audits. */
final class AuditProbe {

  /**
   * Summarizes the stored audits in one row. An audit that did not pass is ignored if it timed out
   * or had nothing to compare.
   *
   * <p>A failed continuous audit counts as a failure until a later audit, continuous or manual,
   * passes and leaves no earlier records unaudited. A failed manual audit counts until a later
   * manual audit of at least the same period passes. If the continuous audits have skipped records,
   * {@code gap} is true until a full audit passes.
   *
   * <p>The newest audit is found by {@code started_at}, because the other time columns can go
   * backwards after a clock was wrong.
   */
  private static final String AUDITS =
      """
      WITH
          toDateTime64(0, 3, 'UTC') AS never,
          (SELECT groupArray((greatest(started_at, audited_at), ifNull(since, never))) FROM v_audits WHERE ok AND NOT continuous) AS manual,
          (SELECT max(started_at) FROM v_audits WHERE complete_until IS NOT NULL) AS continued,
          greatest(started_at, audited_at) AS ended,
          NOT ok AND settled AND accepted + rows + invented > 0
              AND if(continuous, started_at > continued,
                  NOT arrayExists(later -> later.1 > ended AND later.2 <= ifNull(since, never), manual)) AS failed
      SELECT now64(3) AS now,
          countIf(ok OR failed) AS results,
          countIf(failed) AS failures,
          maxIf(lost, failed) AS lost_events,
          argMaxIf(audited_at, (started_at, audited_at), ok OR failed) AS audited,
          ifNull(argMaxIf(complete_until, (started_at, complete_until), complete_until > never), never) AS complete,
          maxIf(started_at, ok AND after_gap) > maxIf(ended, ok AND NOT continuous AND since IS NULL) AS gap
      FROM v_audits
      """;

  private record Audits(
      Instant now,
      long results,
      long failures,
      long lostEvents,
      Instant audited,
      Instant complete,
      boolean gap) {}

  private AuditProbe() {}

  static List<Observation> read(ClickHouseClient clickHouse, boolean isLossExplained) {
    Audits audits = clickHouse.one(Sql.of(AUDITS), Audits.class);
    if (audits.results() == 0) {
      return List.of();
    }
    List<Observation> found = new ArrayList<>();
    found.add(new Measurement(Figure.AUDIT_OK, audits.failures() == 0));
    found.add(new Measurement(Figure.AUDIT_LOST, audits.lostEvents()));
    found.add(new Measurement(Figure.AUDIT_GAP, audits.gap()));
    // A time in the future comes from a wrong clock, so the true time is unknown.
    if (!audits.audited().isAfter(audits.now())) {
      found.add(
          new Measurement(
              Figure.AUDIT_AGE_SECONDS, Duration.between(audits.audited(), audits.now())));
    }
    if (audits.complete().isAfter(Instant.EPOCH) && !audits.complete().isAfter(audits.now())) {
      found.add(new CompleteUntil(audits.complete()));
      found.add(
          new Measurement(
              Figure.COMPLETE_AGE_SECONDS, Duration.between(audits.complete(), audits.now())));
    }
    if (audits.lostEvents() > 0 && !isLossExplained) {
      found.add(new Warning(Completeness.lostEvents(audits.lostEvents())));
    }
    return found;
  }
}
