package dev.hookline.reconciler.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.Settings;
import dev.hookline.reconciler.fake.FakeApiServer;
import io.javalin.http.Context;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GitHubApiTest {
  private final Instant start = Instant.now().minusSeconds(420).truncatedTo(ChronoUnit.SECONDS);
  private final FakeApiServer server = new FakeApiServer(start);
  private final List<String> log = new ArrayList<>();
  private final GitHubApi api = server.client(log::add);

  @AfterEach
  void stop() {
    server.close();
  }

  private void respond(int times, Consumer<Context> response) {
    server.fault =
        request -> {
          boolean faulty = server.requests.get() <= times;
          if (faulty) {
            response.accept(request);
          }
          return faulty;
        };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      502 |    | <html>                                 | 3
      200 |    | <html>                                 | 3
      200 |    | {"an": "object"}                       | 3
      200 |    | [{"cut":                               | 3
      429 | 17 | {}                                     | 34
      503 | 17 | {}                                     | 34
      403 |    | {"message": "a secondary rate limit"}  | 180
      200 |    | {"errors": [{"type": "RATE_LIMITED"}]} | 180
      429 | 99999999 | {}                               | 7800
      """)
  void twoFailedResponsesAreRetriedWithBackoff(
      int status, String retryAfter, String body, int seconds) {
    respond(
        2,
        request -> request.status(status).result(body).res().setHeader("Retry-After", retryAfter));

    assertThat(api.repositories()).isEmpty();
    assertThat(server.now()).isEqualTo(start.plusSeconds(seconds));
    assertThat(log).hasSizeGreaterThanOrEqualTo(2);
  }

  @Test
  void aProviderThatNeverRespondsFailsAfterTheLastRetry() throws IOException {
    try (ServerSocket mute = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      URI url = URI.create("http://127.0.0.1:" + mute.getLocalPort());
      ApiClient client =
          new ApiClient(url, now -> Map.of(), server, log::add, Duration.ofMillis(20));

      assertThatThrownBy(() -> client.get("/orgs/acme", body -> true))
          .hasMessageContaining("/orgs/acme did not respond within");
    }
    assertThat(log).hasSize(7).last().asString().endsWith("next attempt in 64 s");
  }

  @ParameterizedTest
  @ValueSource(ints = {403, 404, 409, 410, 451})
  void aPermanentErrorIsNotRetried(int status) {
    respond(1, request -> request.status(status));

    assertThatThrownBy(api::repositories)
        .hasMessageEndingWith("/orgs/acme/repos returned " + status);
  }

  @Test
  void anExhaustedRateLimitIsAwaitedByGitHubsClock() {
    server.requestsPerHour = 2;

    IntStream.range(0, 5).forEach(i -> api.repositories());

    assertThat(server.requestsOverTheLimit).hasValue(0);
    assertThat(server.now()).isEqualTo(start.plusSeconds(7_202));
  }

  @Test
  void linksToAnotherServerAndLoopsAreRejected() {
    respond(
        9, request -> request.result("[]").header("Link", "<http://127.0.0.1:1/a>; rel=\"next\""));
    assertThatThrownBy(api::repositories).hasMessageContaining("another server");

    respond(
        9,
        request ->
            request.result("[]").header("Link", "<" + request.fullUrl() + ">; rel=\"next\""));
    assertThatThrownBy(api::repositories).hasMessageEndingWith("do not end");
  }

  @Test
  void aPartialGraphQlResponseIsRejected() {
    respond(
        99,
        request -> request.result("{\"data\": {}, \"errors\": [{\"message\": \"too large\"}]}"));

    assertThatThrownBy(() -> api.query(failures -> "", "/data")).hasMessageEndingWith("too large");
  }

  @Test
  void anAppAuthenticatesByGitHubsClockAndRenewsItsToken() throws Exception {
    GitHubApi app = server.app.client();

    assertThat(app.repositories()).isEmpty();
    server.sleep(Duration.ofHours(2));
    assertThat(app.repositories()).isEmpty();
  }

  @Test
  void anEnterpriseServerHasItsOwnPaths() {
    GitHubApi enterprise =
        new GitHubApi(
            Settings.of(
                ApiConfig.GitHub.class, Map.of("url", server.url() + "/api/v3/", "token", "t")),
            "acme",
            server,
            log::add);
    respond(2, request -> request.result("{\"path\": \"" + request.path() + "\"}"));

    assertThat(enterprise.get("/orgs/acme").get("path").asText()).isEqualTo("/api/v3/orgs/acme");
    assertThat(enterprise.query(failures -> "", "").get("path").asText()).isEqualTo("/api/graphql");
  }

  @Test
  void aResponseThatLacksOnlyFilesIsAccepted() {
    respond(
        1, request -> request.result("{\"data\": {}, \"errors\": [{\"path\": [3, \"files\"]}]}"));

    assertThat(api.query(failures -> "", "/data").get("data")).isEmpty();
  }
}
