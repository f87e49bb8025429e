package dev.hookline.gateway.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.contract.RefusedDelivery;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.http.GatewayServer;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.gateway.testing.Admin;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.OutgoingWebhook;
import dev.hookline.provider.Provider;
import dev.hookline.provider.Providers;
import dev.hookline.provider.custom.SourceDescription;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** No request of these tests is accepted, so they need no Kafka. */
class RefusalCounterTest {
  private static final String NOW = "2026-03-01T10:00:00Z";
  private static final String ID = "X-GitHub-Delivery";
  private static final String SIGNATURE = "X-Hub-Signature-256";

  private final Clock clock = Clock.fixed(Instant.parse(NOW), ZoneOffset.UTC);
  private final GatewayConfig config = Configs.inMemory("127.0.0.1:1");
  private final KafkaEventPublisher publisher =
      new KafkaEventPublisher(config.kafka(), PublishTimeouts.within(Duration.ofMinutes(1)));
  private final GatewayMetrics metrics = new GatewayMetrics();
  private final GatewayServer server =
      new GatewayServer(
          config,
          new ClaimService(new InMemoryIdempotencyStore(clock, ClaimTtls.DEFAULT), Optional::empty),
          publisher,
          clock,
          metrics);
  private final int port = server.start();
  private final ProviderClient sender = new ProviderClient(port);

  @AfterEach
  void stop() {
    server.close();
    publisher.close(Duration.ZERO);
  }

  @Test
  void eachSourceAndReasonHasACountAndATime() {
    push().without(SIGNATURE).send();
    wronglySigned().send();
    wronglySigned().send();
    push().without("X-GitHub-Event").send();
    for (int i = 0; i < 3; i++) {
      sender.github("push", "no JSON").to("/webhooks/github/slow").send();
    }

    assertThat(entries())
        .containsExactly(
            "acme/github 401 signature-missing 1",
            "acme/github 401 signature-mismatch 2",
            "acme/github 400 unidentified 1",
            "slow/github 400 malformed-body 2",
            "slow/github 429 rate 1");
    assertThat(refusals().findValuesAsText("last")).containsOnly(NOW);
    String labels = "{org=\"acme\",reason=\"signature-mismatch\",source=\"github\"} ";
    assertThat(metrics.scrape())
        .contains("hookline_gateway_refusals_total" + labels + "2.0")
        .contains("hookline_gateway_last_refusal_timestamp_seconds" + labels + "1.7723592E9");
  }

  @Test
  void aMissingIdIsToldFromAnInvalidOneAndFromAWrongUrl() {
    push().without("X-GitHub-Delivery").send();
    push().header("X-GitHub-Delivery", "with space").send();
    push().header("X-GitHub-Event", "x".repeat(256)).send();
    push().header("X-Gitea-Event", "push").send();

    assertThat(entries())
        .containsExactly(
            "acme/github 400 unidentified 1",
            "acme/github 400 invalid-id 2",
            "acme/github 400 wrong-source 1");
  }

  @Test
  void aSecondGiteaServerIsRefusedWithTheWayOut() {
    configureOnly("acme", "gitea");
    publisher.close(Duration.ZERO); // so that no request waits for Kafka

    List<ProviderClient.Response> responses =
        Stream.of("git.example.com", "code.example.org", "git.example.com")
            .map("{\"repository\": {\"html_url\": \"https://%s/team/shop\"}}"::formatted)
            .map(
                body ->
                    sender
                        .github("push", body)
                        .to("/webhooks/gitea/acme")
                        .header("X-Gitea-Event", "push")
                        .send())
            .toList();

    assertThat(responses)
        .extracting(ProviderClient.Response::status)
        .as("the first server gets as far as Kafka, which this test lacks")
        .containsExactly(503, 400, 503);
    assertThat(responses.get(1).detail())
        .contains("git.example.com", "another organisation", "--moved");
    assertThat(entries()).contains("acme/gitea 400 other-server 1");
  }

