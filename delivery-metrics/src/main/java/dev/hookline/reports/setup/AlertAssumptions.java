package dev.hookline.reports.setup;

import static dev.hookline.facts.catalog.CatalogDefaults.MONITORING_ALERTS;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.facts.deployment.AlertEnvironments;
import dev.hookline.model.Origin;
import dev.hookline.model.ServiceAlert;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.setup.Assumption.Meaning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Lists the severities, environments and names of alerts, which decide whether an alert counts as
 * an incident.
 */
public final class AlertAssumptions {

  private static final String LABELS =
      """
      SELECT severity, arrayFilter(label -> has({names:Array(String)}, splitByChar('=', label)[1]), labels) AS used_labels, count() AS alerts
      FROM service_alerts FINAL
      WHERE org = {org:String} AND started_at >= {from:DateTime64(3, 'UTC')} AND started_at < {to:DateTime64(3, 'UTC')}
      GROUP BY severity, used_labels ORDER BY alerts DESC, severity, used_labels LIMIT {limit:UInt32}
      """;

  private record Value(String name, boolean counts, DecidedBy decidedBy, boolean isDoubtful) {}

  private final AssumptionSource source;
  private final List<ResultRow> rows;
  private final Map<Value, Long> severities = new HashMap<>();
  private final Map<Value, Long> environments = new HashMap<>();
  private final Map<Value, Long> names = new HashMap<>();

  /** Reads and classifies the alerts of the filter's organisation and time range. */
  public AlertAssumptions(ClickHouseClient clickhouse, PanelFilter filter) {
    this(AssumptionSource.read(clickhouse, filter));
  }

  AlertAssumptions(AssumptionSource source) {
    this.source = source;
    Catalog.Incidents rules = source.catalog().incidents();
    List<String> labels = new ArrayList<>(rules.serviceLabels());
    labels.addAll(rules.environmentLabels());
    rows = source.rows(source.bind(LABELS).bind("names", labels));
    AlertEnvironments finder = new AlertEnvironments(source.catalog());
    rows.forEach(row -> count(row, rules, finder));
  }

  /**
   * Lists the alert severities for the Setup page, and whether alerts of each count as incidents. A
   * severity that neither the catalog nor the defaults classify is flagged for the user to check.
   */
  public AssumptionList severities() {
    String about =
        "An alert counts as an incident unless its severity, its environment or its name excludes it.";
    return AssumptionList.of(
        "severities",
        "Severities of alerts",
        about,
        assumptions(
            severities,
            (name, counts) -> edit("severities", CatalogEditor.pattern(name, counts), counts)),
        rows);
  }

  /**
   * Lists the environments of alerts for the Setup page, and whether their alerts count as
   * incidents. An unclassified environment counts, but is flagged for the user to check, unless it
   * comes from the {@code namespace} label.
   */
  public AssumptionList environments() {
    String about = "An alert counts unless its environment is known not to be production.";
    return AssumptionList.of(
        "alert-environments",
        "Environments of alerts",
        about,
        assumptions(environments, new EnvironmentAssumptions(source)::edits),
        rows);
  }

  /**
   * Lists the alert names for the Setup page, and whether each is ignored. A name that is not
   * classified yet is flagged for the user to check if it sounds like an alert about the monitoring
   * system itself.
   */
  public AssumptionList names() {
    String about =
        "An alert about the monitoring system itself should not mark a deployment as failed.";
    return AssumptionList.of(
        "alert-names",
        "Names of alerts",
        about,
        assumptions(
            names,
            (name, counts) -> edit("ignored_alerts", CatalogEditor.pattern(name, !counts), counts)),
        rows);
  }

  private void count(ResultRow row, Catalog.Incidents rules, AlertEnvironments finder) {
    long alerts = row.number("alerts");
    Patterns.Decision severity = rules.severities().decide(List.of(row.text("severity")));
    boolean isUnknown = severity.decidedBy() == DecidedBy.NOBODY;
    severities.merge(
        new Value(row.text("severity"), severity.matches(), severity.decidedBy(), isUnknown),
        alerts,
        Long::sum);
    if (severity.matches()) {
      ServiceAlert alert =
          new ServiceAlert(
              new Origin("", "", "", 0),
              "",
              "",
              "",
              "",
              row.texts("used_labels"),
              Instant.EPOCH,
              null,
              "");
      environments.merge(valueOf(finder.of(alert)), alerts, Long::sum);
      names.merge(valueOf(alert.label("alertname"), rules.ignoredAlerts()), alerts, Long::sum);
    }
  }

  /**
   * Classifies an alert's environment. A suffix of three or more digits is replaced, so that pr-812
   * and pr-813 are grouped as pr-*.
   */
  private static Value valueOf(AlertEnvironments.Environment environment) {
    String name = environment.name().replaceFirst("([-_/#])[0-9]{3,}$", "$1*");
    boolean isDoubtful =
        environment.decidedBy() == DecidedBy.NOBODY
            && !environment.label().equals(AlertEnvironments.NAMESPACE);
    return new Value(name, environment.counts(), environment.decidedBy(), isDoubtful);
  }

  private static Value valueOf(String name, Patterns ignoredAlerts) {
    Patterns.Decision ignored = ignoredAlerts.decide(List.of(name));
    boolean isDoubtful = ignored.decidedBy() == DecidedBy.NOBODY && MONITORING_ALERTS.matches(name);
    return new Value(name, !ignored.matches(), ignored.decidedBy(), isDoubtful);
  }

  private static List<Assumption> assumptions(
      Map<Value, Long> values, BiFunction<String, Boolean, List<CatalogEdit>> edit) {
    List<Assumption> assumptions = new ArrayList<>();
    for (Value value : values.keySet().stream().filter(named -> !named.name().isEmpty()).toList()) {
      List<CatalogEdit> edits = new ArrayList<>(edit.apply(value.name(), !value.counts()));
      if (value.isDoubtful()) {
        edits.addAll(edit.apply(value.name(), value.counts()));
      }
      String text =
          value.counts()
              ? "These alerts count as incidents, unless another label excludes them."
              : "These alerts do not count as incidents.";
      Meaning meaning = new Meaning(text, value.decidedBy(), value.isDoubtful());
      assumptions.add(Assumption.of(value.name(), values.get(value), "alert", meaning, edits));
    }
    return assumptions;
  }

  private List<CatalogEdit> edit(String key, String pattern, boolean counts) {
    String effect = counts ? "Count it as an incident" : "Do not count it as an incident";
    return List.of(source.editor().prepend(effect, "incidents", key, pattern));
  }
}
