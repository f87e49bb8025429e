package dev.hookline.provider;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.ContentType;
import dev.hookline.provider.Identification.Identified;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.provider.jira.JiraProvider;
import dev.hookline.provider.pagerduty.PagerDutyProvider;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IdentificationTest {

  private static final GitHubProvider GITHUB = new GitHubProvider();
  private static final JiraProvider JIRA = new JiraProvider();

  private static Identification identify(
      Provider provider, ContentType type, String body, Map<String, String> headers) {
    return provider.identify(
        new Delivery(
            "acme",
            provider.name(),
            name -> Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT))),
            body.getBytes(UTF_8),
            Instant.EPOCH),
        type);
  }

  private static String errorMessage(Identification identification) {
    return identification instanceof Identification.Unidentified other ? other.detail() : "none";
  }

  @Test
  void gitHubsGuidIsTheEventIdForEveryWebhook() {
    for (String hook : new String[] {"1", "2"}) {
      assertThat(
              identify(
                  GITHUB,
                  ContentType.JSON,
                  "{}",
                  Map.of(
                      "x-github-event",
                      "push",
                      "x-github-delivery",
                      "g",
                      "x-github-hook-id",
                      hook)))
          .isEqualTo(new Identified("g", hook, "g", "push"));
    }
  }

  @Test
  void gitHubNeedsNoHookId() {
    assertThat(
            identify(
                GITHUB,
                ContentType.JSON,
                "{}",
                Map.of("x-github-event", "push", "x-github-delivery", "g")))
        .isEqualTo(new Identified("g", "", "g", "push"));
  }

  @Test
  void reportsMissingOrInvalidGitHubHeaders() {
    assertThat(errorMessage(identify(GITHUB, ContentType.JSON, "{}", Map.of())))
        .contains("X-GitHub-Event is missing");
    assertThat(
            errorMessage(
                identify(
                    GITHUB,
                    ContentType.JSON,
                    "{}",
                    Map.of("x-github-event", "push", "x-github-delivery", "x".repeat(256)))))
        .contains("X-GitHub-Delivery must be 1 to 255");
  }

  @Test
  void readsJirasEventTypeFromTheTopLevelField() {
    String body =
        "{\"timestamp\":1,\"issue\":{\"webhookEvent\":\"inner\",\"a\":[{\"b\":{}}]},"
            + "\"webhookEvent\":\"jira:issue_updated\"}";
    Map<String, String> headers = Map.of("x-atlassian-webhook-identifier", "w-1");
    for (Identification identified :
        List.of(
            identify(JIRA, ContentType.JSON, body, headers),
            identify(
                JIRA, ContentType.FORM, "payload=" + URLEncoder.encode(body, UTF_8), headers))) {
      assertThat(((Identified) identified).eventType()).isEqualTo("jira:issue_updated");
    }
  }

  @Test
  void theFirstOfARepeatedTypeFieldCounts() {
    String body = "{\"webhookEvent\":\"a\",\"webhookEvent\":\"b\"}";

    assertThat(((Identified) identify(JIRA, ContentType.JSON, body, Map.of())).eventType())
        .isEqualTo("a");
  }

  @Test
  void twoJiraWebhooksShareTheHashOfTypeAndBody() {
    String body = "{\"webhookEvent\":\"a\"}";
    String hash = ContentHash.ofEvent("a", body.getBytes(UTF_8));
    for (String id : List.of("w-1", "w-2")) {
      assertThat(
              identify(JIRA, ContentType.JSON, body, Map.of("x-atlassian-webhook-identifier", id)))
          .isEqualTo(new Identified(hash, "", id, "a"));
    }
  }

  @Test
  void anImportedJiraEventKeepsItsIdWhateverItsBody() {
    String id = "import:1:comment_created::7";
    Map<String, String> headers = Map.of("x-atlassian-webhook-identifier", id);
    assertThat(identify(JIRA, ContentType.JSON, "{\"webhookEvent\":\"a\"}", headers))
        .isEqualTo(new Identified(id, "", id, "a"));
  }

  @Test
  void twoPagerDutySubscriptionsShareTheIdInTheBody() {
    String body = "{\"event\":{\"id\":\"01E\",\"event_type\":\"a\"}}";
    for (String hook : List.of("P1", "P2")) {
      Map<String, String> headers =
          Map.of("x-webhook-id", "d-" + hook, "x-webhook-subscription", hook);
      assertThat(identify(new PagerDutyProvider(), ContentType.JSON, body, headers))
          .isEqualTo(new Identified("01E", hook, "d-" + hook, "a"));
    }
  }

  @Test
  void pagerDutyWithoutAValidIdIsIdentifiedByTypeAndBody() {
    for (String id : List.of("null", "{}", "\"\"", "\"two words\"")) {
      String body = "{\"event\":{\"id\":" + id + ",\"event_type\":\"a\"}}";
      assertThat(identify(new PagerDutyProvider(), ContentType.JSON, body, Map.of()))
          .isEqualTo(new Identified(ContentHash.ofEvent("a", body.getBytes(UTF_8)), "", "", "a"));
    }
  }

  @Test
  void jiraWithoutAnIdentifierIsIdentifiedByTypeAndBody() {
    String body = "{\"webhookEvent\":\"comment_created\"}";
    assertThat(identify(JIRA, ContentType.JSON, body, Map.of()))
        .isEqualTo(
            new Identified(
                ContentHash.ofEvent("comment_created", body.getBytes(UTF_8)),
                "",
                "",
                "comment_created"));
  }

  @Test
  void reportsAMissingOrInvalidJiraEventType() {
    assertThat(errorMessage(identify(JIRA, ContentType.JSON, "{}", Map.of())))
        .contains("webhookEvent is missing");
    assertThat(errorMessage(identify(JIRA, ContentType.JSON, "{\"webhookEvent\":[1]}", Map.of())))
        .contains("webhookEvent is missing");
    assertThat(errorMessage(identify(JIRA, ContentType.JSON, "{\"webhookEvent\":\"\"}", Map.of())))
        .contains("webhookEvent must be 1 to 255");
  }
}
