package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.HashMap;
import java.util.Map;

/**
 * What the findings say about the metrics of services, teams or the organisation.
 *
 * <p>A verdict's value is {@code worse}, {@code better}, {@code stalled}, {@code no shift} or
 * {@code too little data}. Its text adds the date. A metric that was not tested has no verdict.
 */
final class Verdicts {
  // The last row of a metric wins. A range that ends before a shift or the tested weeks has no row.
  private static final String QUERY =
      """
      SELECT subject, metric, verdict, text FROM (
        SELECT subject_kind, subject, metric, verdict, if(verdict = 'no shift', 'no shift found', 'too little data to tell') AS text
        FROM internal_series
        WHERE org = {org:String} AND verdict <> 'shift' AND computed_at - toIntervalWeek(26) < {to:DateTime64(3, 'UTC')}
        UNION ALL
        SELECT subject_kind, subject, metric, multiIf(kind = 'stall', 'stalled', is_worse, 'worse', 'better') AS verdict,
          concat(verdict, ' since ', trimLeft(formatDateTime(since_day, '%e %b')))
        FROM internal_findings(org = {org:String}, tz = {tz:String})
        WHERE kind IN ('shift', 'stall') AND since < {to:DateTime64(3, 'UTC')})
      WHERE subject_kind = {kind:String}
      ORDER BY indexOf(['better', 'worse', 'stalled'], verdict)
      """;

  private final Map<String, Map<String, Cell>> bySubject = new HashMap<>();

  /**
   * Reads the verdicts. There are none if the filter leaves only a part of each subject, because
   * that part was not tested.
   *
   * @param kind {@code service}, {@code team} or {@code organisation}
   */
  Verdicts(ClickHouseClient clickhouse, PanelFilter filter, String kind) {
    String otherFilter = kind.equals("service") ? filter.team() : filter.service();
    if (filter.repoId() != 0 || !otherFilter.isEmpty()) {
      return;
    }
    for (JsonNode row : clickhouse.query(filter.bind(QUERY).bind("kind", kind)).path("data")) {
      bySubject
          .computeIfAbsent(row.path("subject").asText(), subject -> new HashMap<>())
          .put(row.path("metric").asText(), new Cell(row.get("verdict"), row.get("text").asText()));
    }
  }

  /** Reads the verdicts about what a filter selects, by the name of the metric's explanation. */
  static Map<String, Cell> ofFilter(ClickHouseClient clickhouse, PanelFilter filter) {
    if (!filter.service().isEmpty()) {
      return new Verdicts(clickhouse, filter, "service").of(filter.service());
    }
    return filter.team().isEmpty()
        ? new Verdicts(clickhouse, filter, "organisation").of(filter.org())
        : new Verdicts(clickhouse, filter, "team").of(filter.team());
  }

  /** Returns the verdicts about one subject, by the name of the metric's explanation. */
  Map<String, Cell> of(String subject) {
    return bySubject.getOrDefault(subject, Map.of());
  }
}
