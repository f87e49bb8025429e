package dev.hookline.reports.search;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.panels.EventLog;
import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.query.AsyncQuery;
import dev.hookline.reports.trace.ChangeStatus;
import dev.hookline.reports.trace.ChangeStatusReader;
import dev.hookline.reports.trace.IssuePage;
import dev.hookline.reports.trace.TracePage;
import dev.hookline.reports.trace.TraceReader;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Searches the changes, issues, deployments, incidents and webhook deliveries of one organisation.
 * delivery-metrics/docs/search.md lists the accepted inputs.
 */
public final class Search {

  /** The maximum length of each list of a result. */
  public static final int MAX_RESULTS = 50;

  /**
   * Resolves a pull request or issue reference that uses a former repository name. For example, it
   * turns shop#12 into acme/store#12 if acme/store was once called shop.
   */
  private static final String RENAMED =
      """
      SELECT concat(argMax(name, (version, name)), {number:String}) FROM repositories
      WHERE org = {org:String}
      GROUP BY source, repo_id
      HAVING max(endsWith(lower(concat('/', name, {number:String})), {name:String}))
      ORDER BY ALL LIMIT 50
      """;

  private static final String SUBJECTS =
      """
      SELECT kind, name FROM internal_subjects
      WHERE org = {org:String} AND (positionCaseInsensitiveUTF8(name, {text:String}) > 0
        OR lowerUTF8(concat(kind, ' ', name)) = lowerUTF8({text:String}))
      ORDER BY length(name), name, kind LIMIT 51
      """;

  private static final String UNKNOWN_DELIVERY =
      " If this is the id of a delivery, it may still be on its way, or a gateway refused it"
          + " too long ago. A duplicate is listed only under the ids of its first delivery.";

  private static final ObjectMapper JSON =
      new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

  private final ClickHouseClient clickhouse;
  private final String org;
  private final SearchQuery query;
  private final List<String> renamed;

  private Search(ClickHouseClient clickhouse, String org, SearchQuery query) {
    this.clickhouse = clickhouse;
    this.org = org;
    this.query = query;
    this.renamed =
        query.namesRepository()
            ? clickhouse.strings(Sql.of(RENAMED).bindAll(query.parameters()).bind("org", org))
            : List.of();
  }

  /**
   * Finds the objects that match a text. An unknown organisation has no matches.
   *
   * @param text a service, a team, an issue key, a pull request, a commit, the URL of an issue,
   *     pull request or commit, the id of an event, delivery or deployment, or words of a title
   * @param zone for the times in summaries
   * @param now the current time, used to measure unfinished waits
   * @throws dev.hookline.panels.ParameterException if the text is empty or too long
   * @throws dev.hookline.clients.clickhouse.ClickHouseException if a query fails
   */
  public static SearchResult find(
      ClickHouseClient clickhouse, String org, String text, ZoneId zone, Instant now) {
    return new Search(clickhouse, org, SearchQuery.parse(text)).run(zone, now);
  }

  private SearchResult run(ZoneId zone, Instant now) {
    Sql subjectsQuery = Sql.of(SUBJECTS).bind("org", org).bind("text", query.text());
    var deliveries = AsyncQuery.start(this::deliveries);
    if (query.isOnlyAnId() && !deliveries.get().isEmpty()) {
      query.conditions().clear(); // avoids scanning all titles and commits
    }
    var subjects = AsyncQuery.start(() -> ResultRow.query(clickhouse, subjectsQuery));
    var commits = AsyncQuery.start(() -> matches(SearchTarget.DIRECT_COMMITS));
    var issues = AsyncQuery.start(this::issues);
    var deployments = AsyncQuery.start(() -> matches(SearchTarget.DEPLOYMENTS));
    var incidents = AsyncQuery.start(() -> matches(SearchTarget.INCIDENTS));
    List<ResultRow> pullRequests = matches(SearchTarget.PULL_REQUESTS);
    TraceReader pages = new TraceReader(clickhouse, org, PeopleVisibility.HIDDEN, zone, now);
    Optional<IssuePage> issue = searchedIssue(issues.get()).flatMap(pages::issueWithChanges);
    List<ResultRow> ofIssue =
        issue.stream().flatMap(page -> page.changes().stream()).map(ChangeStatus::row).toList();
    Map<String, ResultRow> changesByKey = new LinkedHashMap<>();
    Stream.of(pullRequests, commits.get(), ofIssue)
        .flatMap(List::stream)
        .forEach(row -> changesByKey.putIfAbsent(row.text("change_key"), row));
    List<ResultRow> changes =
        changesByKey.values().stream()
            .sorted(Comparator.comparing((ResultRow row) -> row.time("created_at")).reversed())
            .toList();
    List<ChangeStatus> statuses =
        new ChangeStatusReader(clickhouse, org).read(changes.stream().limit(MAX_RESULTS).toList());
    List<List<ResultRow>> lists =
        List.of(
            subjects.get(),
            changes,
            issues.get(),
            deployments.get(),
            incidents.get(),
            deliveries.get());
    return new SearchResult(
        query.text(),
        lists.stream().anyMatch(rows -> rows.size() > MAX_RESULTS),
        changes.isEmpty() ? whyNoChange(issue, lists.stream().allMatch(List::isEmpty)) : null,
        ofIssue.isEmpty() ? null : progress(issue.orElseThrow(), ofIssue),
        convert(subjects.get(), SearchResult.Subject.class),
        convert(issues.get(), SearchResult.Issue.class),
        statuses.stream().map(status -> new ChangeSummary(status, zone).toResult(now)).toList(),
        convert(deployments.get(), SearchResult.Deployment.class),
        convert(incidents.get(), SearchResult.Incident.class),
        convert(deliveries.get(), SearchResult.Delivery.class));
  }

