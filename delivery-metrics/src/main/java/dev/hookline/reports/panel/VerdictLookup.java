package dev.hookline.reports.panel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import java.util.HashMap;
import java.util.Map;

/**
 * Looks up each metric's verdict, which says whether the metric has changed significantly for a
 * service, a team or the organisation.
 *
 * <p>A verdict is {@code worse}, {@code better}, {@code stalled}, {@code no shift} or {@code too
 * little data}. The first three come from findings, and are shown with the two compared values and
 * either a start date ("worse since 3 Mar") or the service or team that caused the change ("worse
 * due to payments").
 */
final class VerdictLookup {
  // If a metric has several rows, the last one wins. There is no row if the selected range ends
  // before the shift or before the tested weeks, or if it lies in the future. As in the
  // Findings panel, a service's finding does not apply under another team or repository.
  private static final String QUERY =
      """
      SELECT subject, metric, verdict, origin, previous_value, value FROM (
        SELECT subject_kind, subject, metric, verdict, '' AS origin, NULL AS previous_value, NULL AS value
        FROM internal_series
        WHERE org = {org:String} AND verdict <> 'shift' AND computed_at - toIntervalWeek(26) < {to:DateTime64(3, 'UTC')}
        UNION ALL
        SELECT subject_kind, subject, metric, multiIf(kind = 'stall', 'stalled', is_worse, 'worse', 'better') AS verdict,
          if(main.1 = subject_kind, concat('since ', trimLeft(formatDateTime(main.3, '%e %b'))), concat('due to ', main.2)),
          previous_value, value
        FROM (
          SELECT *, argMin((subject_kind, subject, since_day), position) OVER (PARTITION BY main_position) AS main
          FROM internal_findings(org = {org:String}, tz = {tz:String}))
        WHERE kind IN ('shift', 'stall') AND since_day + (kind = 'stall') <= toDate({to:DateTime64(3, 'UTC')} - toIntervalSecond(1), {tz:String})
          AND (subject_kind <> 'service' OR (
            ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String}))
            AND ({repo_id:UInt64} = 0 OR subject IN (
              SELECT service FROM v_services WHERE org = {org:String} AND repo_id = {repo_id:UInt64})))))
      WHERE subject_kind = {kind:String} AND {from:DateTime64(3, 'UTC')} < now()
      ORDER BY indexOf(['better', 'worse', 'stalled'], verdict)
      """;

  private final Map<String, Map<String, JsonNode>> bySubject = new HashMap<>();

  /**
   * Reads the verdicts for all services, all teams or the organisation. If the filter selects a
   * repository or a service, no verdicts are read for teams or the organisation, because their
   * findings may concern data outside the filter.
   *
   * @param kind {@code service}, {@code team} or {@code organisation}
   */
  VerdictLookup(ClickHouseClient clickhouse, PanelFilter filter, String kind) {
    if (!kind.equals("service") && (filter.repoId() != 0 || !filter.service().isEmpty())) {
      return;
    }
    for (JsonNode row : clickhouse.query(filter.bind(QUERY).bind("kind", kind)).path("data")) {
      bySubject
          .computeIfAbsent(row.path("subject").asText(), subject -> new HashMap<>())
          .put(row.path("metric").asText(), row);
    }
  }

  /**
   * Reads the verdicts about the service, team or organisation that a filter selects, keyed by
   * metric, such as {@code lead-time}.
   */
  static Map<String, JsonNode> ofFilter(ClickHouseClient clickhouse, PanelFilter filter) {
    if (!filter.service().isEmpty()) {
      return new VerdictLookup(clickhouse, filter, "service").of(filter.service());
    }
    return filter.team().isEmpty()
        ? new VerdictLookup(clickhouse, filter, "organisation").of(filter.org())
        : new VerdictLookup(clickhouse, filter, "team").of(filter.team());
  }

  /** Returns the verdicts about one service, team or organisation, keyed by metric. */
  Map<String, JsonNode> of(String subject) {
    return bySubject.getOrDefault(subject, Map.of());
  }

  /**
   * Formats a verdict as a table cell. For {@code worse}, {@code better} and {@code stalled}, the
   * text includes the two compared values. For {@code no shift}, it is empty.
   */
  static Cell cell(JsonNode row, ValueFormat scale) {
    String verdict = row.path("verdict").asText();
    String since = verdict + " " + row.path("origin").asText();
    JsonNode from = row.path("previous_value");
    JsonNode to = row.path("value");
    ValueFormat gap = new ValueFormat(ColumnUnit.SECONDS, "");
    String text =
        switch (verdict) {
          case "worse", "better" ->
              "%s: %s since, %s before".formatted(since, scale.cell(to).text(), scale.amount(from));
          case "stalled" ->
              since + ": a gap of " + gap.cell(to).text() + ", usually " + gap.cell(from).text();
          case "too little data" -> "not tested";
          default -> "";
        };
    return new Cell(TextNode.valueOf(verdict), text);
  }
}
