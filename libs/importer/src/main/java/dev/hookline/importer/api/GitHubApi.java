package dev.hookline.importer.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Secret;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** GitHub's REST and GraphQL API for one organisation. Requests fail with {@link ApiException}. */
public final class GitHubApi {
  /** Later versions have no merge_commit_sha and no assignee. */
  private static final String VERSION = "2022-11-28";

  /** An error that may be transient is accepted in one field after this many attempts. */
  private static final int MAX_FIELD_FAILURES = 5;

  private final String owner;
  private final boolean enterpriseServer;
  private final ApiClient client;
  private final Optional<ApiClient> app;
  private long installation;
  private @Nullable JsonNode installationToken;

  /**
   * Creates a client without sending a request.
   *
   * @param org the organisation at GitHub, unless the settings name another one
   * @param log receives a line for each retry or rate limit
   */
  public GitHubApi(ApiConfig.GitHub config, String org, Sleeper sleeper, Consumer<String> log) {
    if (config.token().isPresent() == config.appKey().isPresent()) {
      throw HooklineException.error(
          "GitHub needs either a token or an App: set HOOKLINE_GITHUB_TOKEN, or"
              + " HOOKLINE_GITHUB_APP_ID and HOOKLINE_GITHUB_APP_KEY_FILE (docs/connect/import.md)");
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
      installationToken =
          app.orElseThrow()
              .send(
                  "POST",
                  "/app/installations/" + installation().orElseThrow() + "/access_tokens",
                  failures -> "",
                  body -> body.hasNonNull("token") && body.hasNonNull("expires_at"))
              .body();
    }
    return ApiFields.text(installationToken, "/token");
  }

  /** The id of the App's installation in the organisation; empty with a token. */
  public Optional<Long> installation() {
    if (app.isPresent() && installation == 0) {
      Function<String, Long> read =
          account ->
              ApiFields.id(
                  app.get().get(account + "/installation", JsonNode::isObject).body(), "/id");
      installation =
          orOfUser(() -> read.apply(organisation()), () -> read.apply("/users/" + owner));
    }
    return app.map(any -> installation);
  }

  /** The organisation's path. */
  public String organisation() {
    return "/orgs/" + owner;
  }

  /** A repository's path. The owner may be left out of the name. */
  public String repository(String name) {
    return "/repos/" + (name.contains("/") ? name : owner + "/" + name);
  }

  /** The full names of the repositories of the organisation or personal account. */
  public List<String> repositories() {
    return listRepositories().stream()
        .map(repository -> ApiFields.text(repository, "/full_name"))
        .toList();
  }

  /** The repositories of the organisation or personal account. */
  public List<JsonNode> listRepositories() {
    return orOfUser(
        () -> list(organisation() + "/repos?sort=created&direction=asc").toList(),
        this::repositoriesOfUser);
  }

  /** A user's own list has only the public repositories. */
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

  /** The paths of an organisation return 404 for a personal account. */
  private static <T> T orOfUser(Supplier<T> ofOrganisation, Supplier<T> ofUser) {
    try {
      return ofOrganisation.get();
    } catch (ApiException first) {
      if (first.status() != 404) {
        throw first;
      }
      try {
        return ofUser.get();
      } catch (ApiException second) {
        throw second.status() == 404 ? first : second;
      }
    }
  }

  /** GitHub's time. It is the local time until the first response. */
  public Instant now() {
    return client.now();
  }

  /** How long GitHub lists a delivery and can send it again. */
  public Duration deliveryRetention() {
    return Duration.ofDays(enterpriseServer ? 7 : 3);
  }

  /** Reads one object. */
  public JsonNode get(String path) {
    return clientOf(path).get(path, JsonNode::isObject).body();
  }

  /** Sends a POST without a body. */
  public void post(String path) {
    clientOf(path).send("POST", path, failures -> "", body -> true);
  }

  /** Reads a list. Each page is requested when the stream needs it. */
  public Stream<JsonNode> list(String path) {
    return list(path, "");
  }

  /** Reads a list that each page has at a JSON pointer. */
  public Stream<JsonNode> list(String path, String pointer) {
    Set<String> visited = new HashSet<>();
    Function<String, ApiResponse> read =
        page -> {
          if (!visited.add(page) || visited.size() > ApiClient.MAX_PAGES) {
            throw ApiException.retryable("the pages of " + path + " do not end");
          }
          return clientOf(path).get(page, body -> body.at(pointer).isArray());
        };
    return Stream.iterate(
            read.apply(path + (path.contains("?") ? "&" : "?") + "per_page=100"),
            Objects::nonNull,
            page -> page.nextPage().map(read).orElse(null))
        .flatMap(page -> page.body().at(pointer).valueStream());
  }

  /**
   * Runs a GraphQL query. A response is not used if an error may have cut its data short.
   *
   * @param request computes the query from the number of failed attempts, because a slow query gets
   *     a 502
   * @param pointer where the response must have an object or a list
   * @return the response; each of its {@code errors} has the path of a field that is null
   */
  public JsonNode query(IntFunction<String> request, String pointer) {
    AtomicInteger failed = new AtomicInteger();
    return client
        .send(
            "POST",
            enterpriseServer ? "/../graphql" : "/graphql",
            failures -> {
              failed.set(failures);
              return request.apply(failures);
            },
            body ->
                body.at(pointer).isContainerNode()
                    && body.path("errors")
                        .valueStream()
                        .allMatch(error -> isFinal(error, failed.get())))
        .body();
  }

  private static boolean isFinal(JsonNode error, int failures) {
    return !error.path("path").isEmpty()
        && (failures >= MAX_FIELD_FAILURES || isAboutFiles(error) || isPermanent(error));
  }

  /** Whether an error in a GraphQL response would occur again. */
  public static boolean isPermanent(JsonNode error) {
    return Set.of("FORBIDDEN", "NOT_FOUND").contains(error.path("type").asText());
  }

  /** The files of a huge pull request may never be listed. They only determine its service. */
  private static boolean isAboutFiles(JsonNode error) {
    return error.path("path").valueStream().anyMatch(field -> field.asText().equals("files"));
  }

  private ApiClient clientOf(String path) {
    return path.startsWith("/app/") ? app.orElseThrow() : client;
  }
}