  /** Returns the searched issue key, or the key of the only issue that has the searched number. */
  private Optional<String> searchedIssue(List<ResultRow> issues) {
    return query.isNumber() && issues.size() == 1
        ? Optional.of(issues.get(0).text("key"))
        : Optional.ofNullable(query.issueKey());
  }

  private static SearchResult.Progress progress(IssuePage issue, List<ResultRow> changes) {
    TracePage page = issue.page();
    String status = " The ticket's status is %s.".formatted(page.status().text());
    return new SearchResult.Progress(
        issue.key(),
        page.title(),
        page.answer() + (issue.issue().exists() ? status : ""),
        changes.stream().map(row -> row.text("change_key")).toList());
  }

  private @Nullable String whyNoChange(Optional<IssuePage> issue, boolean foundNothing) {
    if (issue.isPresent()) {
      TracePage page = issue.get().page();
      return "%s has the status %s. %s"
          .formatted(issue.get().key(), page.status().text(), page.answer());
    }
    if (!foundNothing) {
      return null;
    }
    String message =
        query.issueKey() != null
            ? "No issue %s is known in %s, and no pull request or commit names it."
                .formatted(query.issueKey(), org)
            : "Nothing in %s matches. Search for a service, a team, an issue key, a pull request such as shop#12, 7 or more digits of a commit, words of a title, or the id of a delivery."
                .formatted(org);
    return query.mayBeId() ? message + UNKNOWN_DELIVERY : message;
  }

  private List<ResultRow> deliveries() {
    EventLog log = new EventLog(clickhouse, org);
    return query.mayBeId() ? log.find(query.text(), MAX_RESULTS + 1) : List.of();
  }

  /**
   * Returns the issue whose key equals the search text. If there is none, returns the issues that
   * match in another way, such as by title.
   */
  private List<ResultRow> issues() {
    List<ResultRow> withKey =
        query.issueKey() == null ? List.of() : matches(SearchTarget.ISSUES, SearchQuery.HAS_KEY);
    return withKey.isEmpty() ? matches(SearchTarget.ISSUES) : withKey;
  }

  private List<ResultRow> matches(SearchTarget target) {
    String condition = query.conditions().get(target);
    return condition == null ? List.of() : matches(target, condition);
  }

  /**
   * Returns at most {@link #MAX_RESULTS} + 1 matching rows. The extra row shows that the list is
   * truncated.
   */
  private List<ResultRow> matches(SearchTarget target, String condition) {
    Sql select =
        target.newestMatches(condition).bindAll(query.parameters()).bind("renamed", renamed);
    return ResultRow.query(clickhouse, select.bind("org", org).bind("limit", MAX_RESULTS + 1));
  }

  /** Converts rows into records, mapping each column to the record field of the same name. */
  private static <T> List<T> convert(List<ResultRow> rows, Class<T> type) {
    return rows.stream()
        .limit(MAX_RESULTS)
        .map(row -> JSON.convertValue(row.json(), type))
        .toList();
  }
}
