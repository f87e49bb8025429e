package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Size;
import dev.hookline.contract.ContentHash;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.RecordLimit;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.authenticate.Authenticator;
import dev.hookline.gateway.authenticate.OrganisationRegistry;
import dev.hookline.gateway.claim.ClaimKey;
import dev.hookline.gateway.claim.ClaimOutcome;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.IdempotencyStore;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.claim.RedisIdempotencyStore;
import dev.hookline.gateway.http.WebhookHandler.PendingResponse;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.MonthLimit;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.respond.WebhookResponse;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.provider.Delivery;
import dev.hookline.provider.HubSignature;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import dev.hookline.standalone.servers.LoopbackPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests the claim and the response for each publish outcome, including those that Kafka rarely
 * gives.
 */
class WebhookHandlerTest {

  private static final PublishOutcome CONFIRMED = new PublishOutcome.Confirmed(0, 1);
  private static final byte[] BODY = "{}".getBytes(UTF_8);
  private static final EventIdentity IDENTITY = new EventIdentity("acme", "github", "guid");
  private static final ClaimKey KEY = new ClaimKey("topic", IDENTITY);
  private static final Duration LONG = Duration.ofMinutes(3);

  private final IdempotencyStore store =
      new InMemoryIdempotencyStore(Clock.systemUTC(), new ClaimTtls(LONG, LONG));
  private final ManualPublisher publisher = new ManualPublisher();
  private final InFlightLimiter.Permit permit =
      new InFlightLimiter(1, 1_000).tryEnter().orElseThrow();
  private Duration now = Duration.ZERO;
  private final GatewayMetrics metrics = new GatewayMetrics(() -> now.toNanos());
  private final WebhookHandler handler = handler(store, Optional.of("topic"));

  private WebhookHandler handler(IdempotencyStore claimStore, Optional<String> topicId) {
    Map<String, List<WebhookSecret>> secrets =
        Map.of(
            "github", WebhookSecret.listOf(Configs.SECRET),
            "api", WebhookSecret.listOf(Configs.NEXT_SECRET));
    Map<String, OrganisationConfig> organisations =
        Map.of("acme", new OrganisationConfig(secrets, Optional.empty()));
    return new WebhookHandler(
        new Authenticator(new OrganisationRegistry(organisations, new GatewayMetrics())),
        new RecordLimit(Size.parse("1MiB")),
        new ClaimService(claimStore, () -> topicId),
        publisher,
        metrics,
        new MonthLimit(System::nanoTime));
  }

  /** Publishes nothing. The test completes each outcome by hand. */
  private static final class ManualPublisher implements EventPublisher {
    private final List<CompletableFuture<PublishOutcome>> outcomes = new ArrayList<>();
    private boolean confirmsAtOnce;

    @Override
    public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
      CompletableFuture<PublishOutcome> outcome = new CompletableFuture<>();
      outcomes.add(outcome);
      if (confirmsAtOnce) {
        outcome.complete(CONFIRMED);
      }
      return outcome;
    }

