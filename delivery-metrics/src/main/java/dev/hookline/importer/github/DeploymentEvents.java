package dev.hookline.importer.github;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.isBefore;
import static dev.hookline.reconciler.api.ApiFields.text;
import static dev.hookline.reconciler.api.ApiFields.time;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.facts.deployment.EnvironmentClassifier;
import dev.hookline.importer.host.GraphQl;
import dev.hookline.reconciler.api.ApiException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Emits the webhook events for a repository's deployments and their statuses. */
final class DeploymentEvents {
  private static final String QUERY = GraphQl.load("/statuses.graphql");
  private static final int BATCH_SIZE = 100;
  private static final Pattern RUN_PATH = Pattern.compile("/actions/runs/\\d+");

  /** How long a deployment can change after its creation. It may wait 30 days for an approval. */
  static final Duration MAX_DURATION = Duration.ofDays(35);

  /** The deployment states, in the order that is assumed for statuses within the same second. */
  private static final List<String> STATES =
      List.of(
          "waiting", "queued", "pending", "in_progress", "success", "failure", "error", "inactive");

  private DeploymentEvents() {}

  static void emitAll(GitHubRepositoryStep repository) {
    List<JsonNode> deployments = list(repository);
    for (int from = 0; from < deployments.size(); from += BATCH_SIZE) {
      List<JsonNode> batch =
          deployments.subList(from, Math.min(deployments.size(), from + BATCH_SIZE));
      Map<String, JsonNode> statuses = statuses(repository, batch);
      repository.forEach(
          "deployment",
          batch.stream(),
          deployment ->
              emit(repository, deployment, statuses.get(deployment.path("node_id").asText())));
    }
  }

  /**
   * Lists the deployments to production. After a permanent error, such as a missing permission, it
   * returns an empty list, because the import step for deployments reports that error.
   */
  static List<JsonNode> inProduction(GitHubRepositoryStep repository) {
    try {
      return list(repository).stream()
          .filter(deployment -> isProduction(repository, deployment))
          .toList();
    } catch (ApiException e) {
      if (!e.isPermanent()) {
        throw e;
      }
      return List.of();
    }
  }

  private static boolean isProduction(GitHubRepositoryStep repository, JsonNode deployment) {
    boolean isMarked = deployment.path("production_environment").asBoolean();
    boolean isTransient = deployment.path("transient_environment").asBoolean();
    return EnvironmentClassifier.of(repository.catalog())
        .decide(deployment.path("environment").asText(), isMarked, isTransient && !isMarked)
        .isProduction();
  }

  private static List<JsonNode> list(GitHubRepositoryStep repository) {
    Instant createdSince = repository.createdSince(MAX_DURATION);
    List<JsonNode> found = new ArrayList<>();
    repository.forEach(
        "deployment",
        repository
            .list("/deployments")
            .takeWhile(deployment -> !isBefore(deployment, "/created_at", createdSince))
            .filter(deployment -> !isBefore(deployment, "/updated_at", repository.since())),
        found::add);
    return found;
  }

  /**
   * Reads the statuses of a batch of deployments through GraphQL, keyed by the deployment's node
   * id. A deployment is left out if its list of statuses is incomplete.
   */
  private static Map<String, JsonNode> statuses(
      GitHubRepositoryStep repository, List<JsonNode> batch) {
    List<String> ids =
        batch.stream()
            .filter(deployment -> deployment.hasNonNull("node_id"))
            .map(deployment -> text(deployment, "/node_id"))
            .toList();
    Map<String, JsonNode> found = new HashMap<>();
    while (!ids.isEmpty()) {
      JsonNode nodes = queryStatuses(repository, ids);
      int count = Math.max(1, Math.min(ids.size(), nodes.size()));
      for (int i = 0; i < count; i++) {
        JsonNode statuses = nodes.path(i).path("statuses");
        if (!statuses.at("/pageInfo/hasNextPage").asBoolean(true)
            && statuses.path("nodes").valueStream().allMatch(JsonNode::isObject)) {
          found.put(ids.get(i), statuses.path("nodes"));
        }
      }
      ids = ids.subList(count, ids.size());
    }
    return found;
  }

  /**
   * Queries the statuses of the deployments with the given node ids, and returns one node per
   * queried id. Each retry asks for half as many ids, so the result may be shorter than {@code
   * ids}.
   */
  private static JsonNode queryStatuses(GitHubRepositoryStep repository, List<String> ids) {
    IntFunction<String> request =
        failures -> {
          List<String> firstIds = ids.subList(0, Math.max(1, ids.size() >> failures));
          return GraphQl.request(QUERY, "Statuses", object("ids", firstIds));
        };
    return repository.api().query(request, "/data/nodes").at("/data/nodes");
  }

  private static void emit(
      GitHubRepositoryStep repository, JsonNode deployment, @Nullable JsonNode nodes) {
    repository.emit(
        "deployment",
        time(deployment, "/created_at"),
        deployment.path("creator"),
        object("action", "created", "deployment", deployment));
    List<JsonNode> statuses =
        (nodes == null
                ? repository.list("/deployments/" + id(deployment, "/id") + "/statuses")
                : nodes.valueStream().map(DeploymentEvents::status))
            .toList();
    // GitHub sends no webhook for the state "inactive", so it is emitted only if no other status is
    // left, as can happen after 90 days.
    List<JsonNode> active =
        statuses.stream().filter(status -> !text(status, "/state").equals("inactive")).toList();
    Optional<JsonNode> run = runOf(repository, deployment, statuses);
    for (JsonNode status : active.isEmpty() ? statuses : active) {
      ObjectNode payload =
          object("action", "created", "deployment", deployment, "deployment_status", status);
      run.ifPresent(fields -> payload.set("workflow_run", fields));
      repository.emit(
          "deployment_status", time(status, "/created_at"), status.path("creator"), payload);
    }
  }

  /**
   * Fetches the workflow run that created a production deployment of a non-default branch. The
   * run's trigger shows whether it was only a dry run for a pull request. Webhooks include the run,
   * but GitHub's API gives only its URL. Returns empty for other deployments, or if the run is
   * unavailable.
   */
  private static Optional<JsonNode> runOf(
      GitHubRepositoryStep repository, JsonNode deployment, List<JsonNode> statuses) {
    if (deployment.path("ref").asText().equals(repository.defaultBranch())
        || !isProduction(repository, deployment)) {
      return Optional.empty();
    }
    try {
      return statuses.stream()
          .flatMap(status -> RUN_PATH.matcher(status.path("log_url").asText()).results())
          .findFirst()
          .map(path -> repository.api().get(repository.path(path.group() + "/attempts/1")))
          .map(run -> object("event", run.path("event"), "created_at", run.path("created_at")));
    } catch (ApiException e) {
      // GitHub removes old runs, and a token may lack the permission to read them.
      if (!e.isPermanent()) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * Converts a GraphQL status to the form of a webhook. GraphQL has no numeric id, so one is
   * derived from the time and the state. It only has to order the statuses of one deployment.
   */
  private static JsonNode status(JsonNode node) {
    String state = text(node, "/state").toLowerCase(Locale.ROOT);
    Instant at = time(node, "/createdAt");
    return object(
        "id", at.getEpochSecond() * 10 + STATES.indexOf(state) + 1,
        "state", state,
        "environment", node.path("environment"),
        "log_url", node.path("logUrl"),
        "created_at", at,
        "updated_at", node.path("updatedAt"),
        "creator", GraphQlAccounts.account(node.path("creator")));
  }
}
