package dev.hookline.clients.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.progress.FactProgress;
import java.io.IOException;
import java.util.Map;

/** Reads the row counts, the progress of the facts and the latest audit. */
record ClickHouseProbe(ClickHouseClient clickHouse) {

  private static final String STORED =
      """
      SELECT count() AS rows, greatest(0, dateDiff('second', max(received_at), now64(3))) AS age,
        countIf(payload_size > 1024 * 1024) AS too_large,
        (SELECT count() FROM v_rejected_events WHERE state = 'open') AS rejected,
        (SELECT sum(missing) FROM v_completeness) AS missing
      FROM internal_events_unmerged
      """;

  void readInto(Status status) {
    try {
      readFigures(status.figures());
      new AuditProbe(clickHouse).readInto(status);
      readFacts(status);
      status.set(Component.CLICKHOUSE, Health.UP);
    } catch (ClickHouseException e) {
      boolean unreachable = e.getCause() instanceof IOException;
      Health.State state = unreachable ? Health.State.DOWN : Health.State.NOT_READY;
      status.set(Component.CLICKHOUSE, new Health(state, e.getMessage()));
    }
  }

  private void readFacts(Status status) {
    FactProgress.Reading facts = new FactProgress(clickHouse).read();
    status.facts = facts;
    if (facts.hasFacts()) {
      status.figures().put("facts_age_seconds", facts.age().toMillis() / 1000.0);
    }
    status.figures().put("failed_scopes", (double) facts.failedScopes());
    status.warnings.addAll(facts.warnings(/* withErrors= */ true));
  }

  private void readFigures(Map<String, Double> figures) {
    JsonNode stored = clickHouse.query(Sql.of(STORED)).at("/data/0");
    figures.put("rows", stored.path("rows").asDouble());
    figures.put("rejected", stored.path("rejected").asDouble());
    figures.put("missing", stored.path("missing").asDouble());
    figures.put("too_large", stored.path("too_large").asDouble());
    if (stored.path("rows").asLong() > 0) {
      figures.put("newest_event_age_seconds", stored.path("age").asDouble());
    }
  }
}
