package dev.hookline.reports.trace;

import dev.hookline.clients.Numbers;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.trace.TracePage.Item;
import dev.hookline.reports.trace.TracePage.Property;
import dev.hookline.reports.trace.TracePage.Section;
import dev.hookline.reports.trace.TracePage.Status;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Builds the page of an issue, which shows its statuses, its changes, and when they went live.
 *
 * @param issue {@link ResultRow#MISSING} if no event about the issue itself has arrived
 * @param changes the changes of the issue, its children and its grandchildren; oldest first
 * @param isTruncated whether some children, grandchildren or changes were left out because of a row
 *     limit
 */
public record IssuePage(
    String key,
    ResultRow issue,
    List<ResultRow> statusChanges,
    List<ResultRow> children,
    List<ChangeStatus> changes,
    boolean isTruncated,
    Wording wording) {

  /** Reads an issue with its children and changes. Returns empty if no event mentions the key. */
  static Optional<IssuePage> read(FactQueries facts, String key, Wording wording) {
    ResultRow issue = facts.issue(key);
    List<ResultRow> children = facts.childrenOf(List.of(key));
    List<ResultRow> grandchildren = facts.childrenOf(keysOf(children));
    List<String> keys = new ArrayList<>(List.of(key));
    Stream.of(children, grandchildren).map(IssuePage::keysOf).forEach(keys::addAll);
    List<List<ResultRow>> lists = facts.changesNaming(keys);
    List<ResultRow> rows = lists.stream().flatMap(List::stream).toList();
    if (!issue.exists() && children.isEmpty() && rows.isEmpty()) {
      return Optional.empty();
    }
    List<ChangeStatus> changes =
        new ChangeStatusReader(facts.clickhouse(), facts.org())
            .read(rows).stream().sorted(Comparator.comparing(ChangeStatus::startedAt)).toList();
    boolean isTruncated =
        Stream.concat(Stream.of(children, grandchildren), lists.stream())
            .anyMatch(list -> ResultRow.total(list) > list.size());
    List<ResultRow> statusChanges = issue.exists() ? facts.statusChangesOf(issue) : List.of();
    return Optional.of(
        new IssuePage(key, issue, statusChanges, children, changes, isTruncated, wording));
  }

  private static List<String> keysOf(List<ResultRow> issues) {
    return issues.stream().map(issue -> issue.text("issue_key")).toList();
  }

  public TracePage page() {
    List<Section> sections = new ArrayList<>();
    if (!changes.isEmpty()) {
      sections.add(new Section("Changes", changes.stream().map(this::item).toList(), ""));
    }
    if (!children.isEmpty()) {
      sections.add(new ListItemFactory(wording).issues("Child tickets", children));
    }
    String parent = issue.text("parent_key");
    String leadTime = Numbers.duration((double) issue.number("lead_seconds"));
    return new TracePage(
        key,
        issue.exists() || children.isEmpty()
            ? issue.text("title")
            : children.get(0).text("parent_title"),
        new Status(issue.exists() ? issue.text("status") : "Not known", ""),
        progress()
            + (isTruncated ? " Only its newest tickets and changes are counted here." : "")
            + (issue.exists() ? "" : " No event of the ticket itself is known."),
        Wording.url(issue),
        issue.exists() ? "issue:" + issue.text("id") : "",
        List.of(
            Property.of("Type", issue.text("type")),
            Property.of("Priority", issue.text("priority")),
            Property.of(
                "Parent", (parent + " " + issue.text("parent_title")).strip(), "issue:" + parent),
            Property.of(
                "Lead time", issue.has("lead_seconds") ? leadTime + " to its resolution" : "")),
        new IssueTimeline(wording).draw(issue, statusChanges, changes),
        sections,
        /* corrections= */ List.of());
  }

  /**
   * Returns sentences that say how many of the issue's changes are live. Reverts and closed pull
   * requests are not counted, because they do not deliver the issue.
   */
  private String progress() {
    List<ChangeStatus> delivering =
        changes.stream()
            .filter(change -> change.state() != ChangeState.CLOSED && !isRevert(change.row()))
            .toList();
    if (delivering.isEmpty()) {
      return changes.isEmpty()
          ? "No pull request or commit names it."
          : "It has only reverts or closed pull requests.";
    }
    boolean hasGuess = delivering.stream().anyMatch(change -> change.guess() != null);
    return liveShare(delivering)
        + (hasGuess ? ". That rests on a guess." : ".")
        + (delivering.size() < changes.size()
            ? " Reverts and closed pull requests are not counted."
            : "");
  }

  private boolean isRevert(ResultRow row) {
    return (row.has("reverted_by") && row.text("title").matches("(?is)revert\\b.*"))
        || changes.stream()
            .anyMatch(other -> other.row().text("reverted_by").equals(row.text("change_key")));
  }

  private String liveShare(List<ChangeStatus> delivering) {
    List<ChangeState> states = delivering.stream().map(ChangeStatus::state).toList();
    long live = states.stream().filter(ChangeState.LIVE::equals).count();
    long partly = states.stream().filter(ChangeState.PARTLY_LIVE::equals).count();
    if (live == states.size()) {
      return (live == 1 ? "Its change is live" : "Its %d changes are live".formatted(live))
          + wording.since(delivering.stream().flatMap(change -> change.liveDeployments().stream()));
    }
    if (states.size() == 1) {
      return switch (states.get(0)) {
        case PARTLY_LIVE -> "Its change is partly live";
        case REVERTED, ROLLED_BACK -> "Its change was " + states.get(0).jsonName();
        default -> "Its change is not live";
      };
    }
    return "%s of its %d changes %s %s"
        .formatted(
            live == 0 ? "None" : live,
            states.size(),
            live > 1 ? "are" : "is",
            partly > 0 ? "fully live, and " + partly + " partly" : "live");
  }

  private Item item(ChangeStatus change) {
    ResultRow row = change.row();
    return new Item(
        Wording.changeName(row),
        "change:" + row.text("change_key"),
        row.text("title"),
        ChangePage.tag(change.state(), change),
        "");
  }
}
