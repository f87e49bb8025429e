package dev.hookline.reconciler.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Settings;
import dev.hookline.reconciler.fake.FakeApiServer;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class GitLabApiTest {
  @Test
  void pagesComeFromTheConfiguredServerWithinItsRateLimit() {
    Instant reset = Instant.parse("2026-03-02T10:00:00Z");
    try (FakeApiServer server = new FakeApiServer(reset.minusSeconds(40))) {
      server.fault =
          request -> {
            boolean first = request.queryParam("page") == null;
            request.header("X-Next-Page", first ? "2" : "").result(first ? "[1]" : "[2]");
            if (first) {
              request
                  .header("Link", "<https://external.example/?page=2>; rel=\"next\"")
                  .header("RateLimit-Remaining", "0")
                  .header("RateLimit-Reset", "" + reset.getEpochSecond());
            }
            return true;
          };
      Map<String, String> settings =
          Map.of("url", server.url().toString(), "group", "acme/web", "token", "a-token");
      GitLabApi api =
          new GitLabApi(Settings.of(ApiConfig.GitLab.class, settings), "acme", server, line -> {});

      assertThat(api.list("/../v3/orgs/acme/repos").toList()).hasToString("[1, 2]");
      assertThat(server.now()).isAfter(reset);
      assertThat(api.project("shop"))
          .isEqualTo(api.project("acme/web/shop"))
          .isEqualTo("/projects/acme%2Fweb%2Fshop");
    }
  }
}
