package dev.hookline.importer.github;

import static dev.hookline.clients.JsonObjects.object;
import static dev.hookline.reconciler.api.ApiFields.id;
import static dev.hookline.reconciler.api.ApiFields.isBefore;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.importer.host.CommitCache;
import dev.hookline.model.Limits;
import dev.hookline.provider.github.GitHubCommitParents;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.reconciler.api.ApiException;
import dev.hookline.reconciler.api.GitHubApi;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Fills gaps in the commit graph. It fetches the ancestors of each {@link GuessedDeployment} from
 * GitHub, and sends them to the gateway as one event.
 *
 * <p>The stored event also records that the commit was fetched, so there is no other persistent
 * state. After a crash, a commit whose event is not stored yet is fetched again, which is harmless.
 */
public final class ParentFetcher {
  /**
   * The number of GitHub requests after which {@link #run} starts no further fetch. One fetch takes
   * at most 22 requests.
   */
  private static final int REQUESTS_PER_ROUND = 50;

  private static final int PAGE_SIZE = 100;
  private static final String COMMITTED_AT = "/commit/committer/date";

  /**
   * How far before {@link GuessedDeployment#since} to keep reading ancestors, because a commit is
   * older than its push or merge.
   */
  private static final Duration MARGIN = Duration.ofDays(1);

  /**
   * How long a repository is skipped after a failure, so that it does not use up the requests of
   * each run.
   */
  private static final Duration PAUSE_AFTER_FAILURE = Duration.ofHours(1);

  private record Failure(Instant retryAt, String message) {}

  /** The values on which the result of the query for guessed deployments depends. */
  private record SearchInputs(String factsVersion, Set<Long> pausedRepoIds) {}

  private final GitHubApi api;
  private final String org;
  private final ClickHouseClient clickHouse;
  private final Consumer<OutgoingDelivery> gateway;
  private final Map<Long, Failure> failuresByRepoId = new LinkedHashMap<>();

  /** The commits whose ancestors the gateway has accepted, but that are not in ClickHouse yet. */
  private final Set<String> keysInFlight = new HashSet<>();

  /**
   * The inputs of the last query for guessed deployments, if it found none. The query reads the
   * whole history, so it is not repeated until its inputs change.
   */
  private Optional<SearchInputs> lastEmptySearch = Optional.empty();

  /**
   * Creates the fetcher for one organisation.
   *
   * @param gateway sends a delivery, and blocks until the gateway has accepted it
   */
  public ParentFetcher(
      GitHubApi api, String org, ClickHouseClient clickHouse, Consumer<OutgoingDelivery> gateway) {
    this.api = api;
    this.org = org;
    this.clickHouse = clickHouse;
    this.gateway = gateway;
  }

  /**
   * Fetches the ancestors of the newest {@link GuessedDeployment}s, and sends them to the gateway.
   * If there are no such deployments, it does not call GitHub.
   */
  public void run() {
    failuresByRepoId.values().removeIf(failure -> !failure.retryAt().isAfter(api.now()));
    SearchInputs inputs =
        new SearchInputs(
            GuessedDeployment.factsVersion(clickHouse, org), Set.copyOf(failuresByRepoId.keySet()));
    if (lastEmptySearch.equals(Optional.of(inputs))) {
      return;
    }
    List<GuessedDeployment> deployments =
        GuessedDeployment.notFetched(clickHouse, org, inputs.pausedRepoIds());
    lastEmptySearch = deployments.isEmpty() ? Optional.of(inputs) : Optional.empty();
    keysInFlight.retainAll(
        deployments.stream().map(GuessedDeployment::key).collect(Collectors.toSet()));
    Set<Long> checkedRepoIds = new HashSet<>();
    int requests = 0;
    for (GuessedDeployment deployment : deployments) {
      if (requests >= REQUESTS_PER_ROUND) {
        return;
      }
      if (keysInFlight.contains(deployment.key())
          || failuresByRepoId.containsKey(deployment.repoId())) {
        continue;
      }
      try {
        if (checkedRepoIds.add(deployment.repoId())) {
          requests++;
          checkRepository(deployment);
        }
        requests++;
        List<ObjectNode> commits = readAncestors(deployment);
        requests += commits.size() / PAGE_SIZE;
        send(deployment, commits);
      } catch (ApiException e) {
        String message =
            "cannot read the commits of %s: %s; check the access to its contents"
                .formatted(deployment.repoName(), e.getMessage());
        failuresByRepoId.put(
            deployment.repoId(), new Failure(api.now().plus(PAUSE_AFTER_FAILURE), message));
      }
    }
  }

  /** Returns a message for each repository that could not be read in the last hour. */
  public List<String> problems() {
    return failuresByRepoId.values().stream().map(Failure::message).toList();
  }

  /**
   * Throws unless the repository is readable and still has the same id. Without this check, a 404
   * could mean either that a commit is gone or that the token cannot see the repository.
   */
  private void checkRepository(GuessedDeployment deployment) {
    if (id(api.get(api.repository(deployment.repoName())), "/id") != deployment.repoId()) {
      throw ApiException.permanent("another repository has this name now");
    }
  }

  /**
   * Reads a deployed commit and its ancestors, newest first, back to {@link #MARGIN} before {@link
   * GuessedDeployment#since} or up to the maximum number of commits in an event. GitHub's {@code
   * since} parameter is not used, because it could omit the deployed commit itself.
   *
   * @return an empty list if GitHub does not have the commit
   */
  private List<ObjectNode> readAncestors(GuessedDeployment deployment) {
    String path = api.repository(deployment.repoName()) + "/commits?sha=" + deployment.sha();
    List<ObjectNode> commits = new ArrayList<>();
    try {
      Iterator<JsonNode> log = api.list(path).iterator();
      boolean isOldEnough = false;
      while (!isOldEnough && commits.size() < Limits.MAX_COMMITS && log.hasNext()) {
        JsonNode commit = log.next();
        commits.add(
            CommitCache.toPayload(commit).put("committed_at", commit.at(COMMITTED_AT).asText("")));
        isOldEnough = isBefore(commit, COMMITTED_AT, deployment.since().minus(MARGIN));
      }
    } catch (ApiException e) {
      if (!CommitCache.isGone(e)) {
        throw e;
      }
    }
    return commits;
  }

  private void send(GuessedDeployment deployment, List<ObjectNode> commits) {
    CommitCache.truncateMessages(commits);
    // The repository's name is omitted, because the event would otherwise overwrite what newer
    // webhooks say about the repository.
    String payload =
        object("repository", object("id", deployment.repoId()), "commits", commits).toString();
    gateway.accept(
        OutgoingDelivery.imported(
            GitHubProvider.NAME,
            org,
            GitHubCommitParents.EVENT_TYPE,
            deployment.eventId(payload),
            payload));
    keysInFlight.add(deployment.key());
  }
}
