package dev.hookline.gateway.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Settings;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimOutcome.Acquired;
import dev.hookline.gateway.claim.ClaimOutcome.Unavailable;
import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.testsupport.junit.ServersExtension;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class RedisIdempotencyStoreIT extends RedisIdempotencyStoreContract {

  @RegisterExtension static final ServersExtension STACK = ServersExtension.with(ServerType.REDIS);

  @Override
  protected Server redis() {
    return STACK.redis();
  }

  @Test
  void reconnectsAfterRedisRestarts() {
    try (RedisIdempotencyStore store = store(ClaimTtls.DEFAULT, Duration.ofMillis(500))) {
      warmUp(store);
      STACK.redis().kill();
      try {
        assertThat(store.claim(key()).join()).isInstanceOf(Unavailable.class);
      } finally {
        STACK.redis().restart();
      }
      await("claims to work again")
          .atMost(Duration.ofMinutes(3))
          .until(() -> store.claim(key()).join() instanceof Acquired);
    }
  }

  @Test
  void anAddressWithoutAServerIsUnavailable() {
    try (RedisIdempotencyStore store =
        new RedisIdempotencyStore(
            Settings.of(GatewayConfig.Redis.class, Map.of("url", "redis://127.0.0.1:1")),
            "",
            ClaimTtls.DEFAULT,
            1_000)) {
      assertThat(store.warmUp(Duration.ofSeconds(3))).isFalse();
      assertThat(store.claim(key()).join()).isInstanceOf(Unavailable.class);
    }
  }
}
