package dev.hookline.reports.search;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.reports.panel.ParameterException;
import dev.hookline.reports.trace.Pending;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches the facts of one organisation. docs/read/web-page.md#search lists what it understands.
 */
public final class Search {

  /** The maximum length of each list of a result. */
  public static final int MAX_RESULTS = 50;

  /**
   * The subquery reads only the columns of the condition, and merges nothing. The outer query then
   * reads the few rows that it found, and drops those that have changed since.
   */
  private static final String MATCHES =
      """
      SELECT %1$s FROM %2$s FINAL
      PREWHERE org = {org:String} AND (scope, row_id) IN (
          SELECT scope, row_id FROM %2$s WHERE org = {org:String} AND (%3$s)
          ORDER BY %4$s DESC, row_id LIMIT 500)
      WHERE %3$s
      ORDER BY %4$s DESC, row_id LIMIT %5$d""";

  /** The scopes are in the primary key, so this reads few rows. */
  private static final String BY_KEY =
      """
      SELECT %s FROM %s FINAL
      WHERE org = {org:String} AND scope IN splitByChar(' ', {scopes:String})
          AND %s IN splitByChar(' ', {keys:String})""";

  private static final String COMMON =
      "scope, change_key, repo_name, number, title, url, issue_keys, first_commit_at, merged_at,"
          + " coding_seconds, pickup_seconds, review_seconds";
  private static final String PULL_REQUEST =
      COMMON + ", state, draft, created_at, ready_at, first_review_at, approved_at, closed_at";
  private static final String DELIVERY =
      "change_key, why_not, link_method, deployment_keys, live_services, pending_services,"
          + " reverted_at, reverted_by";
  private static final String DEPLOYMENT =
      "deployment_key, service, environment, sha, state, failed, url,"
          + " ifNull(succeeded_at, created_at) AS at";

  /** Keeps a list of keys within the limit for a URL. */
  private static final int KEYS_PER_QUERY = 200;

  private final ClickHouseClient clickhouse;
  private final String org;
  private final SearchQuery query;
  private volatile boolean truncated;

  private Search(ClickHouseClient clickhouse, String org, SearchQuery query) {
    this.clickhouse = clickhouse;
    this.org = org;
    this.query = query;
  }

  /**
   * Finds what matches a text. An unknown organisation has no matches.
   *
   * @param text an issue key, a pull request, a commit, the URL of one, or words of a title
   * @param zone for the times in summaries
   * @param now the end of waits that go on
   * @throws ParameterException if the text is empty or has over 200 characters
   * @throws dev.hookline.clients.clickhouse.ClickHouseException if a query fails
   */
  public static SearchResult find(
      ClickHouseClient clickhouse, String org, String text, ZoneId zone, Instant now) {
    return new Search(clickhouse, org, SearchQuery.parse(text)).run(zone, now);
  }

  private SearchResult run(ZoneId zone, Instant now) {
    Pending<List<SearchRow>> commits = Pending.start(this::commits);
    var foundIssues = Pending.start(this::issues);
    var foundDeployments = Pending.start(this::deployments);
    var foundIncidents = Pending.start(this::incidents);
    List<SearchRow> requests =
        matches(PULL_REQUEST, "fact_pull_requests", query.pullRequests(), "created_at");
    List<SearchResult.Change> changes = changes(requests, commits.get(), zone, now);
    List<SearchResult.Issue> issues = foundIssues.get();
    List<SearchResult.Deployment> deployments = foundDeployments.get();
    List<SearchResult.Incident> incidents = foundIncidents.get();
    String message = null;
    if (changes.isEmpty()) {
      message = whyNoChange(issues, deployments.isEmpty() && incidents.isEmpty());
    }
    return new SearchResult(
        query.text(), truncated, message, issues, changes, deployments, incidents);
  }

  private @Nullable String whyNoChange(List<SearchResult.Issue> issues, boolean hasNoOthers) {
    if (issues.size() == 1 && query.names(issues.get(0).key())) {
      return "%s has the status %s. No pull request or commit names it."
          .formatted(issues.get(0).key(), issues.get(0).status());
    } else if (!issues.isEmpty() || !hasNoOthers) {
      return null;
    }
    return query.issueKey()
        ? "No issue %s is known in %s, and no pull request or commit names it."
            .formatted(query.parameters().get("key"), org)
        : "Nothing in %s matches. Search for an issue key, a pull request such as shop#12, 7 or more digits of a commit, or words of a title."
            .formatted(org);
  }

