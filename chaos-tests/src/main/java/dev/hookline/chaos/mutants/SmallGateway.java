package dev.hookline.chaos.mutants;

import dev.hookline.config.Secret;
import dev.hookline.config.Settings;
import dev.hookline.contract.WebhookRecord;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.WebhookSecret;
import dev.hookline.gateway.http.GatewayMetrics;
import dev.hookline.gateway.http.GatewayServer;
import dev.hookline.gateway.idempotency.ClaimKey;
import dev.hookline.gateway.idempotency.ClaimTtls;
import dev.hookline.gateway.idempotency.Claims;
import dev.hookline.gateway.idempotency.RedisIdempotencyStore;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.PublishOutcome;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.gateway.publish.TopicMonitor;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.provider.github.GitHubProvider;
import dev.hookline.standalone.servers.process.BoundedWait;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;

/** A gateway in this JVM, made of the product's parts. Its publisher may be a wrong one. */
final class SmallGateway implements AutoCloseable {

  static final String SECRET = "mutants-secret";

  /** The producer gives up a record soon, so that the fault can be short. */
  private static final PublishTimeouts TIMEOUTS =
      new PublishTimeouts(
          Duration.ofSeconds(1),
          Duration.ofMillis(1_500),
          Duration.ofSeconds(1),
          Duration.ofMillis(5));

  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final Duration CLOSE = Duration.ofSeconds(5);
  private static final InetSocketAddress ANY_PORT =
      InetSocketAddress.createUnresolved("127.0.0.1", 0);

  private final KafkaEventPublisher kafka;
  private final RedisIdempotencyStore store;
  private final GatewayServer server;
  private final URI uri;
  private final Queue<CompletableFuture<PublishOutcome>> sends = new ConcurrentLinkedQueue<>();

  /**
   * Starts it.
   *
   * @param mutant {@link Mutant#ANSWER_WITHOUT_KAFKA}, {@link Mutant#DONE_BEFORE_THE_SEND}, or
   *     empty for the right version
   * @param org the only organisation
   */
  SmallGateway(Optional<Mutant> mutant, String org, String bootstrapServers, URI redis) {
    GatewayConfig config =
        new GatewayConfig(
            ANY_PORT,
            ANY_PORT,
            GatewayConfig.Durability.KAFKA,
            OutboxConfig.NONE,
            Settings.of(GatewayConfig.Kafka.class, Map.of("bootstrapServers", bootstrapServers)),
            Optional.of(
                new GatewayConfig.Redis(
                    redis, Duration.ofSeconds(2), Optional.empty(), Optional.empty())),
            Settings.of(GatewayConfig.Limits.class, Map.of()),
            Map.of(
                org,
                new GatewayConfig.Organisation(
                    Map.of(GitHubProvider.NAME, WebhookSecret.listOf(new Secret(SECRET))),
                    Optional.empty())));
    String topicId = topicId(config.kafka());
    kafka = new KafkaEventPublisher(config.kafka(), TIMEOUTS);
    store = new RedisIdempotencyStore(config.redis().orElseThrow(), ClaimTtls.DEFAULT);
    server =
        new GatewayServer(
            config,
            new Claims(store, () -> Optional.of(topicId)),
            new Publisher(mutant, topicId),
            Clock.systemUTC(),
            new GatewayMetrics());
    if (!kafka.warmUp(LIMIT) || !store.warmUp(LIMIT)) {
      throw new IllegalStateException("Kafka or Redis does not answer");
    }
    uri = URI.create("http://127.0.0.1:" + server.start());
  }

  private static String topicId(GatewayConfig.Kafka kafka) {
    try (TopicMonitor topic = new TopicMonitor(kafka)) {
      BoundedWait.until("the topic's id", LIMIT, () -> topic.topicId().isPresent());
      return topic.topicId().orElseThrow();
    }
  }

  URI uri() {
    return uri;
  }

  /** Whether the producer has sent or given up every record that it was handed. */
  boolean isProducerIdle() {
    return sends.stream().allMatch(CompletableFuture::isDone);
  }

  @Override
  public void close() {
    server.close();
    store.close();
    kafka.close(CLOSE);
  }

  /** Passes records on to Kafka, and does around it what the mutant does wrong. */
  private final class Publisher implements EventPublisher {
    private final Optional<Mutant> mutant;
    private final String topicId;

    private Publisher(Optional<Mutant> mutant, String topicId) {
      this.mutant = mutant;
      this.topicId = topicId;
    }

    @Override
    public CompletableFuture<PublishOutcome> publish(WebhookRecord record, Duration timeout) {
      CompletableFuture<?> before =
          mutant.equals(Optional.of(Mutant.DONE_BEFORE_THE_SEND))
              ? store.complete(new ClaimKey(topicId, record.identity()), record.contentHash())
              : CompletableFuture.completedFuture(null);
      CompletableFuture<PublishOutcome> outcome =
          before.thenCompose(done -> kafka.publish(record, timeout));
      sends.add(outcome);
      return mutant.equals(Optional.of(Mutant.ANSWER_WITHOUT_KAFKA))
          ? CompletableFuture.completedFuture(new PublishOutcome.Confirmed(0, 0))
          : outcome;
    }

    @Override
    public void close(Duration timeout) {
      kafka.close(timeout);
    }
  }
}
