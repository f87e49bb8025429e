package dev.hookline.importer.github;

import static dev.hookline.importer.Payloads.object;
import static dev.hookline.importer.api.ApiFields.copy;
import static dev.hookline.importer.api.ApiFields.id;
import static dev.hookline.importer.api.ApiFields.text;
import static dev.hookline.importer.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.importer.EventKeys;
import dev.hookline.importer.ImportPlan;
import dev.hookline.importer.MissingEvents;
import dev.hookline.importer.api.GitHubApi;
import dev.hookline.provider.github.GitHubProvider;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Plans the import of a GitHub organisation. */
public final class GitHubImport {
  private static final List<Map.Entry<String, Consumer<RepositoryEvents>>> KINDS =
      List.of(
          Map.entry("pull requests", repository -> new PullRequestEvents(repository).offerAll()),
          Map.entry("pushes", PushEvents::offerAll),
          Map.entry("deployments", GitHubImport::deployments),
          Map.entry("releases", GitHubImport::releases),
          Map.entry("issues", IssueEvents::offerAll),
          Map.entry("workflow runs", WorkflowEvents::offerAll));

  private GitHubImport() {}

  /**
   * Lists the steps.
   *
   * @param repositories their names; empty: all
   * @param since objects that have not changed since then are left out
   */
  public static ImportPlan plan(GitHubApi api, List<String> repositories, Instant since) {
    api.get(api.organisation()); // verifies the credentials, and sets the clock
    Map<String, JsonNode> byName = new HashMap<>();
    List<ImportPlan.Step> steps = new ArrayList<>();
    steps.add(new ImportPlan.Step("teams", events -> teams(api, events)));
    for (String name : repositories.isEmpty() ? api.repositories() : repositories) {
      for (var kind : KINDS) {
        steps.add(
            new ImportPlan.Step(
                kind.getKey() + " of " + name,
                events -> {
                  JsonNode repository = byName.computeIfAbsent(api.repository(name), api::get);
                  kind.getValue().accept(new RepositoryEvents(api, repository, since, events));
                }));
      }
    }
    return new ImportPlan(
        new EventKeys(GitHubProvider.NAME), api.now(), api.deliveryRetention(), steps);
  }

  private static void teams(GitHubApi api, MissingEvents events) {
    for (JsonNode team : api.list(api.organisation() + "/teams").toList()) {
      api.list(api.organisation() + "/teams/" + text(team, "/slug") + "/members")
          .forEach(
              member ->
                  events.offer(
                      "membership",
                      Instant.EPOCH,
                      object("action", "added", "scope", "team", "team", team, "member", member)));
    }
  }

  private static void deployments(RepositoryEvents repository) {
    repository
        .list("/deployments")
        .filter(deployment -> !time(deployment, "/updated_at").isBefore(repository.since()))
        .forEach(deployment -> deployment(repository, deployment));
  }

  private static void deployment(RepositoryEvents repository, JsonNode deployment) {
    repository.offer(
        "deployment",
        time(deployment, "/created_at"),
        deployment.path("creator"),
        object("action", "created", "deployment", deployment));
    for (JsonNode status :
        repository.list("/deployments/" + id(deployment, "/id") + "/statuses").toList()) {
      // GitHub sends no webhook for this state.
      if (!text(status, "/state").equals("inactive")) {
        repository.offer(
            "deployment_status",
            time(status, "/created_at"),
            status.path("creator"),
            object("action", "created", "deployment", deployment, "deployment_status", status));
      }
    }
  }

  private static void releases(RepositoryEvents repository) {
    repository
        .list("/releases")
        .filter(release -> release.hasNonNull("published_at"))
        .filter(release -> !time(release, "/published_at").isBefore(repository.since()))
        .forEach(
            release ->
                repository.offer(
                    "release",
                    time(release, "/published_at"),
                    release.path("author"),
                    object("action", "published", "release", copy(release).without("assets"))));
  }
}
