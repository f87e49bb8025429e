package dev.hookline.reconciler.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A client of GitHub's REST and GraphQL APIs for one organisation. Requests are retried, and fail,
 * as described in {@link ApiClient}.
 */
public final class GitHubApi {
  /**
   * The REST API version to request. Later ones lack {@code merge_commit_sha} and {@code assignee}.
   */
  private static final String VERSION = "2022-11-28";

  /**
   * After this many failed attempts, a GraphQL response is accepted even if some fields have
   * errors.
   */
  private static final int MAX_FIELD_FAILURES = 5;

  private final String owner;
  private final boolean enterpriseServer;
  private final ApiClient client;
  private final Optional<ApiClient> app;
  private Predicate<JsonNode> isListed = any -> true;
  private long installation;
  private @Nullable JsonNode installationToken;

  /**
   * Creates a client that authenticates with the configured token or App.
   *
   * @param org the Hookline organisation, whose name is used as the GitHub owner if none is
   *     configured
   * @param log receives a line for each retry or rate limit
   */
  public GitHubApi(ApiConfig.GitHub config, String org, Sleeper sleeper, Consumer<String> log) {
    if (config.token().isPresent() == config.appKey().isPresent()) {
      throw HooklineException.error(
          "GitHub needs either a token or an App: set HOOKLINE_GITHUB_TOKEN, or"
              + " HOOKLINE_GITHUB_APP_ID and HOOKLINE_GITHUB_APP_KEY_FILE (docs/reference/configuration.md#senders-apis)");
    }
    owner = config.owner().orElse(org);
    enterpriseServer = config.url().getPath().contains("/api/v3");
    app =
        config
            .appKey()
            .map(pem -> new AppKey(config.appId().orElseThrow(), pem))
            .map(key -> new ApiClient(config.url(), now -> headers(key.token(now)), sleeper, log));
    client =
        new ApiClient(
            config.url(),
            now -> headers(config.token().map(Secret::reveal).orElseGet(this::installationToken)),
            sleeper,
            log);
  }

  private static Map<String, String> headers(String token) {
    return Map.of("Authorization", "Bearer " + token, "X-GitHub-Api-Version", VERSION);
  }

  private String installationToken() {
    Instant soon = app.orElseThrow().now().plus(Duration.ofMinutes(5));
    if (installationToken == null
        || ApiFields.time(installationToken, "/expires_at").isBefore(soon)) {
      String path = "/app/installations/" + installation().orElseThrow() + "/access_tokens";
      installationToken =
          app.orElseThrow()
              .post(path, body -> body.hasNonNull("token") && body.hasNonNull("expires_at"))
              .body();
    }
    return ApiFields.text(installationToken, "/token");
  }

  /**
   * Returns the id of the App's installation in the organisation; empty if the client authenticates
   * with a personal access token.
   */
  public Optional<Long> installation() {
    if (app.isPresent() && installation == 0) {
      Function<String, Long> installationOf =
          account ->
              ApiFields.id(
                  app.get().get(account + "/installation", JsonNode::isObject).body(), "/id");
      installation =
          withUserFallback(
              () -> installationOf.apply(organisation()),
              () -> installationOf.apply("/users/" + owner));
    }
    return app.map(any -> installation);
  }

  /** Returns the organisation's path in the API, such as {@code /orgs/acme}. */
  public String organisation() {
    return "/orgs/" + owner;
  }

  /**
   * Returns a repository's path in the API. The name is {@code owner/repo} or just {@code repo}.
   */
  public String repository(String name) {
    return "/repos/" + (name.contains("/") ? name : owner + "/" + name);
  }

  /** Returns the full names of the repositories of the organisation or personal account. */
  public List<String> repositories() {
    return listRepositories().stream()
        .map(repository -> ApiFields.text(repository, "/full_name"))
        .toList();
  }

  /** Returns the repositories of the organisation or personal account. */
  public List<JsonNode> listRepositories() {
    return withUserFallback(
            () -> list(organisation() + "/repos?sort=created&direction=asc").toList(),
            this::repositoriesOfUser)
        .stream()
        .filter(isListed)
        .toList();
  }