  private List<SearchResult.Issue> issues() {
    String columns = "issue_key, title, status, url, created_at";
    // An issue with the key makes those that only mention it irrelevant.
    String exact = query.issueKey() ? "issue_key = {key:String}" : SearchQuery.NONE;
    List<SearchRow> rows = matches(columns, "fact_issues", exact, "created_at");
    return (rows.isEmpty() ? matches(columns, "fact_issues", query.issues(), "created_at") : rows)
        .stream()
            .map(
                row ->
                    new SearchResult.Issue(
                        row.text("issue_key"),
                        row.text("title"),
                        row.text("status"),
                        row.text("url"),
                        row.text("created_at")))
            .toList();
  }

  private List<SearchRow> commits() {
    return matches(
        COMMON + ", merged_at AS created_at",
        "fact_changes",
        query.commits().equals(SearchQuery.NONE)
            ? SearchQuery.NONE
            : "kind = 'commit' AND (" + query.commits() + ")",
        "merged_at");
  }

  private List<SearchResult.Change> changes(
      List<SearchRow> requests, List<SearchRow> commits, ZoneId zone, Instant now) {
    List<SearchRow> rows =
        limit(
            Stream.concat(requests.stream(), commits.stream())
                .sorted(Comparator.comparing((SearchRow row) -> row.time("created_at")).reversed())
                .toList());
    List<String> scopes = rows.stream().map(row -> row.text("scope")).distinct().toList();
    List<String> merged =
        rows.stream()
            .filter(row -> row.has("merged_at"))
            .map(row -> row.text("change_key"))
            .toList();
    Map<String, SearchRow> deliveries =
        byKey(DELIVERY, "fact_changes", "change_key", scopes, merged);
    List<String> deployed =
        deliveries.values().stream()
            .flatMap(row -> row.texts("deployment_keys").stream())
            .distinct()
            .toList();
    Map<String, SearchRow> deployments =
        byKey(
            "deployment_key, service, succeeded_at",
            "fact_deployments",
            "deployment_key",
            scopes,
            deployed);
    return rows.stream()
        .map(
            row ->
                new ChangeStatus(
                        row,
                        deliveries.getOrDefault(row.text("change_key"), SearchRow.MISSING),
                        deployments,
                        zone)
                    .at(now))
        .toList();
  }

  private List<SearchResult.Deployment> deployments() {
    return matches(DEPLOYMENT, "fact_deployments", query.deployments(), "created_at").stream()
        .map(
            row ->
                new SearchResult.Deployment(
                    row.text("deployment_key"),
                    row.text("service"),
                    row.text("environment"),
                    row.textOrNull("sha"),
                    row.textOrNull("state"),
                    row.text("at"),
                    row.isTrue("failed"),
                    row.text("url")))
        .toList();
  }

  private List<SearchResult.Incident> incidents() {
    String columns = "incident_key, issue_key, title, service, opened_at, resolved_at, url";
    return matches(columns, "fact_incidents", query.incidents(), "opened_at").stream()
        .map(
            row ->
                new SearchResult.Incident(
                    row.text("incident_key"),
                    row.text("issue_key"),
                    row.text("title"),
                    row.textOrNull("service"),
                    row.text("opened_at"),
                    row.textOrNull("resolved_at"),
                    row.text("url")))
        .toList();
  }

  private List<SearchRow> matches(String columns, String table, String condition, String time) {
    return condition.equals(SearchQuery.NONE)
        ? List.of()
        : limit(
            rows(
                MATCHES.formatted(columns, table, condition, time, MAX_RESULTS + 1),
                query.parameters()));
  }

  private Map<String, SearchRow> byKey(
      String columns, String table, String key, List<String> scopes, List<String> keys) {
    Map<String, SearchRow> found = new HashMap<>();
    for (int i = 0; i < keys.size(); i += KEYS_PER_QUERY) {
      List<String> some = keys.subList(i, Math.min(keys.size(), i + KEYS_PER_QUERY));
      rows(
              BY_KEY.formatted(columns, table, key),
              Map.of("scopes", String.join(" ", scopes), "keys", String.join(" ", some)))
          .forEach(row -> found.put(row.text(key), row));
    }
    return found;
  }

  private List<SearchRow> limit(List<SearchRow> rows) {
    if (rows.size() > MAX_RESULTS) {
      truncated = true;
    }
    return rows.subList(0, Math.min(rows.size(), MAX_RESULTS));
  }

  private List<SearchRow> rows(String sql, Map<String, String> parameters) {
    Map<String, String> all = new HashMap<>(parameters);
    all.put("org", org);
    List<SearchRow> rows = new ArrayList<>();
    clickhouse
        .query(sql + " SETTINGS date_time_output_format = 'iso'", all)
        .path("data")
        .forEach(row -> rows.add(new SearchRow(row)));
    return rows;
  }
}
