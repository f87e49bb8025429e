package dev.hookline.provider.github;

import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.PartChange;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.StateRank;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads an issue from GitHub's {@code issues} event, plus a state transition if the issue was
 * closed or reopened.
 */
final class GitHubIssues {
  static final List<String> PATHS =
      PathTree.paths(
          GitHubPartChanges.PATHS
              + """
    issue: id number title body state state_reason html_url created_at updated_at closed_at
    issue: type.name assignee.id milestone.due_on pull_request.url parent_issue_url
    issue: sub_issues_summary.total
    """);

  private static final Pattern API_URL = Pattern.compile("/repos/([^/]+/[^/]+)/issues/(\\d+)$");

  private GitHubIssues() {}

  /** Adds the labels of the issue or pull request at {@code path} to the fields to read. */
  static PathTree withLabels(PathTree tree, String path) {
    return tree.withValues(path + ".labels", "name");
  }

  static List<String> labels(Fields fields) {
    return fields.values("labels", "name");
  }

  static List<ModelObject> read(ParsedEvent event) {
    Fields fields = event.fields().at("issue");
    long id = fields.number("id").orElse(0);
    Optional<Instant> createdAt = fields.time("created_at");
    Optional<Instant> updatedAt = fields.time("updated_at");
    if (id == 0
        || createdAt.isEmpty()
        || updatedAt.isEmpty()
        || !fields.string("pull_request.url").isEmpty()) {
      return List.of();
    }
    String action = event.action();
    boolean closed = fields.string("state").equals("closed");
    boolean deleted = action.equals("deleted") || action.equals("transferred");
    boolean hasSubIssues = fields.number("sub_issues_summary.total").orElse(0) > 0;
    long parts =
        labels(fields).size()
            + Stream.of("assignee.id", "type.name", "milestone.due_on")
                .filter(path -> !fields.string(path).isEmpty())
                .count();
    StateRank.Snapshot snapshot =
        new StateRank.Snapshot(
            action, updatedAt.get(), closed, fields.time("closed_at").orElse(null), (int) parts);
    int rank = deleted ? StateRank.FINAL : snapshot.rank();
    Issue issue =
        new Issue(
            event.latest(updatedAt.get(), rank, snapshot.sequence()),
            id,
            event.repoId(),
            /* issueKey= */ "#" + fields.number("number").orElse(0),
            fields.text("title"),
            fields.string("type.name"),
            /* isSubtask= */ false,
            /* priority= */ "",
            /* status= */ fields.string("state"),
            /* category= */ closed ? "done" : "new",
            /* closeReason= */ closed ? closeReason(fields.string("state_reason")) : "",
            labels(fields),
            fields.id("assignee.id"),
            createdAt.get(),
            /* dueAt= */ fields.timeOrDate("milestone.due_on").orElse(null),
            /* resolvedAt= */ closed ? fields.time("closed_at").orElse(null) : null,
            /* namedDeployment= */ Mentions.findDeployment(fields.text("body")),
            deleted,
            fields.text("html_url"),
            /* resolution= */ "",
            /* components= */ List.of(),
            /* parentKey= */ keyOf(fields.text("parent_issue_url")),
            /* parentTitle= */ "",
            /* hierarchyLevel= */ hasSubIssues ? 1L : null);
    return switch (action) {
      case "closed" ->
          List.of(
              issue,
              IssueTransition.closed(issue, fields.time("closed_at").orElse(updatedAt.get())));
      case "reopened" -> List.of(issue, IssueTransition.reopened(issue, updatedAt.get()));
      default ->
          GitHubPartChanges.append(
              List.of(issue),
              event,
              new PartChange.Target(issue.origin(), "issue", id, updatedAt.get()));
    };
  }

  /**
   * Converts an issue's REST API URL to a key such as {@code acme/shop#3}. Returns the empty string
   * for other URLs.
   */
  private static String keyOf(String url) {
    Matcher matcher = API_URL.matcher(url);
    return matcher.find() ? matcher.group(1) + "#" + matcher.group(2) : "";
  }

  private static String closeReason(String reason) {
    return reason.equals("not_planned") || reason.equals("duplicate") ? reason : "completed";
  }
}
