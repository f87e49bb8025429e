package dev.hookline.provider.gitlab;

import dev.hookline.model.ModelObject;
import dev.hookline.model.Review;
import dev.hookline.model.Versions;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/**
 * Reads the comments and approvals on a GitLab merge request. If an account approves twice, the
 * first approval is kept.
 */
final class GitLabReviews {
  static final List<String> NOTE_PATHS =
      PathTree.paths(
          """
    object_attributes: id system created_at
    merge_request: iid author_id
    """);

  /**
   * The actions that approve a merge request. GitLab sends {@code approved} for the approval that
   * satisfies the last approval rule, and {@code approval} for any other.
   */
  private static final Set<String> APPROVALS = Set.of("approval", "approved");

  private GitLabReviews() {}

  static List<ModelObject> readNote(ParsedEvent event) {
    Fields note = event.fields().at("object_attributes");
    long id = note.number("id").orElse(0);
    if (id == 0 || note.isTrue("system")) {
      return List.of();
    }
    Instant at = note.time("created_at").orElse(event.time().eventTime());
    return review(event, event.fields().at("merge_request"), id, at, /* isApproval= */ false);
  }

  static List<ModelObject> readApproval(ParsedEvent event) {
    if (!APPROVALS.contains(event.action())) {
      return List.of();
    }
    // An approval has no id.
    long id = Versions.hash(event.subject().entityId(), event.subject().actor().id()) >>> 1;
    Fields mergeRequest = event.fields().at("object_attributes");
    return review(event, mergeRequest, id, event.time().eventTime(), /* isApproval= */ true);
  }

  private static List<ModelObject> review(
      ParsedEvent event, Fields mergeRequest, long id, Instant at, boolean isApproval) {
    long number = mergeRequest.number("iid").orElse(0);
    if (number == 0) {
      return List.of();
    }
    Actor reviewer = event.subject().actor();
    // Before GitLab 18.10 an approval has no time, and may arrive after the merge that it caused.
    boolean hasTime = mergeRequest.time("actioned_at").isPresent();
    boolean isOpen = !List.of("merged", "closed").contains(mergeRequest.string("state"));
    return List.of(
        new Review(
            event.earliest(at),
            event.repoId(),
            number,
            /* kind= */ isApproval ? "review" : "comment",
            id,
            /* submittedAt= */ at,
            /* precedesClose= */ isApproval && !hasTime && isOpen,
            reviewer.id(),
            /* reviewerIsBot= */ reviewer.kind() == ActorKind.BOT,
            /* isByAuthor= */ reviewer.id().equals(mergeRequest.id("author_id")),
            /* isByOutsider= */ false,
            /* state= */ isApproval ? "approved" : "commented",
            /* deleted= */ false));
  }
}
