package dev.hookline.reports.panel;

import static java.util.stream.Collectors.joining;

import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.facts.catalog.DecidedBy;
import dev.hookline.facts.catalog.Patterns;
import dev.hookline.factstore.StoredCatalog;
import dev.hookline.panels.Cell;
import dev.hookline.panels.ColumnUnit;
import dev.hookline.panels.ResultRow;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Builds the warnings that a page's numbers may be wrong, for example because an environment is not
 * classified.
 */
public final class WarningReader {

  /**
   * The values of {@code v_incidents.why_not} which mean that an incident could not be matched to
   * exactly one service.
   */
  public static final List<String> NO_SERVICE =
      List.of(
          "project has no service",
          "no deployed service of this name",
          "name fits several services");

  /**
   * A warning that some metrics may be wrong.
   *
   * @param metrics the affected metrics, such as {@code Lead time}
   * @param text whole sentences that name no person
   * @param setupList the id of the list on the Setup page that offers a fix; empty if there is none
   */
  public record Warning(String metrics, String text, String setupList) {

    /** Formats this warning as one line for the command line. */
    public String line() {
      String wayOut =
          setupList.isEmpty() ? "" : " 'hookline catalog suggest' shows what to change.";
      return metrics + ": " + text + wayOut;
    }
  }

  private static final int MAX_NAMES = 3;
  private static final String TOKEN =
      " For GitHub, an App or a token lets Hookline fetch the real history (delivery-metrics/docs/import.md).";

  /**
   * Counts the deployments to unclassified environments, the changes whose deployment is a guess,
   * and the incidents without a service.
   *
   * <p>A deployment outside production may have no team, so the team filter selects by the team's
   * repositories instead. Incidents without a service are not filtered, because they could concern
   * any team, repository or service.
   *
   * <p>The {@code may_have} conditions are cheap pre-checks without FINAL. If one finds nothing,
   * ClickHouse skips the expensive scan with FINAL.
   */
  private static final String DELIVERY =
      """
      WITH (SELECT count() FROM fact_deployments WHERE org = {org:String} AND environment_decided_by = 'nobody') > 0 AS may_have_unclassified,
           (SELECT count() FROM fact_changes WHERE org = {org:String} AND why_not = 'pull request not seen') > 0 AS may_have_unseen,
           (SELECT count() FROM fact_changes WHERE org = {org:String} AND link_method = 'time')
             + (SELECT count() FROM fact_shared_changes WHERE org = {org:String} AND link_method = 'time') > 0 AS may_have_guesses
      SELECT * FROM
        (SELECT sum(n) AS unclassified_deployments,
                arraySlice(arraySort(groupArray((-n, name))), 1, 4).2 AS environments
         FROM (SELECT toString(environment) AS name, count() AS n
               FROM internal_dora_deployments(org = {org:String}, repo_id = {repo_id:UInt64}, team = '', service = {service:String},
                                              `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
               WHERE may_have_unclassified AND environment_decided_by = 'nobody' AND environment != '' AND succeeded_at IS NOT NULL
                 AND ({team:String} = '' OR repo_id IN (
                   SELECT repo_id FROM fact_changes FINAL WHERE {team:String} != '' AND org = {org:String} AND has(if(empty(teams), ['no team'], teams), {team:String})))
               GROUP BY name)) AS deployments,
        (SELECT count() AS changes, countIf(link_method = 'time') AS guessed_changes,
                countIf(link_method = 'time' AND source = 'github' AND (service, deployment_id) NOT IN (
                  SELECT service, deployment_id FROM fact_deployments WHERE may_have_guesses AND org = {org:String} AND sha IS NULL)) AS fetchable_changes
         FROM internal_dora_changes(org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
                                    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
         WHERE may_have_guesses AND counted AND lead_seconds IS NOT NULL) AS changes,
        (SELECT count() AS unseen_requests, medianExact(deploy_seconds) AS from_merge
         FROM internal_dora_changes(org = {org:String}, repo_id = {repo_id:UInt64}, team = {team:String}, service = {service:String},
                                    `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
         WHERE may_have_unseen AND why_not = 'pull request not seen') AS unseen,
        (SELECT count() AS unmatched_incidents FROM fact_incidents FINAL
         WHERE org = {org:String} AND has({reasons:Array(String)}, ifNull(why_not, ''))
           AND opened_at >= {from:DateTime64(3, 'UTC')} AND opened_at < {to:DateTime64(3, 'UTC')}) AS incidents
      """;

