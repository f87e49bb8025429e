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
 * One step of the import of a repository.
 *
 * @param api the API client for its organisation
 * @param repository as the API shows it now
 * @param start the time at which the history starts
 * @param events receives its events
 * @param pullRequests the pull requests that this import has read
 */
record RepositoryEvents(
    GitHubApi api,
    JsonNode repository,
    Instant start,
    MissingEventSender events,
    PullRequestSummaries pullRequests)
    implements RepositoryStep {

  /** GitHub's status for a page beyond the end of what it lists. */
  private static final int TOO_MANY_PAGES = 422;

  /**
   * Returns whether a pull request or an issue is older than the history. The repository's lists of
   * comments then lack its older comments.
   */
  boolean isOlderThanStart(JsonNode conversation) {
    return isBefore(conversation, "/created_at", start);
  }

  /** Returns whether a branch or a tag may have changed. */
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
   * Imports each item of a list. It reports an item that fails, and a list that GitHub truncates.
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

  /** Returns the number at the end of an address such as {@code issue_url}. */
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
