package dev.hookline.console.pipeline;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.schema.AnalystClient;
import dev.hookline.schema.QueryException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/** Asks the gateway, Flink and ClickHouse for their state, at most once a second. Thread-safe. */
public final class PipelineMonitor {
  private static final long FRESH_NANOS = Duration.ofSeconds(1).toNanos();

  /** A rate is computed from two readings that are at most this far apart. */
  private static final long RATE_MILLIS = 70_000;

  private static final String STORED =
      """
      SELECT count() AS rows, greatest(0, dateDiff('second', max(received_at), now64(3))) AS age,
        sum(payload.null) AS too_large,
        (SELECT count() FROM v_rejected_events WHERE state = 'open') AS rejected,
        (SELECT sum(missing) FROM v_completeness) AS missing,
        (SELECT max(ifNull(dateDiff('second', last_success_time, now()), uptime()))
          FROM system.view_refreshes WHERE database = currentDatabase()) AS refresh_age
      FROM normalized_events
      """;

  /**
   * An audit that did not settle, or had nothing to compare, has decided nothing. A failed audit
   * counts until a good one has covered its records.
   */
  private static final String AUDIT =
      """
      WITH
          (SELECT groupArray((audited_at, ifNull(since, toDateTime64(0, 3, 'UTC')))) FROM v_audits WHERE ok) AS good,
          ifNull(since, toDateTime64(0, 3, 'UTC')) AS start
      SELECT ok, accepted, unreadable_payloads, dateDiff('second', since, audited_at) AS span,
          greatest(0, dateDiff('second', audited_at, now64(3))) AS age
      FROM (
          (SELECT * FROM v_audits WHERE ok ORDER BY audited_at DESC LIMIT 1)
          UNION ALL
          (SELECT * FROM v_audits WHERE NOT ok AND settled AND accepted + rows + invented > 0 ORDER BY audited_at DESC LIMIT 100))
      WHERE NOT arrayExists(later -> later.1 > audited_at AND later.2 <= start, good)
      ORDER BY ok, audited_at DESC LIMIT 1
      """;

  private final GatewayProbe gateway;
  private final JobProbe job;
  private final DispatcherProbe dispatcher;
  private final AnalystClient clickhouse;
  private PipelineStatus last;
  private long lastNanos;

  /**
   * Creates a monitor that has asked nothing yet.
   *
   * @param admin the gateway's admin address
   * @param flink the JobManager's REST API
   */
  public PipelineMonitor(
      URI admin, URI flink, DispatcherProbe dispatcher, AnalystClient clickhouse) {
    this.gateway = new GatewayProbe(admin);
    this.dispatcher = dispatcher;
    this.job = new JobProbe(flink);
    this.clickhouse = clickhouse;
  }

  /** The state now. A part that does not answer is reported as down. */
  public synchronized PipelineStatus status() {
    if (last == null || System.nanoTime() - lastNanos > FRESH_NANOS) {
      PipelineStatus status =
          new PipelineStatus(System.currentTimeMillis(), new TreeMap<>(), new TreeMap<>());
      readClickHouse(status);
      gateway.readInto(status);
      job.readInto(status);
      dispatcher.readInto(status);
      addRate(status, "accepted");
      addRate(status, "rows");
      last = status;
      lastNanos = System.nanoTime();
    }
    return last;
  }

  private void readClickHouse(PipelineStatus status) {
    Map<String, Double> figures = status.figures();
    try {
      JsonNode stored = clickhouse.query(STORED, Map.of()).at("/data/0");
      figures.put("rows", stored.path("rows").asDouble());
      figures.put("rejected", stored.path("rejected").asDouble());
      figures.put("missing", stored.path("missing").asDouble());
      figures.put("too_large", stored.path("too_large").asDouble());
      figures.put("refresh_age_seconds", stored.path("refresh_age").asDouble());
      if (stored.path("rows").asLong() > 0) {
        figures.put("newest_event_age_seconds", stored.path("age").asDouble());
      }
      for (JsonNode audit : clickhouse.query(AUDIT, Map.of()).path("data")) {
        if (audit.hasNonNull("span")) {
          figures.put("audit_span_seconds", audit.path("span").asDouble());
        }
        figures.put("audit_ok", audit.path("ok").asDouble());
        figures.put("audit_accepted", audit.path("accepted").asDouble());
        figures.put("audit_unreadable", audit.path("unreadable_payloads").asDouble());
        figures.put("audit_age_seconds", audit.path("age").asDouble());
      }
      status.up("clickhouse");
    } catch (QueryException e) {
      status.down("clickhouse", e.getMessage());
    }
  }

  private void addRate(PipelineStatus status, String count) {
    if (last == null
        || !last.figures().containsKey(count)
        || !status.figures().containsKey(count)) {
      return;
    }
    long millis = status.at() - last.at();
    double growth = status.figures().get(count) - last.figures().get(count);
    if (millis > 0 && millis <= RATE_MILLIS && growth >= 0) {
      status.figures().put(count + "_per_second", growth * 1000 / millis);
    }
  }
}
