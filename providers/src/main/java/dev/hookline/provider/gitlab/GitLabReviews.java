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
import java.util.Map;
import java.util.Set;

/**
 * Reads the comments, reviews and approvals on a GitLab merge request. Only an account's first
 * approval is a review, but every approval and withdrawal is a {@linkplain Review#VERDICT verdict}.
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

  private static final Set<String> WITHDRAWALS = Set.of("unapproval", "unapproved");

  /** The review that each state of a reviewer stands for. Approvals have events of their own. */
  private static final Map<String, String> SUBMITTED =
      Map.of("requested_changes", "changes_requested", "reviewed", "commented");

  private GitLabReviews() {}

  /**
   * Reads a submitted review, which GitLab reports as an update in which the user's own state as a
   * reviewer changes. The payload has no time for it.
   */
  static List<ModelObject> readSubmission(ParsedEvent event) {
    Fields mergeRequest = event.fields().at("object_attributes");
    Actor actor = event.subject().actor();
    String before = stateOf(actor, event.fields().elements("changes.reviewers.previous"));
    String after = stateOf(actor, event.fields().elements("reviewers"));
    String state = SUBMITTED.get(after);
    if (state == null
        || before.isEmpty()
        || before.equals(after)
        || mergeRequest.number("iid").orElse(0) == 0) {
      return List.of();
    }
    Instant at =
        event.fields().time(GitLabProvider.DELIVERED_AT).orElse(event.receipt().receivedAt());
    long id = Versions.hash(event.subject().entityId(), event.identity().eventId()) >>> 1;
    return List.of(review(event, mergeRequest, "review", id, at, actor, state));
  }

  private static String stateOf(Actor actor, List<Fields> reviewers) {
    return reviewers.stream()
        .filter(reviewer -> reviewer.id("id").equals(actor.id()))
        .map(reviewer -> reviewer.string("state"))
        .findFirst()
        .orElse("");
  }

  static List<ModelObject> readNote(ParsedEvent event) {
    Fields note = event.fields().at("object_attributes");
    long id = note.number("id").orElse(0);
    Fields mergeRequest = event.fields().at("merge_request");
    if (id == 0 || note.isTrue("system") || mergeRequest.number("iid").orElse(0) == 0) {
      return List.of();
    }
    Instant at = note.time("created_at").orElse(event.time().eventTime());
    return List.of(
        review(event, mergeRequest, "comment", id, at, event.subject().actor(), "commented"));
  }

  static List<ModelObject> readApproval(ParsedEvent event) {
    Fields mergeRequest = event.fields().at("object_attributes");
    boolean approves = APPROVALS.contains(event.action());
    if (!(approves || WITHDRAWALS.contains(event.action()))
        || mergeRequest.number("iid").orElse(0) == 0) {
      return List.of();
    }
    Actor actor = event.subject().actor();
    Instant at = event.time().eventTime();
    // An approval has no id.
    long reviewId = Versions.hash(event.subject().entityId(), actor.id()) >>> 1;
    long verdictId = Versions.hash(event.subject().entityId(), event.identity().eventId()) >>> 1;
    if (approves) {
      return List.of(
          review(event, mergeRequest, "review", reviewId, at, actor, "approved"),
          review(event, mergeRequest, Review.VERDICT, verdictId, at, actor, "approved"));
    }
    // If a push resets the approvals, the event's user is the one who pushed. A push that resets
    // only those of code owners matters if the merge request is no longer approved.
    String cause = mergeRequest.string("system_action");
    boolean resetsAll =
        cause.equals("approvals_reset_on_push")
            || (!cause.isEmpty() && event.action().equals("unapproved"));
    Actor reviewer = resetsAll ? Actor.NONE : actor;
    return List.of(
        review(event, mergeRequest, Review.VERDICT, verdictId, at, reviewer, "dismissed"));
  }

  private static Review review(
      ParsedEvent event,
      Fields mergeRequest,
      String kind,
      long id,
      Instant at,
      Actor reviewer,
      String state) {
    // Before GitLab 18.10 an approval has no time, and may arrive after the merge that it caused.
    boolean hasTime = mergeRequest.time("actioned_at").isPresent();
    boolean isOpen = !List.of("merged", "closed").contains(mergeRequest.string("state"));
    return new Review(
        event.earliest(at),
        event.repoId(),
        mergeRequest.number("iid").orElse(0),
        kind,
        id,
        /* submittedAt= */ at,
        /* precedesClose= */ !kind.equals("comment") && !hasTime && isOpen,
        reviewer.id(),
        /* reviewerIsBot= */ reviewer.kind() == ActorKind.BOT,
        /* isByAuthor= */ reviewer.id().equals(mergeRequest.id("author_id")),
        /* isByOutsider= */ false,
        state,
        /* deleted= */ false);
  }
}
