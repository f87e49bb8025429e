package dev.hookline.gateway;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.HostCheck;
import dev.hookline.config.Periodic;
import dev.hookline.gateway.claim.ClaimService;
import dev.hookline.gateway.claim.ClaimTtls;
import dev.hookline.gateway.claim.IdempotencyStore;
import dev.hookline.gateway.claim.InMemoryIdempotencyStore;
import dev.hookline.gateway.claim.RedisIdempotencyStore;
import dev.hookline.gateway.http.GatewayServer;
import dev.hookline.gateway.metrics.Availability;
import dev.hookline.gateway.metrics.GatewayMetrics;
import dev.hookline.gateway.publish.EventPublisher;
import dev.hookline.gateway.publish.KafkaEventPublisher;
import dev.hookline.gateway.publish.OutboxFallbackPublisher;
import dev.hookline.gateway.publish.OutboxPublisher;
import dev.hookline.gateway.publish.PublishTimeouts;
import dev.hookline.gateway.publish.TopicMonitor;
import dev.hookline.secrets.PublicSecrets;
import dev.hookline.server.HttpServers;
import dev.hookline.server.StartException;
import io.javalin.Javalin;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running gateway. It opens its resources in order and closes them in reverse order. */
public final class Gateway implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Gateway.class);

  private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(3);

  /** How long closing waits for the publisher to send its records. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(3);

  private final GatewayConfig config;
  private final Deque<AutoCloseable> components = new ArrayDeque<>();
  private GatewayServer server;
  private OutboxPublisher outbox;
  private volatile int port;
  private int adminPort;
  private volatile boolean draining;

  private Gateway(GatewayConfig config) {
    this.config = config;
  }

  /**
   * Starts a gateway and returns when it listens. If neither Kafka nor an outbox is available, the
   * gateway is not ready. If Redis is unavailable, it accepts deliveries without claims.
   *
   * @param loader loads the settings, now and then every second; a failure of the first load is
   *     thrown
   * @throws dev.hookline.config.SettingException if Redis is a cluster
   * @throws StartException if a port cannot be bound or Kafka's client rejects its settings
   */
  public static Gateway start(Supplier<GatewayConfig> loader, Clock clock) {
    Gateway gateway = new Gateway(loader.get());
    try {
      gateway.assemble(loader, clock);
      return gateway;
    } catch (RuntimeException e) {
      gateway.close();
      throw e;
    }
  }

  private void assemble(Supplier<GatewayConfig> loader, Clock clock) {
    warnOfPublicSecrets(config);
    GatewayMetrics metrics = new GatewayMetrics();
    TopicMonitor topic = monitorTopic();
    components.push(topic);
    KafkaEventPublisher kafka =
        new KafkaEventPublisher(
            config.kafka(), PublishTimeouts.within(config.limits().requestTimeout()));
    metrics.registerClockError(kafka::clockError);
    if (config.durability() == GatewayConfig.Durability.KAFKA_OR_OUTBOX) {
      outbox = new OutboxPublisher(config.outbox(), clock);
      metrics.registerStores(outbox::isReachable, () -> topic.error().isEmpty());
    }
    EventPublisher publisher =
        outbox == null
            ? kafka
            : new OutboxFallbackPublisher(kafka, () -> topic.error().isPresent(), outbox);
    components.push(() -> publisher.close(FLUSH_TIMEOUT));
    IdempotencyStore store = openClaimStore(clock);
    components.push(store);
    if (store instanceof RedisIdempotencyStore redis) {
      metrics.registerRedis(() -> redis.warmUp(WARM_UP_TIMEOUT));
    }
    server =
        new GatewayServer(config, new ClaimService(store, topic::logId), publisher, clock, metrics);
    SettingsReloader settings =
        new SettingsReloader(
            config,
            loader,
            ConnectionStore.of(System.getenv()),
            server.organisations(),
            clock,
            metrics);
    components.push(settings);
    Javalin admin = adminServer(config, () -> readinessError(topic), settings, metrics);
    components.push(admin::stop);
    components.push(server);
    settings.start();
    adminPort = HttpServers.start(admin, "admin");
    topic.awaitFirstCheck(WARM_UP_TIMEOUT);
    if (topic.error().isEmpty()) {
      // If this fails, the first deliveries wait for the metadata.
      kafka.warmUp(WARM_UP_TIMEOUT);
    }
    port = server.start();
    Runnable checkReadiness =
        () ->
            metrics.availability.recordReadiness(readinessError(topic).isEmpty(), clock.instant());
    checkReadiness.run();
    ScheduledExecutorService timer =
        Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "availability"));
    components.push(timer::shutdownNow);
    Periodic.schedule(timer, Availability.INTERVAL, checkReadiness);
    LOG.info(
        "accepting webhooks at http://{}:{}/webhooks/{source}/{organisation}, health and metrics at"
            + " http://{}:{}",
        config.listen().getHostString(),
        port,
        config.admin().getHostString(),
        adminPort);
  }

  /** Creates the server for the probes, the metrics and {@code hookline status}. */
  static Javalin adminServer(
      GatewayConfig config,
      Supplier<Optional<String>> readinessError,
      SettingsReloader settings,
      GatewayMetrics metrics) {
    return HttpServers.createAdmin(
        config.admin(),
        new HostCheck(config.allowedHosts()),
        readinessError,
        metrics::scrape,
        javalin -> {
          javalin.routes.get("/settings", request -> request.json(settings.describe()));
          javalin.routes.get(
              "/refusals",
              request ->
                  request.json(
                      metrics.refusalLog.read(String.valueOf(request.queryParam("after")))));
        });
  }

  static void warnOfPublicSecrets(GatewayConfig config) {
    for (String setting : PublicSecrets.find(config.organisations())) {
      LOG.warn(
          "{} has the demo's public secret: anyone who can reach this port can sign deliveries",
          setting);
    }
  }

  private TopicMonitor monitorTopic() {
    try {
      return new TopicMonitor(config.kafka());
    } catch (KafkaException e) {
      throw new StartException("kafka.bootstrapServers: Kafka's client rejects its settings", e);
    }
  }

  private IdempotencyStore openClaimStore(Clock clock) {
    if (config.redis().isEmpty()) {
      LOG.warn(
          "the configuration has no redis.url: claims are kept in memory, so only one gateway"
              + " may run");
      return new InMemoryIdempotencyStore(clock, ClaimTtls.DEFAULT);
    }
    RedisIdempotencyStore.requireSingleServer(config.redis().get());
    RedisIdempotencyStore store =
        new RedisIdempotencyStore(
            config.redis().get(),
            config.kafka().prefix().orElse(""),
            ClaimTtls.DEFAULT,
            config.limits().maxInFlightRequests());
    if (!store.warmUp(WARM_UP_TIMEOUT)) {
      LOG.warn("{} is unreachable; deliveries are accepted without claims", config.redis().get());
    }
    return store;
  }

  private Optional<String> readinessError(TopicMonitor topic) {
    if (draining || port == 0) {
      return Optional.of("the gateway is " + (draining ? "stopping" : "starting"));
    }
    return outbox != null && outbox.isReachable() ? Optional.empty() : topic.error();
  }

  /** Returns the port for webhooks. */
  public int port() {
    return port;
  }

  /** Returns the port for health and metrics. */
  public int adminPort() {
    return adminPort;
  }

  /**
   * Stops the gateway gracefully; SIGTERM calls this. The gateway reports that it is not ready and
   * stops accepting connections. It then lets in-flight requests finish within their deadline, and
   * flushes the producer.
   */
  @Override
  public void close() {
    draining = true;
    if (server != null && port != 0) {
      LOG.info("stopping; {} requests in flight", server.inFlight());
      if (!server.drain(config.limits().requestTimeout().plusSeconds(1))) {
        LOG.warn("{} requests did not finish in time", server.inFlight());
      }
    }
    while (!components.isEmpty()) {
      try {
        components.pop().close();
      } catch (Exception e) {
        LOG.warn("a component could not be closed", e);
      }
    }
    LOG.info("stopped");
  }
}
