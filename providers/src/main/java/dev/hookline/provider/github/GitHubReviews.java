package dev.hookline.provider.github;

import dev.hookline.model.ModelObject;
import dev.hookline.model.Review;
import dev.hookline.provider.Actor;
import dev.hookline.provider.ActorKind;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads a review of a pull request, a comment on its code, or a comment in its conversation. */
final class GitHubReviews {
  static final List<String> PATHS =
      PathTree.paths(
          """
    repository: private
    pull_request: number updated_at user.id
    issue: number pull_request.url user.id
    review: id state submitted_at author_association user user.id user.login user.type
    comment: id created_at updated_at author_association user user.id user.login user.type
    """);

  private static final Map<String, String> KINDS =
      Map.of(
          "pull_request_review",
          "review",
          "pull_request_review_comment",
          "review_comment",
          "issue_comment",
          "comment");
  private static final Set<String> OUTSIDERS =
      Set.of("NONE", "FIRST_TIMER", "FIRST_TIME_CONTRIBUTOR");

  private GitHubReviews() {}

  static List<ModelObject> read(ParsedEvent event) {
    boolean isReview = event.type().equals("pull_request_review");
    boolean isComment = event.type().equals("issue_comment");
    Fields pullRequest = event.fields().at(isComment ? "issue" : "pull_request");
    if (isComment && pullRequest.string("pull_request.url").isEmpty()) {
      return List.of();
    }
    Fields fields = event.fields().at(isReview ? "review" : "comment");
    long number = pullRequest.number("number").orElse(0);
    long id = fields.number("id").orElse(0);
    Optional<Instant> submittedAt = fields.time(isReview ? "submitted_at" : "created_at");
    // A review has no updated_at, so that of its pull request is used.
    Optional<Instant> updatedAt =
        (isReview ? pullRequest : fields).time("updated_at").or(() -> submittedAt);
    if (event.repoId() == 0 || number == 0 || id == 0 || submittedAt.isEmpty()) {
      return List.of();
    }
    int rank =
        switch (event.action()) {
          case "deleted", "dismissed" -> 2;
          case "edited" -> 1;
          default -> 0;
        };
    // GitHub also reports NONE for a colleague whose organisation membership is private, so nobody
    // counts as an outsider in a private repository.
    boolean isByOutsider =
        OUTSIDERS.contains(fields.string("author_association"))
            && !event.fields().isTrue("repository.private");
    Actor reviewer = GitHubAccounts.read(fields, "user");
    return List.of(
        new Review(
            event.latest(updatedAt.orElseThrow(), rank),
            event.repoId(),
            number,
            KINDS.get(event.type()),
            id,
            submittedAt.get(),
            /* precedesClose= */ false,
            reviewer.id(),
            /* reviewerIsBot= */ reviewer.kind() == ActorKind.BOT,
            /* isByAuthor= */ reviewer.id().equals(pullRequest.id("user.id")),
            isByOutsider,
            /* state= */ isReview ? fields.string("state").toLowerCase(Locale.ROOT) : "commented",
            event.action().equals("deleted")));
  }
}
