package dev.hookline.importer.gitea;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.Sleeper;
import dev.hookline.reconciler.api.ApiClient;
import dev.hookline.reconciler.api.ApiConfig;
import dev.hookline.reconciler.api.ApiException;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A client for the REST API of Gitea and Forgejo. Paths are relative to {@code /api/v1}. Requests
 * fail with {@link ApiException}.
 */
public final class GiteaApi {
  private static final String REST = "/api/v1";

  private final ApiClient client;

  /** Creates a client that passes a line to {@code log} for each retry. */
  public GiteaApi(ApiConfig.Gitea config, Sleeper sleeper, Consumer<String> log) {
    Map<String, String> headers = Map.of("Authorization", "Bearer " + config.token().reveal());
    client = new ApiClient(config.url(), now -> headers, sleeper, log);
  }

  /** Returns the current time on Gitea's clock, or on the local clock until the first response. */
  public Instant now() {
    return client.now();
  }

  public JsonNode get(String path) {
    return client.get(REST + path, JsonNode::isObject).body();
  }

  /**
   * Reads a commit and its ancestors with their files, newest first. Each page is requested when
   * the stream needs it.
   *
   * @param excluded a commit or branch whose history is left out; may be empty
   */
  public Stream<JsonNode> commits(String repoName, String sha, String excluded) {
    String firstPage =
        "%s/repos/%s/commits?sha=%s&not=%s&stat=false&verification=false&limit=50"
            .formatted(
                REST, repoName, URLEncoder.encode(sha, UTF_8), URLEncoder.encode(excluded, UTF_8));
    // The Link header has the server's public URL, which may differ from the configured URL.
    AtomicInteger number = new AtomicInteger(1);
    return client.list(
        firstPage,
        "",
        page -> page.nextPage().map(link -> firstPage + "&page=" + number.incrementAndGet()));
  }
}
