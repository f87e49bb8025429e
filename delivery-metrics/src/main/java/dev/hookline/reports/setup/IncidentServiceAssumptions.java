package dev.hookline.reports.setup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.config.NearestName;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.CatalogDefaults;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.panel.WarningReader;
import dev.hookline.reports.setup.Assumption.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lists the service names that incidents report, and which deployed services each name matches. */
final class IncidentServiceAssumptions {
  private static final int MAX_NAMED_SERVICES = 3;

  /**
   * Counts the incidents by the name that identifies their service. PagerDuty, alerts and reported
   * incidents state that name. For an issue, it is the first Jira component or, without one, the
   * project or repository.
   */
  private static final String NAMES =
      """
      SELECT multiIf(given_name != '' OR NOT startsWith(entity_id, 'issue:'), 'name', source = 'jira', 'project', 'repository') AS kind,
             if(given_name != '', given_name, replaceRegexpOne(issue_key, '[#-][0-9]+$', '')) AS name,
             count() AS incidents, maxIf(ifNull(why_not, ''), has({reasons:Array(String)}, ifNull(why_not, ''))) AS problem,
             arraySort(groupUniqArrayArray(services)) AS fitting_services, max(source = 'alertmanager') AS has_alerts
      FROM v_incidents
      LEFT JOIN (SELECT source, id AS incident_id, service AS given_name FROM incident_reports FINAL WHERE org = {org:String}
                 UNION ALL
                 SELECT source, toString(id), components[1] FROM issues FINAL
                 WHERE org = {org:String} AND notEmpty(components)) AS given
      USING (source, incident_id)
      WHERE org = {org:String} AND opened_at >= {from:DateTime64(3, 'UTC')} AND opened_at < {to:DateTime64(3, 'UTC')}
        AND ifNull(why_not, '') NOT IN ('not production', 'ignored alert')
      GROUP BY kind, name HAVING problem != '' OR notEmpty(fitting_services)
      ORDER BY problem = '', incidents DESC, name LIMIT {limit:UInt32}
      """;

  /**
   * Finds up to two alert labels to suggest as the source of the service name, for alerts that
   * currently yield the name of a Prometheus exporter. It prefers labels whose values are the names
   * of deployed services.
   */
  private static final String SERVICE_LABELS =
      """
      WITH arrayExists(other -> endsWith(other, concat('=', {exporter:String})), labels) AS is_of_exporter,
           lowerUTF8(substring(label, position(label, '=') + 1)) IN (
             SELECT lowerUTF8(arrayJoin([service, splitByChar('/', service)[-1]])) FROM v_deployments WHERE org = {org:String} AND counted) AS fits
      SELECT splitByChar('=', label)[1] AS name FROM service_alerts FINAL ARRAY JOIN labels AS label
      WHERE org = {org:String} AND started_at >= {from:DateTime64(3, 'UTC')} AND started_at < {to:DateTime64(3, 'UTC')}
      GROUP BY name HAVING countIf(is_of_exporter AND (fits OR name = 'namespace')) > 0
      ORDER BY max(is_of_exporter AND fits) DESC, countIf(is_of_exporter AND fits) - countIf(NOT is_of_exporter AND NOT fits) DESC, name LIMIT 2
      """;

  private final AssumptionSource source;
  private final DeployedServices deployed;

  IncidentServiceAssumptions(AssumptionSource source, DeployedServices deployed) {
    this.source = source;
    this.deployed = deployed;
  }

  AssumptionList read() {
    List<ResultRow> rows =
        source.rows(source.bind(NAMES).bind("reasons", WarningReader.NO_SERVICE));
    List<Assumption> assumptions = new ArrayList<>();
    for (ResultRow row : rows) {
      // Searching for a similar service is slow, so only the rows that will be listed get edits.
      // The rows are already in the order of the list.
      assumptions.add(
          assumption(row, assumptions.size() < AssumptionList.MAX_SIZE ? edits(row) : List.of()));
    }
    return AssumptionList.of(
        "incidents",
        "Services of incidents",
        "An incident can mark a deployment as failed only if the name that it reports matches the deployed service.",
        assumptions,
        rows);
  }

  private Assumption assumption(ResultRow row, List<CatalogEdit> edits) {
    String name =
        row.text("kind").equals("project") ? "project " + row.text("name") : row.text("name");
    return Assumption.of(name, row.number("incidents"), "incident", meaning(row), edits);
  }

