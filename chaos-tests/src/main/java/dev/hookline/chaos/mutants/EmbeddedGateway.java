package dev.hookline.chaos.mutants;

import dev.hookline.chaos.stack.Wait;
import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimKey;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.RedisIdempotencyStore;
import dev.hookline.gateway.http.GatewayServer;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.gateway.publish.TopicMonitor;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.secrets.OrganisationConfig;
import dev.hookline.secrets.WebhookSecret;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Runs the real gateway in this JVM, optionally with the broken publisher of a {@link Mutant}. */
final class EmbeddedGateway implements AutoCloseable {

  static final String SECRET = "mutants-secret";

  /** The Kafka timeouts, which are short so that even a brief fault exceeds them. */
  private static final PublishTimeouts TIMEOUTS =
      new PublishTimeouts(Duration.ofSeconds(1), Duration.ofMillis(1_500), Duration.ofSeconds(1));

  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
  private static final InetSocketAddress ANY_PORT =
      InetSocketAddress.createUnresolved("127.0.0.1", 0);

  private final KafkaEventPublisher kafka;
  private final RedisIdempotencyStore store;
  private final GatewayServer server;
  private final URI uri;
  private final Queue<CompletableFuture<PublishOutcome>> sends = new ConcurrentLinkedQueue<>();

  /** Starts a gateway for one organisation. Without a mutant it is the correct version. */
  EmbeddedGateway(Optional<Mutant> mutant, String org, String bootstrapServers, URI redis) {
    GatewayConfig config =
        new GatewayConfig(
            ANY_PORT,
            ANY_PORT,
            List.of(),
            false,
            GatewayConfig.Durability.KAFKA,
            OutboxConfig.NONE,
            Settings.of(GatewayConfig.Kafka.class, Map.of("bootstrapServers", bootstrapServers)),
            Optional.of(
                new GatewayConfig.Redis(
                    redis, Duration.ofSeconds(2), Optional.empty(), Optional.empty())),
            Settings.of(GatewayConfig.Limits.class, Map.of()),
            Map.of(
                org,
                new OrganisationConfig(
                    Map.of(GitHubProvider.NAME, WebhookSecret.listOf(new Secret(SECRET))),
                    Optional.empty())));
    String topicId = topicId(config.kafka());
    kafka = new KafkaEventPublisher(config.kafka(), TIMEOUTS);
    store =
        new RedisIdempotencyStore(
            config.redis().orElseThrow(),
            "",
            ClaimTtls.DEFAULT,
            config.limits().maxInFlightRequests());
    server =
        new GatewayServer(
            config,
            new ClaimService(store, () -> Optional.of(topicId)),
            new Publisher(mutant, topicId),
            Clock.systemUTC(),
            new GatewayMetrics());
    if (!kafka.warmUp(START_TIMEOUT) || !store.warmUp(START_TIMEOUT)) {
      throw new IllegalStateException("Kafka or Redis does not respond");
    }
    uri = URI.create("http://127.0.0.1:" + server.start());
  }

  private static String topicId(GatewayConfig.Kafka kafka) {
    try (TopicMonitor topic = new TopicMonitor(kafka)) {
      return new Wait("the topic's id", START_TIMEOUT)
          .until(topic::logId, Optional::isPresent)
          .orElseThrow();
    }
  }

  URI uri() {
    return uri;
  }

  /** Returns whether the Kafka producer has no pending sends. */
  boolean isProducerIdle() {
    return sends.stream().allMatch(CompletableFuture::isDone);
  }

  @Override
  public void close() {
    server.close();
    store.close();
    kafka.close(CLOSE_TIMEOUT);
  }

  /** Publishes to Kafka, with the mutant's bug if there is one. */
  private final class Publisher implements EventPublisher {
    private final Optional<Mutant> mutant;
    private final String topicId;

    private Publisher(Optional<Mutant> mutant, String topicId) {
      this.mutant = mutant;
      this.topicId = topicId;
    }

    @Override
    public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
      CompletableFuture<?> markedDone =
          mutant.equals(Optional.of(Mutant.DONE_BEFORE_THE_SEND))
              ? store.complete(new ClaimKey(topicId, record.identity()), record.contentHash())
              : CompletableFuture.completedFuture(null);
      CompletableFuture<PublishOutcome> outcome =
          markedDone.thenCompose(done -> kafka.publish(record, timeout));
      sends.add(outcome);
      return mutant.equals(Optional.of(Mutant.RESPOND_WITHOUT_KAFKA))
          ? CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 0))
          : outcome;
    }

    @Override
    public void close(Duration timeout) {
      kafka.close(timeout);
    }
  }
}
