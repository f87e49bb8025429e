package dev.hookline.reports.panel;

import static dev.hookline.reports.panel.SourceWarningReader.warning;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.panel.WarningReader.Warning;
import dev.hookline.reports.setup.AlertAssumptions;
import dev.hookline.reports.setup.Assumption;
import dev.hookline.reports.setup.AssumptionList;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds problems with Alertmanager's alerts that could distort the incident metrics, such as
 * unknown severities or alerts that were never resolved. It ignores the repository, team and
 * service filters.
 */
final class AlertWarningReader {
  private static final String METRICS = "Change failure rate and recovery time";

  private static final String COUNTS =
      """
      WITH (SELECT count() FROM service_alerts WHERE org = {org:String}) > 0 AS has_alerts
      SELECT has_alerts,
        (SELECT count() FROM v_incidents WHERE has_alerts AND org = {org:String} AND source = 'alertmanager' AND deployment_key IS NOT NULL AND resolved_at IS NULL
           AND opened_at >= {from:DateTime64(3, 'UTC')} AND opened_at < least({to:DateTime64(3, 'UTC')}, now64(3) - INTERVAL 1 DAY)) AS unresolved,
        (SELECT count() FROM v_events WHERE has_alerts AND org = {org:String} AND source = 'alertmanager' AND action = 'truncated'
           AND payload_time >= {from:DateTime64(3, 'UTC')} AND payload_time < {to:DateTime64(3, 'UTC')})
        + (SELECT count() FROM v_rejected_events WHERE org = {org:String} AND source = 'alertmanager' AND reason = 'unreadable_payload' AND state = 'open'
           AND received_at >= {from:DateTime64(3, 'UTC')} AND received_at < {to:DateTime64(3, 'UTC')}) AS incomplete
      """;

  private AlertWarningReader() {}

  static List<Warning> read(ClickHouseClient clickhouse, PanelFilter filter) {
    ResultRow row = ResultRow.query(clickhouse, filter.bind(COUNTS)).get(0);
    List<Warning> warnings = new ArrayList<>();
    if (row.isTrue("has_alerts")) {
      AlertAssumptions alerts = new AlertAssumptions(clickhouse, filter);
      add(warnings, alerts.severities(), "severity", "Such alerts do not count.");
      add(warnings, alerts.environments(), "environment", "Such alerts count as production.");
      add(warnings, alerts.names(), "name", "Such alerts count, but may be about the monitoring.");
    }
    String text =
        "%s from alerts got no resolved notification for over a day, as happens when an alert is silenced. The recovery time may leave out such incidents.";
    warnings.addAll(warning(row.number("unresolved"), "incident", METRICS, text, ""));
    text =
        "Some alerts are missing from %s of Alertmanager. Set max_alerts to 0, and see 'hookline rejects'.";
    warnings.addAll(warning(row.number("incomplete"), "notification", METRICS, text, ""));
    return warnings;
  }

  private static void add(
      List<Warning> warnings, AssumptionList list, String label, String effect) {
    List<Assumption> doubtful = list.words().stream().filter(Assumption::doubtful).toList();
    if (!doubtful.isEmpty()) {
      String alerts = Cell.count(doubtful.stream().mapToLong(Assumption::count).sum(), "alert");
      String names = WarningReader.quoted(doubtful.stream().map(Assumption::name).toList());
      String text =
          "%s had the %s %s, which neither the catalog nor a default classifies. %s"
              .formatted(alerts, label, names, effect);
      warnings.add(new Warning(METRICS, text, list.id()));
    }
  }
}
