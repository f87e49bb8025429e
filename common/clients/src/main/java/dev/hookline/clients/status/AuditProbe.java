package dev.hookline.clients.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.Map;

/** Reads the results of the audits. */
record AuditProbe(ClickHouseClient clickHouse) {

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
      SELECT toUnixTimestamp64Milli(now64(3)) AS now_ms,
          countIf(ok OR failed) AS results,
          countIf(failed) AS failures,
          maxIf(lost, failed) AS lost_events,
          toUnixTimestamp64Milli(maxIf(audited_at, ok OR failed)) AS audited_ms,
          toUnixTimestamp64Milli(max(ifNull(complete_until, never))) AS complete_ms,
          maxIf(started_at, ok AND after_gap) > maxIf(audited_at, ok AND NOT continuous AND since IS NULL) AS gap
      FROM v_audits
      """;

  void readInto(Status status) {
    JsonNode row = clickHouse.query(Sql.of(AUDITS)).at("/data/0");
    if (row.path("results").asLong() == 0) {
      return;
    }
    Map<String, Double> figures = status.figures();
    figures.put("audit_ok", row.path("failures").asLong() == 0 ? 1.0 : 0.0);
    figures.put("audit_lost", row.path("lost_events").asDouble());
    figures.put("audit_gap", row.path("gap").asDouble());
    figures.put("audit_age_seconds", age(row, "audited_ms"));
    if (row.path("complete_ms").asLong() > 0) {
      status.completeUntil = Instant.ofEpochMilli(row.path("complete_ms").asLong());
      figures.put("complete_age_seconds", age(row, "complete_ms"));
    }
    if (row.path("lost_events").asLong() > 0) {
      status.warnings.add(Completeness.lostEvents(status));
    }
  }

  private static double age(JsonNode row, String column) {
    return Math.max(0, row.path("now_ms").asLong() - row.path(column).asLong()) / 1000.0;
  }
}
