package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.gateway.testing.ProviderClient.Response;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.standalone.servers.npm.NpmPackage;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Valid deliveries, including unusual ones, sent over HTTP into a real topic. */
class ValidDeliveryIT extends RunningGateway {

  @Test
  void acceptsASignedDeliveryAndPublishesItsBytes() {
    ProviderClient.Request request = sender.github("pull_request", BODY);
    Response response = request.send();
    assertThat(response.status()).isEqualTo(202);
    assertThat(response.outcome()).isEqualTo("accepted");
    assertThat(response.identity()).isEqualTo("acme:github:" + request.get("X-GitHub-Delivery"));
    assertThat(topic.records(response.identity()))
        .singleElement()
        .satisfies(
            record -> {
              assertThat(new String(record.body(), UTF_8)).isEqualTo(BODY);
              assertThat(record.eventType()).isEqualTo("pull_request");
              assertThat(record.hookId()).isEqualTo("4711");
              assertThat(record.deliveryId()).isEqualTo(request.get("X-GitHub-Delivery"));
              assertThat(record.contentType()).isEqualTo(ContentType.JSON);
              assertThat(record.receivedAt()).isEqualTo("2026-03-01T10:00:00.123Z");
            });
  }

  @Test
  void returns200ForADuplicateWithoutPublishingIt() {
    ProviderClient.Request request = sender.github("push", BODY);
    assertThat(request.send().status()).isEqualTo(202);
    Response second = request.send();
    assertThat(second.status()).isEqualTo(200);
    assertThat(second.outcome()).isEqualTo("duplicate");
    assertThat(topic.records(second.identity())).hasSize(1);
  }

  @Test
  void acceptsAFormAndKeepsItsRawBytes() {
    String form = "payload=" + URLEncoder.encode("{\"zen\":\"Größe 🎉\"}", UTF_8);
    Response response =
        sender
            .github("ping", form)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .send();
    assertThat(response.status()).isEqualTo(202);
    WebhookRecord record = topic.records(response.identity()).get(0);
    assertThat(record.contentType()).isEqualTo(ContentType.FORM);
    assertThat(new String(record.body(), UTF_8)).isEqualTo(form);
  }

  @Test
  void ignoresAMethodOverride() {
    for (String method : new String[] {"GET", "HEAD", "PUT"}) {
      Response response =
          sender.github("push", BODY).header("X-HTTP-Method-Override", method).send();
      assertThat(response.status()).as(method).isEqualTo(202);
      assertThat(topic.records(response.identity())).hasSize(1);
    }
  }

  @Test
  void acceptsEveryCurrentSecretAndUpperCaseHex() {
    assertThat(
            sender
                .github("push", BODY)
                .signed("X-Hub-Signature-256", Configs.NEXT_SECRET)
                .send()
                .status())
        .isEqualTo(202);
    ProviderClient.Request request = sender.github("push", BODY);
    String hex = request.get("X-Hub-Signature-256").substring("sha256=".length());
    assertThat(
            request
                .header("X-Hub-Signature-256", "sha256=" + hex.toUpperCase(Locale.ROOT))
                .send()
                .status())
        .isEqualTo(202);
  }

  @Test
  void acceptsNulAndLoneSurrogatesInStrings() {
    Response response = sender.github("push", "{\"a\":\"\\u0000 \\ud800\"}").send();
    assertThat(response.status()).isEqualTo(202);
    assertThat(topic.records(response.identity())).hasSize(1);
  }

  @Test
  void theSameJiraBodyFromASecondWebhookIsADuplicate() {
    String body = "{\"webhookEvent\":\"comment_created\",\"n\":1}";
    Response first = sender.jira(body).send();
    Response second = sender.jira(body).send();
    assertThat(first.status()).isEqualTo(202);
    assertThat(second.status()).isEqualTo(200);
    assertThat(second.identity()).isEqualTo(first.identity()).matches("acme:jira:[0-9a-f]{64}");
    assertThat(sender.jira(body.replace('1', '2')).send().status()).isEqualTo(202);
  }

  @Test
  void acceptsWhatStripesOwnLibrarySigns(@TempDir Path directory) throws IOException {
    NpmPackage library =
        new NpmPackage(
            "stripe",
            "23.4.0",
            "sha512-9TCSxe0M1pQheiq1CwF0at7AOLZn3FWQma5KOk3k239jNZRMbknTsMeNPQO2xCxXEzDAoYn9LNznScfroZq91A==");
    try (InputStream script = getClass().getResourceAsStream("stripe-sender.cjs")) {
      Files.copy(script, directory.resolve("sender.cjs"));
    }
    List<String> command =
        List.of(
            "node",
            "sender.cjs",
            library.fetch().toString(),
            "http://127.0.0.1:" + gateway.port() + "/webhooks/custom-stripe/shop",
            Configs.SECRET_OF_STRIPE.reveal(),
            Long.toString(NOW.getEpochSecond()));

    assertThat(CommandOutput.of(directory, Duration.ofMinutes(3), command).text().lines())
        .containsSubsequence("401 refused", "200 accepted", "200 duplicate");
    assertThat(topic.records("shop:custom-stripe:evt_live"))
        .extracting(
            WebhookRecord::eventType, WebhookRecord::eventTime, WebhookRecord::retriesDiffer)
        .containsExactly(
            tuple("invoice.paid", Optional.of(Instant.parse("2026-03-01T10:00:00Z")), true));
  }
}
