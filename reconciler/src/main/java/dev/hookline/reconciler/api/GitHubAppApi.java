package dev.hookline.reconciler.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.JsonObjects;
import dev.hookline.clients.Sleeper;
import dev.hookline.config.Secret;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A client for setting up a GitHub App. It authenticates as the App itself, so it works before the
 * App is installed. Requests are retried, and fail, as described in {@link ApiClient}.
 */
public final class GitHubAppApi {
  private final ApiClient client;

  public GitHubAppApi(ApiConfig.GitHub config, Sleeper sleeper, Consumer<String> log) {
    AppKey key = new AppKey(config.appId().orElseThrow(), config.appKey().orElseThrow());
    client =
        new ApiClient(
            config.url(), now -> Map.of("Authorization", "Bearer " + key.token(now)), sleeper, log);
  }

  /**
   * Exchanges the temporary code of the App manifest flow for the new App's credentials. GitHub
   * accepts each code only once.
   *
   * @return the App, with {@code id}, {@code html_url}, {@code pem} and {@code webhook_secret}
   */
  public static JsonNode convert(URI api, String code, Sleeper sleeper, Consumer<String> log) {
    return new ApiClient(api, now -> Map.of(), sleeper, log)
        .post(
            "/app-manifests/" + code + "/conversions",
            body -> body.hasNonNull("id") && body.hasNonNull("pem"))
        .body();
  }

  /** Sets the URL and the secret of the App's webhook. */
  public void setWebhook(String url, Secret secret) {
    String body =
        JsonObjects.object("url", url, "content_type", "json", "secret", secret.reveal())
            .toString();
    client.send(
        "PATCH", "/app/hook/config", failures -> body, (config, failures) -> config.isObject());
  }

  /** Returns the logins of the accounts in which the App is installed and not suspended. */
  public List<String> installedIn() {
    return client
        .list("/app/installations?per_page=100", "", ApiResponse::nextPage)
        .filter(installation -> !installation.hasNonNull("suspended_at"))
        .map(installation -> installation.at("/account/login").asText())
        .toList();
  }

  /** Returns the last 100 delivery attempts of the App's webhook, newest first. */
  public List<JsonNode> deliveries() {
    return client
        .get("/app/hook/deliveries?per_page=100", JsonNode::isArray)
        .body()
        .valueStream()
        .toList();
  }

  /** Asks GitHub to redeliver an entry of {@link #deliveries}. */
  public void redeliver(JsonNode delivery) {
    String path = "/app/hook/deliveries/" + delivery.path("id").asLong() + "/attempts";
    client.post(path, body -> true);
  }

  /** Returns GitHub's time. It is the local time until the first response. */
  public Instant now() {
    return client.now();
  }
}
