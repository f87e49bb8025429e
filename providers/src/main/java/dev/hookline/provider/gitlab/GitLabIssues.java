package dev.hookline.provider.gitlab;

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
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads a GitLab issue, incident or task, plus a state transition if it was closed or reopened. */
final class GitLabIssues {
  private static final String ATTRIBUTES =
      """
      %1$s: id iid title description type state url assignee_ids is_duplicate confidential
      %1$s: created_at updated_at closed_at due_date moved_to_id duplicated_to_id
      """;

  static final List<String> PATHS = PathTree.paths(ATTRIBUTES.formatted("object_attributes"));
  static final List<String> NOTE_PATHS = PathTree.paths(ATTRIBUTES.formatted("issue"));

  /** GitLab's times are whole seconds, so a confidential state takes the last place in a tie. */
  private static final long LAST_IN_SEQUENCE = 1_023;

  /** The two paths at which a payload may list an issue's labels. */
  private static final List<String> LABELS = List.of("object_attributes.labels", "labels");

  private GitLabIssues() {}

  static PathTree withLabels(PathTree tree) {
    for (String path : LABELS) {
      tree.withElements(path, List.of("title"), label -> !label.string("title").isEmpty());
    }
    return tree;
  }

  static List<ModelObject> read(ParsedEvent event) {
    return read(event, event.fields().at("object_attributes"));
  }

  /**
   * Returns the issue of a comment if it is confidential, because a webhook may be subscribed to
   * confidential comments but not to the event that made their issue confidential.
   */
  static List<ModelObject> readIfConfidential(ParsedEvent note) {
    Fields issue = note.fields().at("issue");
    return issue.isTrue("confidential") ? read(note, issue) : List.of();
  }

  private static List<ModelObject> read(ParsedEvent event, Fields fields) {
    long id = fields.number("id").orElse(0);
    Instant updatedAt = fields.time("updated_at").orElse(null);
    if (id == 0 || updatedAt == null) {
      return List.of();
    }
    boolean closed = fields.string("state").equals("closed");
    boolean moved = fields.number("moved_to_id").orElse(0) > 0;
    // An imported duplicate has only is_duplicate, because the import does not know the id of the
    // original issue.
    boolean duplicate =
        fields.number("duplicated_to_id").orElse(0) > 0 || fields.isTrue("is_duplicate");
    int parts = labels(event.fields()).size() + fields.strings("assignee_ids").size();
    StateRank.Snapshot snapshot =
        new StateRank.Snapshot(
            event.action(), updatedAt, closed, fields.time("closed_at").orElse(null), parts);
    boolean confidential = fields.isTrue("confidential");
    // A confidential row must also replace one that an earlier release has ranked as closed.
    int ownRank =
        confidential ? StateRank.of(event.action().equals("opened"), closed) : snapshot.rank();
    int rank = moved ? StateRank.FINAL : ownRank;
    String closeReason = duplicate ? "duplicate" : "completed";
    String type = fields.string("type");
    List<String> labels = confidential ? List.of() : labels(event.fields());
    Issue issue =
        new Issue(
            event.latest(updatedAt, rank, confidential ? LAST_IN_SEQUENCE : snapshot.sequence()),
            id,
            event.repoId(),
            /* issueKey= */ "#" + fields.number("iid").orElse(0),
            /* title= */ confidential ? "" : fields.text("title"),
            /* type= */ type.isEmpty() || type.equals("Issue")
                ? scoped(labels, "type::").orElse(type)
                : type,
            /* isSubtask= */ type.equals("Task"),
            scoped(labels, "priority::").orElse(""),
            /* status= */ closed ? "closed" : "open",
            /* category= */ closed ? "done" : "new",
            /* closeReason= */ closed ? closeReason : "",
            labels,
            fields.strings("assignee_ids").stream().findFirst().orElse(""),
            fields.time("created_at").orElse(updatedAt),
            /* dueAt= */ fields.timeOrDate("due_date").orElse(null),
            /* resolvedAt= */ closed ? fields.time("closed_at").orElse(null) : null,
            /* namedDeployment= */ Mentions.findDeployment(fields.text("description")),
            /* deleted= */ moved,
            fields.text("url"),
            /* resolution= */ "",
            /* components= */ List.of(),
            /* parentKey= */ "",
            /* parentTitle= */ "",
            /* hierarchyLevel= */ null);
    List<ModelObject> objects = new ArrayList<>(List.of(issue));
    switch (event.action()) {
      case "closed" ->
          objects.add(IssueTransition.closed(issue, fields.time("closed_at").orElse(updatedAt)));
      case "reopened" -> objects.add(IssueTransition.reopened(issue, updatedAt));
      default -> {}
    }
    if (!confidential) {
      PartChange.Target target = new PartChange.Target(issue.origin(), "issue", id, updatedAt);
      objects.addAll(GitLabPartChanges.read(event.fields(), target, issue.assigneeId()));
    }
    return objects;
  }

  static List<String> labels(Fields fields) {
    return LABELS.stream()
        .flatMap(path -> fields.elements(path).stream())
        .map(label -> label.string("title"))
        .distinct()
        .toList();
  }

  /**
   * Returns the value of a scoped label, such as {@code bug} for the label {@code type::bug} and
   * the scope {@code type::}.
   */
  private static Optional<String> scoped(List<String> labels, String scope) {
    return labels.stream()
        .filter(label -> label.regionMatches(true, 0, scope, 0, scope.length()))
        .map(label -> label.substring(scope.length()).strip())
        .findFirst();
  }
}
