package dev.hookline.clients.status;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Duration;
import java.time.Instant;

/** Reads the results of the audits. */
final class AuditProbe {

  /**
   * Summarizes all audits. An audit that did not converge, or had nothing to compare, is
   * inconclusive. A failure counts until a passed audit has covered its records. A continuous audit
   * clears only the failures of earlier continuous audits. A gap counts until a full audit has
   * passed.
   */
  private static final String AUDITS =
      """
      WITH
          toDateTime64(0, 3, 'UTC') AS never,
          (SELECT groupArray((audited_at, ifNull(since, never))) FROM v_audits WHERE ok AND NOT continuous) AS manual,
          (SELECT max(started_at) FROM v_audits WHERE complete_until IS NOT NULL) AS continued,
          NOT ok AND settled AND accepted + rows + invented > 0
              AND if(continuous, started_at > continued,
                  NOT arrayExists(later -> later.1 > audited_at AND later.2 <= ifNull(since, never), manual)) AS failed
      SELECT now64(3) AS now,
          countIf(ok OR failed) AS results,
          countIf(failed) AS failures,
          maxIf(lost, failed) AS lost_events,
          maxIf(audited_at, ok OR failed) AS audited,
          max(ifNull(complete_until, never)) AS complete,
          maxIf(started_at, ok AND after_gap) > maxIf(audited_at, ok AND NOT continuous AND since IS NULL) AS gap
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

  private final ClickHouseClient clickHouse;

  AuditProbe(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  void readInto(Status status) {
    Audits audits = clickHouse.one(Sql.of(AUDITS), Audits.class);
    if (audits.results() == 0) {
      return;
    }
    status.set(Figure.AUDIT_OK, audits.failures() == 0);
    status.set(Figure.AUDIT_LOST, audits.lostEvents());
    status.set(Figure.AUDIT_GAP, audits.gap());
    status.set(Figure.AUDIT_AGE_SECONDS, Duration.between(audits.audited(), audits.now()));
    if (audits.complete().isAfter(Instant.EPOCH)) {
      status.completeUntil = audits.complete();
      status.set(Figure.COMPLETE_AGE_SECONDS, Duration.between(audits.complete(), audits.now()));
    }
    if (audits.lostEvents() > 0) {
      status.warnings.add(Completeness.lostEvents(status));
    }
  }
}