  private static final String REVIEWS =
      """
      WITH (SELECT count() FROM reviews WHERE org = {org:String} AND is_by_outsider) > 0 AS may_have_outsiders
      SELECT count() AS reviews, uniqExact(source, reviewer_id) AS accounts
      FROM internal_ignored_reviews(org = {org:String}, `from` = {from:DateTime64(3, 'UTC')}, `to` = {to:DateTime64(3, 'UTC')})
      WHERE may_have_outsiders AND reason = 'outsider' AND (source, repo_id, number) IN (
        SELECT source, repo_id, number FROM fact_pull_requests FINAL
        WHERE may_have_outsiders AND org = {org:String} AND author_kind != 'bot'
          AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
          AND ({service:String} = '' OR has(services, {service:String}))
          AND ({team:String} = '' OR has(if(empty(teams), ['no team'], teams), {team:String})))
      """;

  /**
   * Counts resolved Jira issues by resolution and status, to find names that are classified as
   * neither done nor dropped. Only Jira lets a company define such names. The filter is the same as
   * in the issue-summary panel.
   */
  private static final String RESOLUTIONS =
      """
      SELECT arrayFilter(word -> word != '', arrayDistinct([resolution, status])) AS words, count() AS issues
      FROM issues FINAL
      WHERE org = {org:String} AND source = 'jira' AND NOT deleted AND id IN (
        SELECT id FROM v_issues
        WHERE org = {org:String} AND source = 'jira' AND lead_seconds IS NOT NULL
          AND resolved_at >= {from:DateTime64(3, 'UTC')} AND resolved_at < {to:DateTime64(3, 'UTC')}
          AND ({repo_id:UInt64} = 0 OR repo_id = {repo_id:UInt64})
          AND ({service:String} = '' OR (source, repo_id) IN (
            SELECT source, repo_id FROM v_services WHERE org = {org:String} AND service = {service:String}))
          AND ({team:String} = '' OR ({team:String} = 'no team') <> ((source, ifNull(assignee_id, '')) IN (
            SELECT a.source, a.account_id
            FROM v_accounts AS a JOIN v_team_memberships AS t ON a.org = t.org AND a.person = t.person
            WHERE a.org = {org:String} AND has([t.team, 'no team'], {team:String})))))
      GROUP BY words ORDER BY issues DESC, words LIMIT 1000
      """;

  private WarningReader() {}

  /**
   * Returns the warnings for a page, such as {@code delivery}. Warnings about alerts and about
   * incidents without a service ignore the filter's repository, team and service.
   */
  static List<Warning> read(ClickHouseClient clickhouse, String page, PanelFilter filter) {
    return switch (page) {
      case "delivery", "services" -> ofDelivery(clickhouse, filter);
      case "pull-requests" -> ofReviews(clickhouse, filter);
      case "issues" ->
          ofResolutions(
              ResultRow.query(clickhouse, filter.bind(RESOLUTIONS)),
              StoredCatalog.read(clickhouse, filter.org()).issues().dropped());
      default -> List.of();
    };
  }

