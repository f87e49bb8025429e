package dev.hookline.importer.github;

import static dev.hookline.importer.api.ApiFields.text;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.importer.MissingEvents;
import dev.hookline.importer.api.GitHubApi;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The import of one repository.
 *
 * @param api the API client for its organisation
 * @param repository as the API shows it now
 * @param since objects that have not changed since then are left out
 * @param events receives its events
 */
record RepositoryEvents(GitHubApi api, JsonNode repository, Instant since, MissingEvents events) {

  String path(String suffix) {
    return api.repository(text(repository, "/full_name")) + suffix;
  }

  Stream<JsonNode> list(String suffix) {
    return api.list(path(suffix));
  }

  /** The parameters for a list of what has changed. In this order new items shift no page. */
  String changedSince() {
    return "sort=created&direction=asc&since=" + since;
  }

  /** The number at the end of an address such as {@code issue_url}. */
  static String number(JsonNode item, String pointer) {
    String url = text(item, pointer);
    return url.substring(url.lastIndexOf('/') + 1);
  }

  /** Adds the fields that every webhook has, and offers the event. */
  void offer(String eventType, Instant at, JsonNode sender, ObjectNode payload) {
    ObjectNode about = payload.putObject("repository");
    for (String field : List.of("id", "name", "full_name", "html_url", "default_branch")) {
      about.set(field, repository.get(field));
    }
    if (eventType.equals("push")) {
      about.put("pushed_at", at.getEpochSecond());
    }
    if (!sender.isMissingNode()) {
      payload.set("sender", sender);
    }
    events.offer(eventType, at, payload);
  }
}
