package dev.hookline.importer.github;

import static dev.hookline.reconciler.api.ApiFields.isBefore;
import static dev.hookline.reconciler.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.MissingEventSender;
import dev.hookline.importer.host.RepositoryStep;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.GitHubApi;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The context of one import step for a GitHub repository. It sends the repository's API requests,
 * and adds the repository's fields to each emitted event.
 *
 * @param repository the repository as the API describes it now
 * @param pullRequests the pull requests of the repository that this import has read so far
 */
record GitHubRepositoryStep(
    GitHubApi api,
    JsonNode repository,
    Instant start,
    MissingEventSender events,
    PullRequestSummaries pullRequests)
    implements RepositoryStep {
  /** The HTTP status that GitHub returns for a page beyond its pagination limit. */
  private static final int TOO_MANY_PAGES = 422;

  /**
   * Returns whether a pull request or an issue was created before the period to import. If so, its
   * older comments are missing from the repository-wide lists, and must be read separately.
   */
  boolean isOlderThanStart(JsonNode conversation) {
    return isBefore(conversation, "/created_at", start);
  }

  /** Returns whether the repository was pushed to in the period that this step reads. */
  boolean wasPushed() {
    return !isBefore(repository, "/pushed_at", since());
  }

  @Override
  public String name() {
    return text(repository, "/full_name");
  }

  @Override
  public String defaultBranch() {
    return text(repository, "/default_branch");
  }

  String path(String suffix) {
    return api.repository(name()) + suffix;
  }

  Stream<JsonNode> list(String suffix) {
    return api.list(path(suffix));
  }

  /**
   * Imports each item of a list, and reports an item as skipped if an API request for it fails. If
   * the list exceeds GitHub's pagination limit, the rest of it is reported as skipped too.
   */
  @Override
  public void forEach(String kind, Stream<? extends JsonNode> items, Consumer<JsonNode> action) {
    try {
      RepositoryStep.super.forEach(kind, items, action);
    } catch (ApiException e) {
      if (e.status() != TOO_MANY_PAGES) {
        throw e;
      }
      step().skip("each further " + kind, e.getMessage());
    }
  }

  /**
   * Returns the number at the end of a URL field, such as 7 for an {@code issue_url} that ends in
   * {@code /issues/7}.
   */
  static String number(JsonNode item, String pointer) {
    String url = text(item, pointer);
    return url.substring(url.lastIndexOf('/') + 1);
  }

  /** Adds the fields that every webhook has, and emits the event. */
  void emit(String eventType, Instant at, JsonNode sender, ObjectNode payload) {
    ObjectNode repositoryFields = payload.putObject("repository");
    for (String field :
        List.of("id", "name", "full_name", "private", "html_url", "default_branch")) {
      repositoryFields.set(field, repository.get(field));
    }
    if (repository.path("archived").asBoolean()) {
      repositoryFields.put("archived", true);
    }
    if (eventType.equals("push")) {
      repositoryFields.put("pushed_at", at.getEpochSecond());
    }
    if (!sender.isMissingNode()) {
      payload.set("sender", sender);
    }
    events.emit(eventType, at, payload);
  }
}
