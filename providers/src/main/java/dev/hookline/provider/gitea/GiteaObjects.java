package dev.hookline.provider.gitea;

import dev.hookline.model.Commit;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Release;
import dev.hookline.model.Review;
import dev.hookline.model.Versions;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.github.GitHubCommitParents;
import dev.hookline.provider.github.GitHubObjects;
import dev.hookline.provider.github.GitHubPushes;
import dev.hookline.provider.json.Fields;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Reads the objects of a Gitea event, after its fields have been {@linkplain
 * GiteaPayloads#translate translated} to GitHub's format.
 */
final class GiteaObjects {
  /**
   * The longest plausible delay between an event and its webhook, which Gitea sends within seconds.
   */
  private static final Duration MAX_DELIVERY_DELAY = Duration.ofMinutes(1);

  private GiteaObjects() {}

  static List<ModelObject> read(ParsedEvent event) {
    return switch (event.type()) {
      case "push" -> readPush(event);
      // In this event, the worker sends a push again with all of its commits. The push is already
      // stored, so only the commits are kept.
      case GitHubCommitParents.EVENT_TYPE ->
          readPush(event).stream().filter(Commit.class::isInstance).toList();
      case "pull_request_approved" -> readReview(event, "approved");
      case "pull_request_rejected" -> readReview(event, "changes_requested");
      case "pull_request_comment" -> readReview(event, "commented");
      case "pull_request_review" -> readDismissal(event);
      case "release" -> readRelease(event);
      default -> GitHubObjects.read(GiteaPayloads.gitHubType(event.type()), event);
    };
  }

  private static List<ModelObject> readPush(ParsedEvent event) {
    return GitHubPushes.read(event, event.fields().number("total_commits").orElse(0));
  }

  /**
   * Reads a review. Gitea's payload has no id, author or time for it, so the author is the event's
   * sender, the time is the pull request's {@code updated_at}, and the id is a hash.
   */
  private static List<ModelObject> readReview(ParsedEvent event, String state) {
    return review(event, "review", event.subject().actor().id(), state, Duration.ZERO);
  }

  private static List<ModelObject> review(
      ParsedEvent event, String kind, String reviewer, String state, Duration delay) {
    Fields pullRequest = event.fields().at("pull_request");
    long number = pullRequest.number("number").orElse(0);
    Instant at = pullRequest.time("updated_at").map(time -> time.plus(delay)).orElse(null);
    if (event.repoId() == 0 || number == 0 || at == null) {
      return List.of();
    }
    Actor sender = event.subject().actor();
    long id = Versions.hash(event.subject().entityId(), reviewer + state + at) >>> 1;
    return List.of(
        new Review(
            event.earliest(at),
            event.repoId(),
            number,
            kind,
            id,
            /* submittedAt= */ at,
            /* precedesClose= */ false,
            reviewer,
            /* reviewerIsBot= */ sender.id().equals(reviewer) && sender.kind() == ActorKind.BOT,
            /* isByAuthor= */ reviewer.equals(pullRequest.id("user.id")),
            /* isByOutsider= */ false,
            state,
            /* deleted= */ false));
  }

  /**
   * Reads a dismissed review as a verdict of its reviewer, who is not the sender. Gitea's other
   * review events name the reviewer in {@code requested_reviewer}, and GitHub's in {@code
   * review.user}.
   */
  private static List<ModelObject> readDismissal(ParsedEvent event) {
    Fields fields = event.fields();
    String reviewer = fields.id("review.user.id");
    if (reviewer.isEmpty()) {
      reviewer = fields.id("requested_reviewer.id");
    }
    // It must sort after the review, which can have the same updated_at.
    return event.action().equals("dismissed") && !reviewer.isEmpty()
        ? review(event, Review.VERDICT, reviewer, "dismissed", Duration.ofMillis(1))
        : List.of();
  }

  /**
   * Reads a release, and skips drafts. Unlike on GitHub, a draft has a publication time, so it must
   * be recognised by its flag. A deletion does not undo the publication, so it is skipped too.
   */
  private static List<ModelObject> readRelease(ParsedEvent event) {
    if (event.fields().isTrue("release.draft") || event.action().equals("deleted")) {
      return List.of();
    }
    return GitHubObjects.read("release", event).stream()
        .<ModelObject>map(release -> correctPublication(event, (Release) release))
        .toList();
  }

  /**
   * Replaces a release's publication time with the time of receipt if the event arrived more than a
   * minute later. This is needed because Gitea takes {@code published_at} from git if the tag
   * already existed, and reports a promotion as an edit that keeps it, so it can be days too early.
   * Pre-releases are left unchanged.
   */
  private static Release correctPublication(ParsedEvent event, Release release) {
    if (release.isPrerelease()) {
      return release;
    }
    Instant receivedAt = event.receipt().receivedAt();
    boolean isTooEarly = release.publishedAt().plus(MAX_DELIVERY_DELAY).isBefore(receivedAt);
    return new Release(
        event.earliest(receivedAt),
        release.repoId(),
        release.id(),
        release.tag(),
        release.ref(),
        release.sha(),
        /* isPrerelease= */ false,
        release.createdAt(),
        isTooEarly ? receivedAt : release.publishedAt(),
        release.url(),
        isTooEarly && !event.action().equals("published"));
  }
}