  @Test
  void anOldTimestampIsToldFromAMissingSignature() {
    configureOnly("acme", "gitlab");

    push().to("/webhooks/gitlab/acme").send();
    push()
        .to("/webhooks/gitlab/acme")
        .header("webhook-id", "1")
        .header("webhook-timestamp", "1700000000")
        .header("webhook-signature", "v1," + "A".repeat(43) + "=")
        .send();

    assertThat(entries())
        .containsExactly(
            "acme/gitlab 401 signature-missing 1", "acme/gitlab 401 signature-timestamp 1");
  }

  @Test
  void allUnknownUrlsShareOneEntryAndAProbeIsNoRefusal() {
    List.of("/webhooks/github/other", "/webhooks/jira/hub-only", "/webhooks/x/acme", "/hook")
        .forEach(path -> push().to(path).send());
    push().to("/webhooks/github/other").header("X-Gitea-Event", "push").send();
    assertThat(new Admin(port).get("/").statusCode()).isEqualTo(404);

    assertThat(entries()).containsExactly("/ 404 not-found 5");
  }

  @Test
  void onlyAValidSignatureOfTheSameSourceEndsTheConsecutive401s() {
    wronglySigned().send();
    push().without(SIGNATURE).send();
    wronglySigned().header("X-Gitea-Event", "push").send();
    sender.jira("no JSON").send();
    assertThat(refusals().at("/0/consecutive_401s").asInt()).isEqualTo(2);

    sender.github("push", "no JSON").send();

    assertThat(refusals().findValuesAsText("consecutive_401s")).containsOnly("0");
  }

  @Test
  void aReloadRemovesOnlyTheEntriesOfRemovedSources() {
    wronglySigned().send();
    wronglySigned().to("/webhooks/github/hub-only").send();
    push().to("/hook").send();

    configureOnly("hub-only", "github");

    assertThat(entries())
        .containsExactly("hub-only/github 401 signature-mismatch 1", "/ 404 not-found 1");
    assertThat(metrics.scrape()).doesNotContain("acme");

    server.organisations().replace(config.organisations());
    wronglySigned().send();
    assertThat(entries()).contains("acme/github 401 signature-mismatch 1");
    assertThat(refusals().findValuesAsText("consecutive_401s")).containsExactly("1", "0", "1");
  }

  @Test
  void theWebPageAndTheDocsExplainEveryReason() throws IOException {
    Path root = Checkout.root();
    String page = Files.readString(root.resolve("console/src/main/resources/web/refusals.js"));
    String docs = Files.readString(root.resolve("docs/operate/troubleshooting.md"));

    // Another method than POST is no delivery.
    for (Problem problem : EnumSet.complementOf(EnumSet.of(Problem.METHOD_NOT_ALLOWED))) {
      assertThat(page).containsPattern("\n  \"?" + problem.label() + "\"?: \\[");
      assertThat(docs).contains("`" + problem.label() + "`");
    }
  }

  @Test
  void theLogHasEachRefusalOnceWithItsIdAndType() {
    push().header(ID, "a").without(SIGNATURE).send();
    wronglySigned().header(ID, "b").send();
    sender.github("issues", "no JSON").header(ID, "c").send();
    push().header(ID, "d").to("/webhooks/github/other").send();
    push().header(ID, "e").to("/hook").send();
    sender
        .jira("{\"webhookEvent\": \"jira:issue_created\"}")
        .header("X-Atlassian-Webhook-Identifier", "f")
        .signed("X-Hub-Signature", new Secret("another"))
        .send();
    publisher.close(Duration.ZERO);
    push().header(ID, "g").send();

    assertThat(logged())
        .containsExactly(
            "acme/github push a signature-missing false",
            "acme/github push b signature-mismatch false",
            "acme/github issues c malformed-body true",
            "/ push d not-found false",
            "/ push e not-found false",
            "acme/jira jira:issue_created f signature-mismatch false",
            "acme/github push g not-confirmed true");
    RefusedDelivery.Page all = metrics.refusalLog.read("");
    assertThat(metrics.refusalLog.read(all.run() + ":6").refusals()).hasSize(1);
    assertThat(metrics.refusalLog.read("earlier-run:6")).isEqualTo(all);
  }

