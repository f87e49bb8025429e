package dev.hookline.gateway.claim;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.EventIdentity;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimOutcome.Acquired;
import dev.hookline.gateway.claim.ClaimOutcome.Unavailable;
import dev.hookline.standalone.servers.Server;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;

/** Tests the store against Redis, as a process or a container. */
abstract class RedisIdempotencyStoreContract extends IdempotencyStoreContract {

  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  /** The Redis, whose endpoint is a redis:// URL. */
  protected abstract Server redis();

  @Override
  protected IdempotencyStore open(ClaimTtls ttls) {
    // These tests check states, not latency, and the machine may be busy.
    RedisIdempotencyStore store = store(ttls, Duration.ofMinutes(1));
    warmUp(store);
    return store;
  }

  protected static void warmUp(RedisIdempotencyStore store) {
    await("a response from Redis")
        .atMost(TIMEOUT)
        .until(() -> store.warmUp(Duration.ofSeconds(20)));
  }

  protected final RedisIdempotencyStore store(ClaimTtls ttls, Duration timeout) {
    return new RedisIdempotencyStore(
        new GatewayConfig.Redis(
            URI.create(redis().endpoint()), timeout, Optional.empty(), Optional.empty()),
        "staging.",
        ttls,
        1_000);
  }

  protected static ClaimKey key() {
    return new ClaimKey("topic", new EventIdentity("acme", "jira", UUID.randomUUID().toString()));
  }

  @Test
  void keysStartWithThePrefix() {
    ClaimKey key = key();
    try (IdempotencyStore store = open(new ClaimTtls(TIMEOUT, TIMEOUT));
        Jedis client = new Jedis(URI.create(redis().endpoint()), (int) TIMEOUT.toMillis())) {
      assertThat(store.claim(key).join()).isInstanceOf(Acquired.class);
      assertThat(client.keys("*" + key)).containsExactly("staging." + key);
    }
  }

  @Test
  void twoGatewaysShareTheirClaims() {
    ClaimKey key = key();
    ClaimTtls ttls = new ClaimTtls(TIMEOUT, TIMEOUT);
    try (IdempotencyStore firstStore = open(ttls);
        IdempotencyStore two = open(ttls)) {
      assertThat(firstStore.claim(key).join()).isInstanceOf(Acquired.class);
      assertThat(two.claim(key).join()).isInstanceOf(ClaimOutcome.InFlight.class);
    }
  }

  @Test
  void aPausedRedisTimesOutAndOpensTheCircuitBreaker() {
    try (RedisIdempotencyStore store = store(ClaimTtls.DEFAULT, Duration.ofMillis(100))) {
      warmUp(store);
      redis().pause();
      try {
        long start = System.nanoTime();
        for (int i = 0; i < 1_200; i++) {
          assertThat(store.claim(key()).join()).isInstanceOf(Unavailable.class);
        }
        // Five waits of 100 ms, then the breaker is open; without it this would take 120 s.
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isLessThan(Duration.ofMinutes(1));
        assertThat(store.complete(key(), ContentHash.of(new byte[0]))).succeedsWithin(TIMEOUT);
      } finally {
        redis().resume();
      }
      await("claims to work again")
          .atMost(TIMEOUT)
          .until(() -> store.claim(key()).join() instanceof Acquired);
    }
  }

  @Test
  void aPausedRedisHoldsOnlyThreeQuartersOfTheRequestsAndThenGivesThemTheirClaims() {
    try (IdempotencyStore store = open(ClaimTtls.DEFAULT)) {
      List<CompletableFuture<ClaimOutcome>> waiting;
      redis().pause();
      try {
        waiting = Stream.generate(() -> store.claim(key())).limit(750).toList();
        for (int i = 0; i < 250; i++) {
          assertThat(store.claim(key())).isCompletedWithValue(new Unavailable());
        }
      } finally {
        redis().resume();
      }
      assertThat(waiting).allMatch(claim -> claim.join() instanceof Acquired);
      assertThat(store.claim(key()).join()).isInstanceOf(Acquired.class);
    }
  }

  @Test
  void eachCommandOfABatchGetsItsOwnReplyEvenIfOneFails() {
    List<ClaimKey> keys = Stream.generate(() -> key()).limit(700).toList();
    try (IdempotencyStore store = open(ClaimTtls.DEFAULT);
        RedisClient other = RedisClient.create(redis().endpoint())) {
      keys.stream()
          .map(key -> store.complete(key, hashOf(key)))
          .toList()
          .forEach(CompletableFuture::join);
      ClaimKey wrongType = keys.get(300);
      other.del("staging." + wrongType);
      other.lpush("staging." + wrongType, "not a string");

      List<CompletableFuture<ClaimOutcome>> claims = keys.stream().map(store::claim).toList();

      for (int i = 0; i < keys.size(); i++) {
        assertThat(claims.get(i).join())
            .isEqualTo(
                i == 300
                    ? new Unavailable()
                    : new ClaimOutcome.AlreadyPublished(hashOf(keys.get(i))));
      }
    }
  }

  private static String hashOf(ClaimKey key) {
    return ContentHash.of(key.toString().getBytes(UTF_8));
  }
}