  /** Limits the lists of repositories to those that meet a condition. */
  public void listOnly(Predicate<JsonNode> repositories) {
    isListed = repositories;
  }

  /**
   * Lists the repositories of a personal account. {@code /users/NAME/repos} has only the public
   * ones, so it adds the account's repositories that the token or App can access.
   */
  private List<JsonNode> repositoriesOfUser() {
    Map<String, JsonNode> byName = new LinkedHashMap<>();
    Stream.concat(
            list("/users/" + owner + "/repos"),
            app.isPresent()
                ? list("/installation/repositories", "/repositories")
                : list("/user/repos?affiliation=owner,collaborator"))
        .forEach(repository -> byName.put(ApiFields.text(repository, "/full_name"), repository));
    byName
        .keySet()
        .removeIf(name -> !name.regionMatches(true, 0, owner + "/", 0, owner.length() + 1));
    return List.copyOf(byName.values());
  }

  /**
   * Runs the request for an organisation, and on a 404 the request for a user, because the owner
   * may be a personal account.
   */
  private static <T> T withUserFallback(Supplier<T> ofOrganisation, Supplier<T> ofUser) {
    try {
      return ofOrganisation.get();
    } catch (ApiException organisationError) {
      if (organisationError.status() != 404) {
        throw organisationError;
      }
      try {
        return ofUser.get();
      } catch (ApiException userError) {
        throw userError.status() == 404 ? organisationError : userError;
      }
    }
  }

  /** Returns GitHub's time. It is the local time until the first response. */
  public Instant now() {
    return client.now();
  }

  /** Returns how long GitHub lists a delivery and can send it again. */
  public Duration deliveryRetention() {
    return Duration.ofDays(enterpriseServer ? 7 : 3);
  }

  /** Sends a GET, and returns the JSON object in the response. */
  public JsonNode get(String path) {
    return clientOf(path).get(path, JsonNode::isObject).body();
  }

  /** Sends a POST without a body. */
  public void post(String path) {
    clientOf(path).post(path, body -> true);
  }

  /** Streams the items of a paginated list. Each page is requested when the stream needs it. */
  public Stream<JsonNode> list(String path) {
    return list(path, "");
  }

  /** Like {@link #list(String)}, for pages that have their items at a JSON pointer. */
  public Stream<JsonNode> list(String path, String pointer) {
    String firstPage = path + (path.contains("?") ? "&" : "?") + "per_page=100";
    return clientOf(path).list(firstPage, pointer, ApiResponse::nextPage);
  }

  /**
   * Runs a GraphQL query, and retries it a few times if the response has errors that may be
   * transient.
   *
   * @param request builds the query, given the number of failed attempts. GitHub answers a slow
   *     query with 502, so a retry should ask for less data
   * @param pointer the JSON pointer at which the response must have an object or a list
   * @return the response, which may still contain {@code errors} for single fields; those fields
   *     are null
   */
  public JsonNode query(IntFunction<String> request, String pointer) {
    String path = enterpriseServer ? "/../graphql" : "/graphql";
    BiPredicate<JsonNode, Integer> isFinal =
        (body, failures) ->
            body.at(pointer).isContainerNode()
                && body.path("errors")
                    .valueStream()
                    .allMatch(error -> isAcceptable(error, failures));
    return client.send("POST", path, request, isFinal).body();
  }

  private static boolean isAcceptable(JsonNode error, int failures) {
    return !error.path("path").isEmpty()
        && (failures >= MAX_FIELD_FAILURES || isAboutFiles(error) || isPermanent(error));
  }

  /** Returns whether an error in a GraphQL response would occur again. */
  public static boolean isPermanent(JsonNode error) {
    return Set.of("FORBIDDEN", "NOT_FOUND").contains(error.path("type").asText());
  }

  /**
   * Returns whether an error concerns a pull request's list of files. Such an error is tolerated,
   * because GitHub may never list the files of a huge pull request, and the files only determine
   * which service the pull request belongs to.
   */
  private static boolean isAboutFiles(JsonNode error) {
    return error.path("path").valueStream().anyMatch(field -> field.asText().equals("files"));
  }

  private ApiClient clientOf(String path) {
    return path.startsWith("/app/") ? app.orElseThrow() : client;
  }
}
