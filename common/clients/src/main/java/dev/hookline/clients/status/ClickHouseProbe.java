package dev.hookline.clients.status;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.progress.FactProgress;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;

/** Reads the row counts, the free disk space, the progress of the facts and the latest audit. */
record ClickHouseProbe(ClickHouseClient clickHouse) {

  /** The alert HooklineDiskNearlyFull has the same limit. */
  private static final double MIN_FREE_DISK_SHARE = 0.1;

  private static final String STORED =
      """
      SELECT count() AS rows, greatest(0, dateDiff('second', max(received_at), now64(3))) AS age,
        countIf(payload_size > 1024 * 1024) AS too_large,
        (SELECT count() FROM v_rejected_events WHERE state = 'open') AS rejected,
        (SELECT sum(missing) FROM v_completeness) AS missing,
        filesystemAvailable() AS disk_free, filesystemCapacity() AS disk_size
      FROM internal_events_unmerged
      """;

  void readInto(Status status) {
    try {
      readFigures(status.figures());
      warnOfFullDisk(status);
      new AuditProbe(clickHouse).readInto(status);
      readFacts(status);
      status.set(Component.CLICKHOUSE, Health.UP);
    } catch (ClickHouseException e) {
      boolean unreachable = e.getCause() instanceof IOException;
      Health.State state = unreachable ? Health.State.DOWN : Health.State.NOT_READY;
      // The error code depends on the file: 107 for a column, 1001 for its marks.
      status.clickHouseLostFiles =
          e.isRejected() && e.getMessage().contains("No such file or directory");
      String advice = status.clickHouseLostFiles ? Completeness.LOST_FILES + " " : "";
      status.set(Component.CLICKHOUSE, new Health(state, advice + e.getMessage()));
    }
  }

  static void warnOfFullDisk(Status status) {
    double free = status.figures().get("disk_free_bytes");
    double size = status.figures().get("disk_size_bytes");
    if (free < size * MIN_FREE_DISK_SHARE) {
      status.warnings.add(
          String.format(
              Locale.ROOT,
              "ClickHouse's disk is nearly full, with %.1f of %.1f GB free: see docs/operate/monitoring.md#disk-space",
              free / 1e9,
              size / 1e9));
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
    figures.put("disk_free_bytes", stored.path("disk_free").asDouble());
    figures.put("disk_size_bytes", stored.path("disk_size").asDouble());
    if (stored.path("rows").asLong() > 0) {
      figures.put("newest_event_age_seconds", stored.path("age").asDouble());
    }
  }
}
