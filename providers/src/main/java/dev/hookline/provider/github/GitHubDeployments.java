package dev.hookline.provider.github;

import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Mentions;
import dev.hookline.provider.ParsedEvent;
import dev.hookline.provider.json.Fields;
import dev.hookline.provider.json.PathTree;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the deployment status from GitHub's {@code deployment_status} event. */
final class GitHubDeployments {
  static final List<String> PATHS =
      PathTree.paths(
          """
    repository: html_url
    deployment: id sha ref environment production_environment transient_environment created_at payload
    workflow: name
    workflow_run: event created_at
    check_run: name
    deployment_status: id state environment created_at updated_at log_url target_url
    """);

  private GitHubDeployments() {}

  static List<DeploymentStatus> read(ParsedEvent event) {
    Fields deployment = event.fields().at("deployment");
    Fields status = event.fields().at("deployment_status");
    long id = status.number("id").orElse(0);
    Optional<Instant> createdAt = deployment.time("created_at");
    Optional<Instant> at = status.time("created_at");
    if (event.repoId() == 0
        || id == 0
        || deployment.id("id").isEmpty()
        || createdAt.isEmpty()
        || at.isEmpty()) {
      return List.of();
    }
    Fields run = event.fields().at("workflow_run");
    boolean isForPullRequest =
        run.string("event").startsWith("pull_request")
            || deployment.text("ref").startsWith("refs/pull/");
    // GitHub sends false by default, so false does not rule out production.
    boolean isMarkedProduction = deployment.isTrue("production_environment");
    return List.of(
        new DeploymentStatus(
            event.latest(status.time("updated_at").orElse(at.get()), 0),
            event.repoId(),
            deployment.id("id"),
            id,
            status.string("state"),
            at.get(),
            orElse(status.text("environment"), deployment.text("environment")),
            isMarkedProduction,
            /* isMarkedNonProduction= */ !isMarkedProduction
                && deployment.isTrue("transient_environment"),
            deployment.string("sha"),
            deployment.text("ref"),
            /* payloadHashes= */ Mentions.findHashes(deployment.textOrJson("payload")),
            /* deploymentCreatedAt= */ createdAt.get(),
            orElse(
                orElse(status.text("log_url"), status.text("target_url")),
                event.fields().string("repository.html_url") + "/deployments"),
            /* pullRequestRunAt= */ isForPullRequest
                ? run.time("created_at").orElse(createdAt.get())
                : null,
            event.fields().text("workflow.name"),
            /* job= */ event.fields().text("check_run.name")));
  }

  private static String orElse(String text, String fallback) {
    return text.isEmpty() ? fallback : text;
  }
}
