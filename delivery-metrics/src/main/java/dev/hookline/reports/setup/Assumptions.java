package dev.hookline.reports.setup;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.reports.correction.CorrectionCheck;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.query.AsyncQuery;
import java.util.Comparator;
import java.util.List;

/**
 * How Hookline interprets the names in an organisation's data, such as which environments are
 * production.
 *
 * @param filter the organisation and the time range, as text
 * @param hasCatalog whether a non-empty catalog is applied
 * @param unappliedCorrections the entries of the catalog's {@code corrections} list that have no
 *     effect, for example because they match nothing or are ambiguous
 * @param lists the lists that are not empty; lists with a doubtful assumption come first
 */
public record Assumptions(
    String filter,
    boolean hasCatalog,
    List<CorrectionCheck.Problem> unappliedCorrections,
    List<AssumptionList> lists) {

  /**
   * Counts the names of environments, workflows, issue types and so on that occur in a time range,
   * and classifies them with the organisation's current catalog.
   *
   * @param filter only its organisation and its time range apply
   * @throws dev.hookline.clients.clickhouse.ClickHouseException if a query fails
   */
  public static Assumptions read(
      ClickHouseClient clickhouse, PanelFilter filter, PeopleVisibility people) {
    AssumptionSource source = AssumptionSource.read(clickhouse, filter);
    AlertAssumptions alerts = new AlertAssumptions(source);
    DeployedServices deployed = DeployedServices.read(source);
    GuessAssumptions guesses = new GuessAssumptions(source, people);
    List<AsyncQuery<AssumptionList>> queries =
        List.of(
            AsyncQuery.start(new EnvironmentAssumptions(source)::read),
            AsyncQuery.start(new WorkflowAssumptions(source, deployed)::read),
            AsyncQuery.start(new TagAssumptions(source, deployed)::read),
            AsyncQuery.start(new IncidentServiceAssumptions(source, deployed)::read),
            AsyncQuery.start(alerts::severities),
            AsyncQuery.start(alerts::environments),
            AsyncQuery.start(alerts::names),
            AsyncQuery.start(new IssueAssumptions(source)::readTypes),
            AsyncQuery.start(new IssueAssumptions(source)::readResolutions),
            AsyncQuery.start(new ReviewerAssumptions(source, people)::read),
            AsyncQuery.start(guesses::readRobots),
            AsyncQuery.start(guesses::readRepositories),
            AsyncQuery.start(guesses::readPushes),
            AsyncQuery.start(guesses::readOwners),
            AsyncQuery.start(new WorkingHoursAssumptions(source)::read));
    return new Assumptions(
        filter.toString(),
        !source.applied().json().isEmpty(),
        new CorrectionCheck(clickhouse, filter.org()).problems(source.catalog()),
        queries.stream()
            .map(AsyncQuery::get)
            .filter(list -> !list.words().isEmpty())
            .sorted(Comparator.comparing(list -> !list.words().get(0).doubtful()))
            .toList());
  }
}