  @Test
  void aFloodPushesNoSignedRefusalOutOfTheLog() {
    for (int i = 0; i < 3; i++) {
      sender.github("push", "no JSON").header(ID, "signed").to("/webhooks/github/slow").send();
    }
    for (int i = 0; i < 205; i++) {
      wronglySigned().send();
    }

    assertThat(logged()).hasSize(203).contains("slow/github push signed rate true");
  }

  @Test
  void theLogHasNoSecretNoLongTextAndOfABodyOnlyTheIdAndTheType() {
    SourceDescription shop =
        Settings.of(
            SourceDescription.class,
            Map.of(
                "signature",
                "header:" + SIGNATURE + " sha256=",
                "id",
                "id",
                "type",
                "kind",
                "redact",
                "email"));
    server
        .organisations()
        .replace(
            Map.of(
                "acme",
                new OrganisationConfig(
                    Map.of("custom-shop", WebhookSecret.listOf(Configs.TOKEN)),
                    Map.of("custom-shop", shop),
                    Optional.empty())));
    String secret = Configs.TOKEN.reveal();
    for (String id : List.of("evt_1", "x" + secret, "x".repeat(250) + secret)) {
      sender
          .github(
              "push",
              "{\"id\": \"%s\", \"kind\": \"paid\", \"email\": \"ann@example.com\"}".formatted(id))
          .to("/webhooks/custom-shop/acme")
          .send();
    }
    push().header(ID, secret).to("/webhooks/github/" + secret + "?token=" + secret).send();

    assertThat(metrics.refusalLog.read("").refusals())
        .extracting(one -> one.type() + " " + one.id())
        .containsExactly(
            "paid evt_1", "paid (has a secret)", "paid (too long)", "push (has a secret)");
    assertThat(metrics.refusalLog.read("").toString()).doesNotContain(secret, "ann@");
  }

  @Test
  void theLogKnowsTheIdThatEachProviderSends() {
    for (Provider provider : Providers.all().values()) {
      byte[] body = "{}".getBytes(UTF_8);
      Map<String, String> headers =
          provider.sign(
              new OutgoingWebhook("push", "id-1", "7", body, clock.instant()), Configs.TOKEN);
      metrics.refusalLog.configure((org, source) -> Optional.of(provider), text -> false);
      metrics.refusalLog.record(
          new Delivery(
              "acme",
              provider.name(),
              name -> Optional.ofNullable(headers.get(name)),
              body,
              clock.instant()),
          WebhookResponse.internalError(),
          /* isSigned= */ true);

      assertThat(metrics.refusalLog.read("").refusals().getLast().id())
          .as(provider.name())
          .isEqualTo(headers.containsValue("id-1") ? "id-1" : "");
    }
  }

  private List<String> logged() {
    return metrics.refusalLog.read("").refusals().stream()
        .map(
            one ->
                "%s/%s %s %s %s %s"
                    .formatted(
                        one.org(), one.source(), one.type(), one.id(), one.reason(), one.signed()))
        .toList();
  }

  private void configureOnly(String org, String source) {
    OrganisationConfig settings =
        new OrganisationConfig(
            Map.of(source, WebhookSecret.listOf(Configs.SECRET)), Optional.empty());
    server.organisations().replace(Map.of(org, settings));
  }

  private ProviderClient.Request push() {
    return sender.github("push", "{}");
  }

  private ProviderClient.Request wronglySigned() {
    return push().signed(SIGNATURE, new Secret("another-secret"));
  }

  private JsonNode refusals() {
    return metrics.refusals.describe();
  }

  private List<String> entries() {
    List<String> entries = new ArrayList<>();
    for (JsonNode entry : refusals()) {
      entries.add(
          "%s/%s %s %s %s"
              .formatted(
                  entry.get("org").asText(),
                  entry.get("source").asText(),
                  entry.get("status"),
                  entry.get("reason").asText(),
                  entry.get("count")));
    }
    return entries;
  }
}
