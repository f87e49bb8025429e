package dev.hookline.gateway.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.Gateway;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.http.GatewayServer;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.testing.Admin;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.gateway.testing.EventsTopic;
import dev.hookline.gateway.testing.ProviderClient;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class OutboxFallbackPublisherIT {
  @RegisterExtension
  static final ServersExtension STACK =
      ServersExtension.with(ServerType.KAFKA, ServerType.POSTGRES);

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final OutboxConfig outbox = OutboxConfig.at(STACK.postgres().endpoint());
  private Admin admin;

  /** A paused broker is the hard case: nothing fails, and nothing is confirmed. */
  @Test
  void eitherStoreIsEnoughForA202() throws Exception {
    EventsTopic topic = new EventsTopic(STACK.kafka().bootstrapServers()).create();
    try (Gateway gateway = start(STACK.kafka().bootstrapServers(), Duration.ofSeconds(20))) {
      ProviderClient sender = new ProviderClient(gateway.port());
      awaitReachable("outbox", 1);
      awaitReachable("kafka", 1);
      STACK.kafka().pause();
      try {
        assertThat(stored(accepted(sender, "{\"n\":1}")))
            .as("before the gateway has noticed")
            .containsExactly(7);
        awaitReachable("kafka", 0);
        assertThat(admin.isReady()).isTrue();
        try (OutboxDatabase database = new OutboxDatabase(outbox)) {
          database.ping();
          accepted(sender, "{}");
          database.query(
              "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = user AND pid <> pg_backend_pid()",
              row -> true);
          assertThat(stored(accepted(sender, "{}"))).as("after a broken connection").hasSize(1);
        }
        String largest = "{}" + " ".repeat(Topics.MAX_BODY_BYTES - 2);
        assertThat(stored(accepted(sender, largest))).containsExactly(Topics.MAX_BODY_BYTES);
      } finally {
        STACK.kafka().resume();
      }
      STACK.postgres().kill();
      try {
        awaitReachable("outbox", 0);
        awaitReachable("kafka", 1);
        assertThat(topic.records(accepted(sender, "{}"))).hasSize(1);
      } finally {
        STACK.postgres().restart();
      }
      awaitReachable("outbox", 1);
    }
  }

  /** The monitor has not noticed yet that Kafka is silent. */
  @Test
  void theLargestBatchWaitsForKafkaOnlyOnce() throws Exception {
    AtomicInteger sentToKafka = new AtomicInteger();
    EventPublisher silentKafka =
        new EventPublisher() {
          @Override
          public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
            sentToKafka.incrementAndGet();
            return new CompletableFuture<>();
          }

          @Override
          public void close(Duration timeout) {
            // nothing is open
          }
        };
    OutboxPublisher postgres = new OutboxPublisher(outbox, Clock.systemUTC());
    EventPublisher publisher = new OutboxFallbackPublisher(silentKafka, () -> false, postgres);
    Clock clock = Clock.systemUTC();
    ClaimService claims =
        new ClaimService(new InMemoryIdempotencyStore(clock, ClaimTtls.DEFAULT), Optional::empty);
    GatewayConfig config = Configs.withRequestTimeout(Configs.inMemory("none:9092"), "19s");
    try (GatewayServer server =
        new GatewayServer(config, claims, publisher, clock, new GatewayMetrics())) {
      Map<String, ?> organisation = Map.of("secrets", Map.of("custom-backend", List.of("t")));
      server
          .organisations()
          .replace(Map.of("acme", Settings.of(OrganisationConfig.class, organisation)));
      await().atMost(TIMEOUT).until(postgres::isReachable);
      String body =
          IntStream.range(0, 10_000).mapToObj(id -> "{\"id\":" + id + "}").toList().toString();
      URI url =
          URI.create(
              "http://127.0.0.1:" + server.start() + "/webhooks/custom-backend/acme?token=t");
      HttpRequest request = HttpRequest.newBuilder(url).POST(BodyPublishers.ofString(body)).build();
      HttpClient http = HttpClient.newHttpClient();

      await()
          .atMost(TIMEOUT)
          .until(() -> http.send(request, BodyHandlers.discarding()).statusCode() == 200);

      assertThat(sentToKafka).hasValueLessThan(10_000);
      assertThat(stored("acme:custom-backend:9999")).hasSize(1);
    } finally {
      publisher.close(Duration.ZERO);
    }
  }

  @Test
  void anInsertThatIsNotCommittedIsA503() throws Exception {
    try (Gateway gateway = start("127.0.0.1:1", Duration.ofSeconds(4));
        OutboxDatabase database = new OutboxDatabase(outbox)) {
      awaitReachable("outbox", 1);
      database.update("ALTER TABLE outbox ADD CHECK (text <> 'refused')");
      assertThat(new ProviderClient(gateway.port()).github("refused", "{}").send().status())
          .isEqualTo(503);
    }
  }

  /** Each record is a few milliseconds old, so a limit of 0 acts like a broker's wrong clock. */
  @Test
  void aBrokerThatRefusesTimestampsIsNamedAndTheOutboxKeepsTheEvents() {
    String limit = "message.timestamp.before.max.ms";
    EventsTopic topic = new EventsTopic(STACK.kafka().bootstrapServers()).create();
    topic.set(limit, 0);
    try (Gateway gateway = start(STACK.kafka().bootstrapServers(), Duration.ofSeconds(20))) {
      ProviderClient sender = new ProviderClient(gateway.port());
      awaitReachable("outbox", 1);

      await("the broker's error")
          .atMost(TIMEOUT)
          .untilAsserted(
              () -> {
                assertThat(stored(accepted(sender, "{}"))).hasSize(1);
                assertThat(admin.get("/settings").body())
                    .containsPattern("\"clock_error\":\"partition \\d on broker \\d+ at ");
              });
      assertThat(admin.get("/livez").headers().firstValue("Date")).isPresent();
    } finally {
      topic.set(limit, Long.MAX_VALUE);
    }
  }

  @Test
  void aGatewayWhoseClockIsWrongCannotUseTheOutbox() {
    Clock behind = Clock.offset(Clock.systemUTC(), Duration.ofDays(-2));
    try (Gateway gateway = start("127.0.0.1:1", Duration.ofSeconds(8), behind)) {
      ProviderClient.Response response =
          new ProviderClient(gateway.port()).github("push", "{}").send();

      assertThat(response.status()).isEqualTo(503);
      assertThat(stored(response.identity())).isEmpty();
    }
  }

  private Gateway start(String kafka, Duration deadline) {
    return start(kafka, deadline, Clock.systemUTC());
  }

  private Gateway start(String kafka, Duration deadline, Clock clock) {
    GatewayConfig defaults = Configs.inMemory(kafka);
    GatewayConfig config =
        new GatewayConfig(
            defaults.listen(),
            defaults.admin(),
            defaults.allowedHosts(),
            defaults.demo(),
            GatewayConfig.Durability.KAFKA_OR_OUTBOX,
            outbox,
            defaults.kafka(),
            defaults.redis(),
            new GatewayConfig.Limits(defaults.limits().maxInFlightBytes(), 10, deadline),
            defaults.organisations());
    Gateway gateway = Gateway.start(() -> config, clock);
    admin = new Admin(gateway.adminPort());
    return gateway;
  }

  private void awaitReachable(String store, int value) {
    await(store + " reachable = " + value)
        .atMost(TIMEOUT)
        .until(() -> admin.metric("hookline_gateway_reachable", store) == value);
  }

  private static String accepted(ProviderClient sender, String body) {
    ProviderClient.Response response = sender.github("push", body).send();
    assertThat(response.status()).as(response.detail()).isEqualTo(202);
    return response.identity();
  }

  private List<Integer> stored(String identity) {
    try (OutboxDatabase database = new OutboxDatabase(outbox)) {
      return database.query(
          "SELECT length(body) FROM outbox WHERE subject = ?", row -> row.getInt(1), identity);
    }
  }
}
