package dev.hookline.reports.trace;

import dev.hookline.panels.PeopleVisibility;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.query.AsyncQuery;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rows that the page of one change is built from.
 *
 * @param revert the change that reverted this change; {@link ResultRow#MISSING} if there is none
 * @param ticketStarts the transitions of the change's issues to an "in progress" status
 * @param reviewerLogins the login of each reviewer, keyed by the reviews' {@code person} column;
 *     empty if people are hidden
 */
record ChangeRecords(
    ChangeStatus status,
    ResultRow revert,
    List<ResultRow> tickets,
    List<ResultRow> ticketStarts,
    List<ResultRow> reviews,
    Map<String, String> reviewerLogins,
    List<ResultRow> runs,
    List<ResultRow> incidents) {

  /** Reads the rows with concurrent queries. Returns empty if no change has this key. */
  static Optional<ChangeRecords> read(
      FactQueries facts, String key, PeopleVisibility people, Instant now) {
    var pullRequestQuery = AsyncQuery.start(() -> facts.pullRequest(key));
    ResultRow change = facts.change(key);
    ResultRow pullRequest = pullRequestQuery.get();
    ChangeStatus undeployed = new ChangeStatus(change, pullRequest, List.of(), List.of());
    ResultRow row = undeployed.row();
    if (!row.exists()) {
      return Optional.empty();
    }
    var tickets = AsyncQuery.start(() -> facts.tickets(row.texts("issue_keys")));
    var ticketStarts = tickets.then(facts::startsOf);
    var deployments = AsyncQuery.start(() -> facts.deploymentsOf(change));
    var statuses = new ChangeStatusReader(facts.clickhouse(), facts.org());
    var returns = AsyncQuery.start(() -> statuses.returnsOf(List.of(change)));
    var incidents = deployments.then(facts::incidentsOf);
    var reviews = AsyncQuery.start(() -> facts.reviewsOf(pullRequest));
    boolean showsPeople = people == PeopleVisibility.VISIBLE;
    var logins =
        reviews.then(rows -> facts.loginsOf(showsPeople ? rows : List.of(), row.text("source")));
    List<ResultRow> runs = facts.runsOf(undeployed, now);
    return Optional.of(
        new ChangeRecords(
            new ChangeStatus(change, pullRequest, deployments.get(), returns.get()),
            facts.change(change.text("reverted_by")),
            tickets.get(),
            ticketStarts.get(),
            reviews.get(),
            logins.get(),
            runs,
            incidents.get()));
  }
}
