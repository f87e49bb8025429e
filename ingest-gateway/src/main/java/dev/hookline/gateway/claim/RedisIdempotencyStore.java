package dev.hookline.gateway.claim;

import dev.failsafe.CircuitBreaker;
import dev.hookline.config.SettingException;
import dev.hookline.gateway.GatewayConfig;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import redis.clients.jedis.BuilderFactory;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.CommandObject;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPoolConfig;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.DefaultRedisCredentials;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.params.SetParams;

/**
 * Stores claims in Redis, shared by any number of gateways. Each transition is one command or
 * script, so it is atomic. After 5 consecutive failures or timeouts the circuit breaker opens for 1
 * s.
 */
public final class RedisIdempotencyStore implements IdempotencyStore {

  private static final Logger LOG = LoggerFactory.getLogger(RedisIdempotencyStore.class);

  /** Deletes the key only if it still has the owner's pending claim. */
  private static final String RELEASE =
      "if redis.call('GET', KEYS[1]) == ARGV[1] then redis.call('DEL', KEYS[1]) end";

  private static final String PENDING = "pending:";
  private static final String DONE = "done:";

  private static final int FAILURE_THRESHOLD = 5;
  private static final Duration OPEN_DURATION = Duration.ofSeconds(1);

  /**
   * The maximum number of calls that may wait for Redis. When a stall of Redis ends, they all
   * continue at once, so they must fit into the publisher's queue.
   */
  private static final int MAX_WAITING = 750;

  private final String gatewayId = UUID.randomUUID() + "-";
  private final AtomicLong attempts = new AtomicLong();
  private final Semaphore waiting;
  private final RedisBatcher batcher;
  private final Duration commandTimeout;
  private final String keyPrefix;
  private final ClaimTtls ttls;
  private final CircuitBreaker<Object> breaker;

  /**
   * Creates a store. This succeeds even if Redis is unreachable.
   *
   * @param maxRequests the gateway's limit on in-flight requests; at most three quarters of them
   *     may wait for Redis, so that an unresponsive Redis cannot block them all
   */
  public RedisIdempotencyStore(
      GatewayConfig.Redis redis, String keyPrefix, ClaimTtls ttls, int maxRequests) {
    this.waiting = new Semaphore(Math.min(MAX_WAITING, maxRequests - maxRequests / 4));
    this.commandTimeout = redis.timeout();
    this.keyPrefix = keyPrefix;
    this.ttls = ttls;
    this.breaker =
        CircuitBreaker.builder()
            .withFailureThreshold(FAILURE_THRESHOLD)
            .withDelay(OPEN_DURATION)
            .withSuccessThreshold(1)
            .onClose(event -> LOG.info("Redis is available again"))
            .build();
    URI url = redis.url();
    ConnectionPoolConfig pool = new ConnectionPoolConfig();
    pool.setMaxTotal(1);
    pool.setMaxWait(commandTimeout);
    this.batcher =
        new RedisBatcher(
            RedisClient.builder()
                .hostAndPort(new HostAndPort(url.getHost(), url.getPort()))
                .clientConfig(clientConfig(redis))
                .poolConfig(pool)
                .build());
  }

  /** Returns the client settings. The URL selects encryption and the database. */
  static JedisClientConfig clientConfig(GatewayConfig.Redis redis) {
    int millis = Math.toIntExact(redis.timeout().toMillis());
    DefaultJedisClientConfig.Builder config =
        DefaultJedisClientConfig.builder(redis.url())
            .connectionTimeoutMillis(millis)
            .socketTimeoutMillis(millis)
            .clientName("hookline-gateway");
    if (redis.password().isPresent()) {
      config.credentials(
          new DefaultRedisCredentials(redis.user().orElse(null), redis.password().get().reveal()));
    }
    return config.build();
  }

