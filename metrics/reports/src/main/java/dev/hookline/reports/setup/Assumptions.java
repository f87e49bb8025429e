package dev.hookline.reports.setup;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.correction.CorrectionCheck;
import dev.hookline.reports.panel.PanelFilter;
import dev.hookline.reports.panel.PeopleVisibility;
import dev.hookline.reports.query.AsyncQuery;
import java.util.Comparator;
import java.util.List;

/**
 * What Hookline takes the words of an organisation's data to mean, such as its environments.
 *
 * @param filter the organisation and the period, in words
 * @param hasCatalog whether a catalog with any entry is applied
 * @param unappliedCorrections the corrections that match nothing or several things
 * @param lists the lists that have words; those with a doubtful word come first
 */
public record Assumptions(
    String filter,
    boolean hasCatalog,
    List<CorrectionCheck.Problem> unappliedCorrections,
    List<WordList> lists) {

  /**
   * Counts the words of a period, and classifies them with the applied catalog.
   *
   * @param filter only its organisation and its period apply
   * @throws dev.hookline.clients.clickhouse.ClickHouseException if a query fails
   */
  public static Assumptions read(
      ClickHouseClient clickhouse, PanelFilter filter, PeopleVisibility people) {
    WordSource source = WordSource.read(clickhouse, filter);
    AlertWords alerts = new AlertWords(source);
    DeployedServices deployed = DeployedServices.read(source);
    GuessWords guesses = new GuessWords(source, people);
    List<AsyncQuery<WordList>> queries =
        List.of(
            AsyncQuery.start(new EnvironmentWords(source)::read),
            AsyncQuery.start(new WorkflowWords(source, deployed)::read),
            AsyncQuery.start(new TagWords(source, deployed)::read),
            AsyncQuery.start(new IncidentServiceWords(source, deployed)::read),
            AsyncQuery.start(alerts::severities),
            AsyncQuery.start(alerts::environments),
            AsyncQuery.start(alerts::names),
            AsyncQuery.start(new IssueWords(source)::readTypes),
            AsyncQuery.start(new IssueWords(source)::readResolutions),
            AsyncQuery.start(new ReviewerWords(source, people)::read),
            AsyncQuery.start(guesses::readRobots),
            AsyncQuery.start(guesses::readRepositories),
            AsyncQuery.start(guesses::readPushes),
            AsyncQuery.start(guesses::readOwners),
            AsyncQuery.start(new ActiveHours(source)::read));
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