    @Override
    public void close(Duration timeout) {
      // nothing is open
    }
  }

  private static Delivery delivery(byte[] body, String contentType) {
    Map<String, String> headers =
        Map.of(
            "x-github-event",
            "push",
            "x-github-delivery",
            IDENTITY.eventId(),
            "content-type",
            contentType,
            "x-hub-signature-256",
            HubSignature.sign(body, Configs.SECRET));
    return new Delivery(
        "acme",
        "github",
        name -> Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT))),
        body,
        Instant.EPOCH);
  }

  private PendingResponse handle(Duration deadline) {
    return handler.handle(delivery(BODY, "application/json"), permit, Deadline.in(deadline));
  }

  private static WebhookResponse response(PendingResponse pending) {
    return pending.response().orTimeout(LONG.toSeconds(), TimeUnit.SECONDS).join();
  }

  @Test
  void respondsAndCompletesTheClaimOnlyAfterKafkaHasConfirmed() {
    PendingResponse pending = handle(LONG);
    assertThat(pending.response()).isNotDone();
    assertThat(store.claim(KEY).join()).isInstanceOf(ClaimOutcome.InFlight.class);
    publisher.outcomes.get(0).complete(CONFIRMED);
    assertThat(response(pending).status()).isEqualTo(202);
    assertThat(pending.bodyReleased()).isCompleted();
    assertThat(store.claim(KEY).join())
        .isEqualTo(new ClaimOutcome.AlreadyPublished(ContentHash.of(BODY)));
  }

  @Test
  void aFailedOrUnknownOutcomeReleasesTheClaimAndReturns503() {
    for (PublishOutcome outcome :
        List.of(new PublishOutcome.Failed("no"), new PublishOutcome.Unknown("timeout"))) {
      publisher.outcomes.clear();
      PendingResponse pending = handle(LONG);
      publisher.outcomes.get(0).complete(outcome);
      WebhookResponse response = response(pending);
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.retryAfter()).isPresent();
      assertThat(response.fields().path("identity").asText()).isEqualTo(IDENTITY.toString());
    }
    assertThat(store.claim(KEY).join()).isInstanceOf(ClaimOutcome.Acquired.class);
  }

  @Test
  void lasting503sAreReportedWithThePublishersError() {
    for (int i = 0; i < 2; i++) {
      now = now.plusSeconds(40);
      PendingResponse pending = handle(LONG);
      publisher.outcomes.get(i).complete(new PublishOutcome.Unknown("broker 2"));
      assertThat(response(pending).status()).isEqualTo(503);
    }
    assertThat(metrics.describeFaults().at("/failing/cause").asText()).isEqualTo("broker 2");
  }

  @Test
  void aTimeoutReturns503AndALateConfirmationStillCompletesTheClaim() {
    PendingResponse pending = handle(Duration.ofMillis(50));
    assertThat(response(pending).status()).isEqualTo(503);
    assertThat(pending.bodyReleased()).as("the publisher still has it").isNotDone();
    publisher.outcomes.get(0).complete(CONFIRMED);
    await("the body to be released").atMost(LONG).until(() -> pending.bodyReleased().isDone());
    assertThat(store.claim(KEY).join()).isInstanceOf(ClaimOutcome.AlreadyPublished.class);
  }

  @Test
  void aFrozenRedisNeitherDelaysTheResponseBeyondTheDeadlineNorCauses503() throws IOException {
    publisher.confirmsAtOnce = true;
    int port = LoopbackPort.free();
    URI url = URI.create("redis://127.0.0.1:" + port);
    var settings = new GatewayConfig.Redis(url, LONG, Optional.empty(), Optional.empty());
    try (IdempotencyStore redis = new RedisIdempotencyStore(settings, "", ClaimTtls.DEFAULT, 10);
        ServerSocket frozen = new ServerSocket()) {
      frozen.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
      PendingResponse pending =
          handler(redis, Optional.of("topic"))
              .handle(
                  delivery(BODY, "application/json"), permit, Deadline.in(Duration.ofMillis(200)));

      assertThat(pending.response().thenApply(WebhookResponse::status))
          .succeedsWithin(Duration.ofMinutes(1))
          .isEqualTo(202);
    }
  }

  @Test
  void publishesAgainAfterACrashBetweenClaimAndSend() {
    store.claim(KEY).join(); // by a gateway that then crashed
    PendingResponse pending = handle(LONG);
    publisher.outcomes.get(0).complete(CONFIRMED);
    assertThat(response(pending).status()).isEqualTo(202);
    assertThat(store.claim(KEY).join()).isInstanceOf(ClaimOutcome.AlreadyPublished.class);
  }

  @Test
  void aFailedAttemptDoesNotUndoAConcurrentConfirmation() {
    PendingResponse first = handle(LONG);
    PendingResponse second = handle(LONG);
    publisher.outcomes.get(1).complete(CONFIRMED);
    publisher.outcomes.get(0).complete(new PublishOutcome.Failed("no"));
    assertThat(response(first).status()).isEqualTo(503);
    assertThat(response(second).status()).isEqualTo(202);
    assertThat(store.claim(KEY).join()).isInstanceOf(ClaimOutcome.AlreadyPublished.class);
  }

  @Test
  void publishesTheSameIdentityAgainIfTheBodyDiffers() {
    handle(LONG);
    publisher.outcomes.get(0).complete(CONFIRMED);
    PendingResponse form =
        handler.handle(
            delivery("payload=%7B%7D".getBytes(UTF_8), "application/x-www-form-urlencoded"),
            permit,
            Deadline.in(LONG));
    publisher.outcomes.get(1).complete(CONFIRMED);
    assertThat(response(form).status()).isEqualTo(202);
  }

  @Test
  void withoutTheTopicsIdThereIsNoClaimAndTheEventIsPublished() {
    PendingResponse pending =
        handler(store, Optional.empty())
            .handle(delivery(BODY, "application/json"), permit, Deadline.in(LONG));
    publisher.outcomes.get(0).complete(CONFIRMED);
    assertThat(response(pending).status()).isEqualTo(202);
    assertThat(store.claim(KEY).join()).isInstanceOf(ClaimOutcome.Acquired.class);
  }

  @Test
  void returns503IfDecodingAFormExceedsTheMemoryLimit() {
    byte[] form = ("payload=%7B%7D" + "+".repeat(600)).getBytes(UTF_8);
    PendingResponse pending =
        handler.handle(
            delivery(form, "application/x-www-form-urlencoded"), permit, Deadline.in(LONG));
    assertThat(response(pending).status()).isEqualTo(503);
  }

  @Test
  void aRecordAboveKafkasLimitGets413AndIsNeitherClaimedNorPublished() {
    publisher.confirmsAtOnce = true;
    byte[] body = ("{}" + " ".repeat(1_048_500)).getBytes(UTF_8);
    WebhookResponse response =
        response(handler.handle(delivery(body, "application/json"), permit, Deadline.in(LONG)));
    assertThat(response.status()).isEqualTo(413);
    assertThat(response.fields().path("detail").asText())
        .contains("1048502 bytes", "1MiB", "kafka.maxRecordSize");
    assertThat(publisher.outcomes).isEmpty();
    assertThat(store.claim(KEY).join()).isInstanceOf(ClaimOutcome.Acquired.class);
  }

  @Test
  void aReportOfTheFutureIsRetriedWhileKafkaRefusesTheGatewaysClock() {
    Map<String, String> headers =
        Map.of("content-type", "application/json", "authorization", "Bearer next-secret");
    Delivery report =
        new Delivery(
            "acme",
            "api",
            name -> Optional.ofNullable(headers.get(name.toLowerCase(Locale.ROOT))),
            "{\"id\": \"1\", \"service\": \"shop\", \"opened_at\": \"1970-01-03T00:00:00Z\"}"
                .getBytes(UTF_8),
            Instant.EPOCH,
            "incident");
    WebhookResponse invalid = response(handler.handle(report, permit, Deadline.in(LONG)));
    assertThat(invalid.status()).isEqualTo(400);
    assertThat(invalid.fields().path("detail").asText()).contains("opened_at");

    metrics.registerClockError(() -> Optional.of("the timestamp is out of range"));

    assertThat(response(handler.handle(report, permit, Deadline.in(LONG))).status()).isEqualTo(503);
  }
}