  /**
   * Checks that the server holds all keys itself, because the store does not follow the redirects
   * of a cluster. A server that does not respond passes, since a gateway must start without Redis.
   *
   * @throws SettingException if it is a node of Redis Cluster, or a Sentinel
   */
  public static void requireSingleServer(GatewayConfig.Redis redis) {
    // Connect to database 0, because a cluster refuses to select any other.
    URI url = redis.url().resolve("/0");
    JedisClientConfig config =
        clientConfig(new GatewayConfig.Redis(url, redis.timeout(), redis.user(), redis.password()));
    try (Connection connection =
        new Connection(new HostAndPort(url.getHost(), url.getPort()), config)) {
      CommandArguments hello = new CommandArguments(Protocol.Command.HELLO).add(2);
      Object mode =
          connection
              .executeCommand(new CommandObject<>(hello, BuilderFactory.ENCODED_OBJECT_MAP))
              .get("mode");
      if ("cluster".equals(mode) || "sentinel".equals(mode)) {
        throw new SettingException(
            "redis.url",
            "is a Redis in %s mode, which is not supported; set it (HOOKLINE_REDIS) to a single Redis server, or to the primary endpoint of a Redis without cluster mode"
                .formatted(mode));
      }
    } catch (JedisException e) {
      LOG.warn("cannot read the mode of Redis: {}", e.getMessage());
    }
  }

  /** Connects to Redis without claiming anything. Returns whether it responded in time. */
  public boolean warmUp(Duration timeout) {
    return call(pipeline -> pipeline.eval("return 1"), timeout, reply -> true, false).join();
  }

  @Override
  public CompletableFuture<ClaimOutcome> claim(ClaimKey key) {
    String owner = gatewayId + attempts.incrementAndGet();
    String name = keyPrefix + key;
    SetParams ifFree = SetParams.setParams().nx().px(ttls.pending().toMillis());
    // SET and GET are separate commands, because SET with both NX and GET needs Redis 7, and a
    // script would cost several times as much.
    return call(
        pipeline -> {
          pipeline.set(name, PENDING + owner, ifFree);
          return pipeline.get(name);
        },
        commandTimeout,
        state -> outcome(key, owner, state),
        new ClaimOutcome.Unavailable());
  }

  @Override
  public CompletableFuture<Void> complete(ClaimKey key, String contentHash) {
    SetParams ttl = SetParams.setParams().px(ttls.done().toMillis());
    return call(
        pipeline -> pipeline.set(keyPrefix + key, DONE + contentHash, ttl),
        commandTimeout,
        _ -> null,
        null);
  }

  @Override
  public CompletableFuture<Void> release(ClaimKey key, ClaimOutcome.Acquired claim) {
    return call(
        pipeline ->
            pipeline.eval(RELEASE, List.of(keyPrefix + key), List.of(PENDING + claim.owner())),
        commandTimeout,
        _ -> null,
        null);
  }

  @Override
  public void close() {
    batcher.close();
  }

  private static ClaimOutcome outcome(ClaimKey key, String owner, Object state) {
    if (state == null) {
      // Redis is full, or another attempt has just released the claim.
      return new ClaimOutcome.Unavailable();
    }
    String text = state.toString();
    if (text.equals(PENDING + owner)) {
      return new ClaimOutcome.Acquired(owner);
    }
    if (text.startsWith(DONE)) {
      return new ClaimOutcome.AlreadyPublished(text.substring(DONE.length()));
    }
    if (text.startsWith(PENDING)) {
      return new ClaimOutcome.InFlight();
    }
    LOG.warn("{} has a value that is not a claim; the delivery is accepted", key);
    return new ClaimOutcome.Unavailable();
  }

  private <T> CompletableFuture<T> call(
      RedisBatcher.RedisCommand command,
      Duration timeout,
      Function<Object, T> parseReply,
      T unavailable) {
    if (!waiting.tryAcquire()) {
      return CompletableFuture.completedFuture(unavailable);
    }
    if (!breaker.tryAcquirePermit()) {
      waiting.release();
      return CompletableFuture.completedFuture(unavailable);
    }
    return batcher
        .send(command, timeout)
        .handle(
            (reply, error) -> {
              waiting.release();
              if (error != null) {
                recordFailure(
                    error instanceof TimeoutException
                        ? "a call took more than " + timeout.toMillis() + " ms"
                        : error.toString());
                return unavailable;
              }
              breaker.recordSuccess();
              return parseReply.apply(reply);
            });
  }

  private void recordFailure(String reason) {
    boolean wasClosed = breaker.isClosed();
    breaker.recordFailure();
    if (wasClosed && !breaker.isClosed()) {
      LOG.warn(
          "Redis is unavailable ({}); deliveries are accepted without claims, and the job drops"
              + " duplicates",
          reason);
    } else {
      LOG.debug("a Redis command failed: {}", reason);
    }
  }
}