  private static List<Warning> ofDelivery(ClickHouseClient clickhouse, PanelFilter filter) {
    ResultRow row =
        ResultRow.query(clickhouse, filter.bind(DELIVERY).bind("reasons", NO_SERVICE)).get(0);
    List<Warning> warnings =
        new ArrayList<>(new SourceWarningReader(clickhouse, filter).ofDelivery());
    if (row.number("unclassified_deployments") > 0) {
      warnings.add(new Warning("All DORA metrics", environmentsText(row), "environments"));
    }
    if (row.number("guessed_changes") > 0) {
      // A token does not help if the deployed commits belong to a different repository.
      boolean tokenHelps =
          row.number("fetchable_changes") > 0
              && warnings.stream().noneMatch(other -> other.setupList().equals("repositories"));
      warnings.add(new Warning("Lead time", guessesText(row) + (tokenHelps ? TOKEN : ""), ""));
    }
    String unseen =
        "The changes lack %s that may be squashed from pull requests, as in \"Fix (#12)\", so the work began at an unknown time. An import from the provider fetches the pull requests.";
    if (row.has("from_merge")) {
      unseen +=
          " From the merge to the deployment, the median is %s."
              .formatted(Numbers.duration((double) row.number("from_merge")));
    }
    warnings.addAll(
        SourceWarningReader.warning(
            row.number("unseen_requests"), "commit", "Lead time", unseen, ""));
    if (row.number("unmatched_incidents") > 0) {
      String text =
          "%s of the organisation cannot be linked to a deployment, because the affected service is not known."
              .formatted(Cell.count(row.number("unmatched_incidents"), "incident"));
      warnings.add(new Warning("Change failure rate and recovery time", text, "incidents"));
    }
    warnings.addAll(AlertWarningReader.read(clickhouse, filter));
    return warnings;
  }

  private static String environmentsText(ResultRow row) {
    return "%s went to %s, which is not known to be production. Only production counts."
        .formatted(
            Cell.count(row.number("unclassified_deployments"), "deployment"),
            quoted(row.texts("environments")));
  }

  static String quoted(Collection<String> names) {
    return names.stream().limit(MAX_NAMES).map(name -> "“" + name + "”").collect(joining(", "))
        + (names.size() > MAX_NAMES ? " and others" : "");
  }

  private static List<Warning> ofResolutions(List<ResultRow> rows, Patterns dropped) {
    Set<String> unclassified = new LinkedHashSet<>();
    long issues = 0;
    for (ResultRow row : rows) {
      List<String> words =
          row.texts("words").stream()
              .filter(word -> dropped.decide(List.of(word)).decidedBy() == DecidedBy.NOBODY)
              .toList();
      unclassified.addAll(words);
      issues += words.isEmpty() ? 0 : row.number("issues");
    }
    if (issues == 0) {
      return List.of();
    }
    String text =
        "%s ended as %s, which neither the catalog nor a default classifies. Such issues count as done, not as dropped."
            .formatted(Cell.count(issues, "issue"), quoted(unclassified));
    return List.of(new Warning("Lead time of issues", text, "resolutions"));
  }

  private static String guessesText(ResultRow row) {
    double guessed = (double) row.number("guessed_changes");
    long changes = row.number("changes");
    return "For %s of %s (%s), the link to the deployment rests on a guess."
        .formatted(
            Numbers.count(guessed),
            Cell.count(changes, "change"),
            Cell.number(guessed / changes, ColumnUnit.SHARE));
  }

  private static List<Warning> ofReviews(ClickHouseClient clickhouse, PanelFilter filter) {
    ResultRow row = ResultRow.query(clickhouse, filter.bind(REVIEWS)).get(0);
    List<Warning> warnings =
        new ArrayList<>(new SourceWarningReader(clickhouse, filter).ofReviews());
    if (row.number("reviews") > 0) {
      String text =
          "Reviews by outsiders do not count, which leaves out %s by %s."
              .formatted(
                  Cell.count(row.number("reviews"), "review"),
                  Cell.count(row.number("accounts"), "account"));
      warnings.add(new Warning("Review times", text, "reviewers"));
    }
    return warnings;
  }
}
