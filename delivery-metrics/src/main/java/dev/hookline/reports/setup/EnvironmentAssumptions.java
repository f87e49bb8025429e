package dev.hookline.reports.setup;

import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.setup.Assumption.Meaning;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lists the deployment environments, and whether each counts as production. */
final class EnvironmentAssumptions {

  /**
   * Counts the successful deployments by environment. Numbered environments, such as pr-812 and
   * pr-813, are grouped under one name, pr-*.
   */
  private static final String ENVIRONMENTS =
      """
      SELECT replaceRegexpOne(lowerUTF8(environment), '([-_/#])[0-9]{3,}$', '\\\\1*') AS pattern,
             if(uniqExact(lowerUTF8(environment)) > 1, pattern, min(environment)) AS name,
             environment_decided_by AS decided_by,
             is_production OR ifNull(why_not, '') NOT IN ('not production', 'unclassified environment') AS production,
             count() AS deployments
      FROM internal_dora_deployments(org = {org:String}, repo_id = 0, team = '', service = '',
                                     `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
      WHERE environment != '' AND succeeded_at IS NOT NULL AND environment_decided_by != ''
      GROUP BY pattern, decided_by, production ORDER BY deployments DESC, pattern LIMIT {limit:UInt32}
      """;

  private final AssumptionSource source;

  EnvironmentAssumptions(AssumptionSource source) {
    this.source = source;
  }

  AssumptionList read() {
    String about = "Only deployments to production count for the DORA metrics.";
    return source.list(
        "environments", "Environments", about, source.bind(ENVIRONMENTS), this::assumption);
  }

  private Assumption assumption(ResultRow row) {
    String name = row.text("name");
    long count = row.number("deployments");
    DecidedBy decidedBy = DecidedBy.valueOf(row.text("decided_by").toUpperCase(Locale.ROOT));
    if (decidedBy == DecidedBy.NOBODY) {
      String meaning = "Does not count, because nothing says whether it is production.";
      List<CatalogEdit> edits = new ArrayList<>(edits(name, /* isProduction= */ true));
      edits.addAll(edits(name, /* isProduction= */ false));
      return Assumption.of(name, count, "deployment", new Meaning(meaning, decidedBy, true), edits);
    }
    boolean isProduction = row.isTrue("production");
    return Assumption.of(
        name,
        count,
        "deployment",
        new Meaning(isProduction ? "Production." : "Not production.", decidedBy, false),
        edits(name, !isProduction));
  }

  /**
   * Returns the catalog edit that marks an environment as production or not. Returns no edit if a
   * service in the catalog names it as its {@code environment}, because it is then always
   * production.
   */
  List<CatalogEdit> edits(String name, boolean isProduction) {
    if (source.catalog().services().stream()
        .anyMatch(service -> service.environment().equalsIgnoreCase(name))) {
      return List.of();
    }
    String effect = isProduction ? "Count it as production" : "Mark it as not production";
    String pattern = CatalogEditor.pattern(name, isProduction);
    return List.of(source.editor().prepend(effect, "production", pattern));
  }
}