  private Meaning meaning(ResultRow row) {
    if (isExporter(row)) {
      String text =
          "These incidents are not linked to a deployment, because this is the name of an exporter rather than a service. Set incidents.service_labels.";
      return new Meaning(text, DecidedBy.NOBODY, true);
    }
    if (!row.text("problem").isEmpty()) {
      String advice =
          row.text("kind").equals("repository") ? " Label each issue with its service's name." : "";
      if (!listedServices(row).isEmpty()) {
        advice +=
            " Check these services in the catalog: " + String.join(", ", listedServices(row)) + ".";
      }
      return new Meaning(
          "These incidents are not linked to a deployment: " + row.text("problem") + "." + advice,
          DecidedBy.NOBODY,
          true);
    }
    List<String> services = row.texts("fitting_services");
    String names =
        services.size() > MAX_NAMED_SERVICES
            ? services.size() + " services"
            : String.join(", ", services);
    DecidedBy decidedBy = listedServices(row).isEmpty() ? DecidedBy.DEFAULT : DecidedBy.CATALOG;
    return new Meaning("Belongs to " + names + ".", decidedBy, false);
  }

  /**
   * Returns up to three services of the catalog that match the service name reported by the row's
   * incidents.
   */
  private List<String> listedServices(ResultRow row) {
    String name = row.text("name");
    List<String> fitting = row.texts("fitting_services");
    return source.catalog().services().stream()
        .filter(service -> fitting.contains(service.name()) || service.aliases().matches(name))
        .map(Catalog.Service::name)
        .limit(MAX_NAMED_SERVICES)
        .toList();
  }

  /**
   * Returns whether the row's incidents are alerts that report the name of a Prometheus exporter
   * instead of a service. No alias is suggested for an exporter, because it would blame one service
   * for the alerts of a whole cluster.
   */
  private static boolean isExporter(ResultRow row) {
    return row.isTrue("has_alerts")
        && !row.text("problem").isEmpty()
        && CatalogDefaults.EXPORTERS.matches(row.text("name"));
  }

  private CatalogEdit takeServiceFrom(String label) {
    String effect = "If the label " + label + " names the service";
    return source.editor().prepend(effect, "incidents", "service_labels", label);
  }

  private List<CatalogEdit> edits(ResultRow row) {
    if (isExporter(row)) {
      return source.rows(source.bind(SERVICE_LABELS).bind("exporter", row.text("name"))).stream()
          .map(label -> takeServiceFrom(label.text("name")))
          .toList();
    }
    if (!listedServices(row).isEmpty() || row.text("kind").equals("repository")) {
      return List.of();
    }
    boolean isProject = row.text("kind").equals("project");
    List<String> candidates =
        deployed.repositoryByService().keySet().stream()
            .filter(service -> !row.texts("fitting_services").contains(service))
            .filter(service -> !isProject || !source.editor().service(service).has("project"))
            .toList();
    return likeliest(row.text("name"), candidates).stream()
        .map(service -> assign(row.text("name"), isProject, service))
        .toList();
  }

  /**
   * Returns the services that an incident's service name may refer to. These are all given services
   * if there are at most three, and otherwise the one with the most similar name, if any is
   * similar.
   */
  private static List<String> likeliest(String name, List<String> services) {
    if (services.size() <= MAX_NAMED_SERVICES) {
      return services;
    }
    String lowerCase = name.toLowerCase(Locale.ROOT);
    List<String> contained =
        services.stream()
            .filter(service -> lowerCase.contains(service.substring(service.lastIndexOf('/') + 1)))
            .toList();
    return NearestName.of(lowerCase, contained.isEmpty() ? services : contained).stream().toList();
  }

  private CatalogEdit assign(String name, boolean isProject, String service) {
    ObjectNode entry = source.editor().service(service);
    if (entry.isEmpty()) {
      entry.put("repository", deployed.repositoryByService().get(service));
    }
    if (isProject) {
      entry.put("project", name);
    } else {
      String pattern = CatalogEditor.pattern(name, /* includes= */ true);
      entry.set("aliases", CatalogEditor.withFirst(entry.path("aliases"), pattern));
    }
    return source.editor().set("If it means " + service, "services", service, entry);
  }
}
