package dev.hookline.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.gateway.Gateway;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.testing.Admin;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.EventsTopic;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.gateway.testing.ProviderClient.Response;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The responses to duplicates, and while Redis or Kafka is down. */
class DegradationIT {

  @RegisterExtension
  static final ServersExtension STACK = ServersExtension.with(ServerType.KAFKA, ServerType.REDIS);

  private static final String BODY = "{\"n\":1}";
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private EventsTopic topic;
  private Gateway gateway;
  private ProviderClient sender;
  private Admin admin;

  @BeforeEach
  void start() throws Exception {
    topic = new EventsTopic(STACK.kafka().bootstrapServers()).create();
    start(config());
  }

  private static GatewayConfig config() {
    return Configs.withRedis(STACK.kafka().bootstrapServers(), STACK.redis().url());
  }

  private void start(GatewayConfig config) throws Exception {
    gateway = Gateway.start(() -> config, Clock.systemUTC());
    sender = new ProviderClient(gateway.port());
    admin = new Admin(gateway.adminPort());
    awaitClaims(sender, admin);
  }

  /** Waits for claims to work. Until it has found its topic and Redis, a gateway makes none. */
  private static void awaitClaims(ProviderClient sender, Admin admin) {
    await("the gateway to be ready").atMost(TIMEOUT).until(admin::isReady);
    await("the first claim to be acquired")
        .atMost(TIMEOUT)
        .until(
            () -> {
              sender.github("push", BODY).send();
              return claims(admin, "acquired") > 0;
            });
  }

  @AfterEach
  void stop() {
    if (gateway != null) {
      gateway.close();
    }
  }

  private double claims(String outcome) {
    return claims(admin, outcome);
  }

  private static double claims(Admin admin, String outcome) {
    return admin.metric("hookline_gateway_claims_total", "outcome=\"" + outcome + "\"");
  }

  @Test
  void aRepeatedDeliveryIsADuplicateAlsoForAnotherGateway() throws Exception {
    ProviderClient.Request request = sender.github("push", BODY);
    assertThat(request.send().status()).isEqualTo(202);
    assertThat(request.send().status()).isEqualTo(200);
    GatewayConfig otherConfig = config();
    try (Gateway other = Gateway.start(() -> otherConfig, Clock.systemUTC())) {
      ProviderClient toOther = new ProviderClient(other.port());
      awaitClaims(toOther, new Admin(other.adminPort()));
      Response response =
          toOther
              .github("push", BODY)
              .header("X-GitHub-Delivery", request.get("X-GitHub-Delivery"))
              .send();
      assertThat(response.status()).isEqualTo(200);
      assertThat(topic.records(response.identity())).hasSize(1);
    }
  }

  @Test
  void concurrentDuplicatesAllGet2xxAndAtLeastOneIsStored() {
    ProviderClient.Request request = sender.github("push", BODY);
    List<CompletableFuture<Response>> duplicates =
        IntStream.range(0, 8).mapToObj(i -> request.sendAsync()).toList();
    List<Response> responses = duplicates.stream().map(CompletableFuture::join).toList();
    assertThat(responses).allSatisfy(a -> assertThat(a.status()).isIn(200, 202));
    assertThat(responses).anySatisfy(a -> assertThat(a.status()).isEqualTo(202));
    assertThat(topic.records(responses.get(0).identity())).isNotEmpty();
  }

  @Test
  void withoutRedisDeliveriesAreAcceptedAndCounted() {
    STACK.redis().kill();
    try {
      double before = claims("unavailable");
      List<Response> responses =
          Stream.generate(() -> sender.github("push", BODY).send()).limit(20).toList();
      assertThat(responses).allSatisfy(a -> assertThat(a.status()).isEqualTo(202));
      assertThat(claims("unavailable") - before).isEqualTo(20);
      assertThat(admin.isReady()).as("readiness does not depend on Redis").isTrue();
      assertThat(admin.metric("hookline_gateway_last_claim_succeeded", "")).isZero();
    } finally {
      STACK.redis().restart();
    }
    await("the gauge to recover without a delivery")
        .atMost(TIMEOUT)
        .until(() -> admin.metric("hookline_gateway_last_claim_succeeded", "") == 1);
    double acquired = claims("acquired");
    await("claims to be acquired again")
        .atMost(TIMEOUT)
        .until(
            () -> {
              sender.github("push", BODY).send();
              return claims("acquired") > acquired;
            });
  }

  /**
   * Uses the default request timeout of 8 s. With its own default, the producer would wait two
   * minutes. The limit of one minute tells the two apart, also if a busy machine stalls for 30 s.
   */
  @Test
  void withoutTheBrokerReturns503AndReleasesTheClaimSoARedeliveryIsAccepted() throws Exception {
    gateway.close();
    start(Configs.withRequestTimeout(config(), "8s"));
    ProviderClient.Request request = sender.github("push", BODY);
    STACK.kafka().kill();
    try {
      long startNanos = System.nanoTime();
      Response rejected = request.send();
      assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
          .as("the time until the 503")
          .isLessThan(Duration.ofMinutes(1));
      assertThat(rejected.status()).isEqualTo(503);
      assertThat(rejected.retryAfter()).isNotEmpty();
      assertThat(rejected.contentType()).isEqualTo("application/problem+json");
      assertThat(rejected.identity()).isEqualTo("acme:github:" + request.get("X-GitHub-Delivery"));
      await("the gateway to be unready").atMost(TIMEOUT).until(() -> !admin.isReady());
      assertThat(admin.get("/livez").statusCode()).isEqualTo(200);
    } finally {
      STACK.kafka().restart();
    }
    await("the gateway to be ready again").atMost(TIMEOUT).until(admin::isReady);
    Response accepted =
        await("the redelivery to be accepted")
            .atMost(TIMEOUT)
            .until(request::send, a -> a.status() == 202);
    assertThat(topic.records(accepted.identity())).isNotEmpty();
  }

  @Test
  void aRecreatedTopicIgnoresTheClaimsOfTheOldOne() {
    ProviderClient.Request request = sender.github("push", BODY);
    assertThat(request.send().status()).isEqualTo(202);
    topic.delete();
    await("the loss of the topic to be seen").atMost(TIMEOUT).until(() -> !admin.isReady());
    topic.create();
    await("the new topic to be seen").atMost(TIMEOUT).until(admin::isReady);
    Response again =
        await("the delivery to be accepted for the new topic")
            .atMost(TIMEOUT)
            .until(request::send, a -> a.status() == 202);
    assertThat(topic.records(again.identity())).isNotEmpty();
  }
}
