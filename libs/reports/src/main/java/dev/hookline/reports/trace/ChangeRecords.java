package dev.hookline.reports.trace;

import dev.hookline.reports.panel.PeopleVisibility;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * All facts about one change.
 *
 * @param change does not exist before the merge
 * @param request does not exist for a direct commit
 * @param revert the change that reverted it, if that has a row
 * @param starts when its tickets went into progress
 * @param logins of the reviewers; empty if people are hidden
 */
record ChangeRecords(
    ResultRow change,
    ResultRow request,
    ResultRow revert,
    List<ResultRow> tickets,
    List<ResultRow> starts,
    List<ResultRow> reviews,
    Map<String, String> logins,
    List<ResultRow> runs,
    List<ResultRow> deployments,
    List<ResultRow> incidents) {

  static Optional<ChangeRecords> read(
      FactRows facts, String key, PeopleVisibility people, Instant now) {
    Pending<ResultRow> requested = Pending.start(() -> facts.pullRequest(key));
    ResultRow change = facts.change(key);
    ResultRow request = requested.get();
    ResultRow any = change.exists() ? change : request;
    if (!any.exists()) {
      return Optional.empty();
    }
    var tickets = Pending.start(() -> facts.tickets(any.texts("issue_keys")));
    var starts = tickets.then(facts::startsOf);
    var deployments = Pending.start(() -> facts.deploymentsOf(change));
    var incidents = deployments.then(facts::incidentsOf);
    Pending<List<ResultRow>> reviews =
        Pending.start(() -> request.exists() ? facts.reviewsOf(request) : List.of());
    Pending<Map<String, String>> logins =
        reviews.then(
            rows ->
                people == PeopleVisibility.VISIBLE
                    ? facts.loginsOf(rows, any.text("source"))
                    : Map.of());
    Instant closedAt = request.time("closed_at");
    List<ResultRow> runs =
        facts.runsOf(change, request, startOf(change, request), closedAt == null ? now : closedAt);
    String revert = change.text("reverted_by");
    return Optional.of(
        new ChangeRecords(
            change,
            request,
            revert.isEmpty() ? ResultRow.NONE : facts.change(revert),
            tickets.get(),
            starts.get(),
            reviews.get(),
            logins.get(),
            runs,
            deployments.get(),
            incidents.get()));
  }

  /** Returns a row with the columns that changes and pull requests share. */
  ResultRow any() {
    return change.exists() ? change : request;
  }

  /** Returns the start of the lead time. */
  Instant startedAt() {
    return startOf(change, request);
  }

  /** Returns when it was merged, pushed or closed; null while it is open. */
  @Nullable Instant endedAt() {
    if (change.exists()) {
      return change.time("merged_at");
    }
    return request.text("state").equals("open")
        ? null
        : request.firstTime("closed_at", "created_at");
  }

  private static Instant startOf(ResultRow change, ResultRow request) {
    ResultRow row = request.exists() ? request : change;
    String latest = request.exists() ? "created_at" : "merged_at";
    return Collections.min(
        List.of(row.firstTime("first_commit_at", latest), row.firstTime(latest)));
  }
}
