package dev.hookline.gateway.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.hookline.config.Secret;
import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.gateway.Gateway;
import dev.hookline.gateway.GatewayConfig;
import dev.hookline.gateway.claim.ClaimOutcome.Acquired;
import dev.hookline.gateway.claim.ClaimOutcome.Unavailable;
import dev.hookline.gateway.testing.Configs;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.Server;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.redis.RedisServer;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.junit.ServersExtension;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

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

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void theDocumentedAclAllowsEveryTransition(int database) throws IOException {
    String[] acl =
        Files.readAllLines(Checkout.root().resolve("docs/install/servers.md")).stream()
            .filter(line -> line.startsWith("ACL SETUSER hookline "))
            .map(
                line ->
                    line.replace("ACL SETUSER hookline", "reset").replace("…", "secret").split(" "))
            .findFirst()
            .orElseThrow();
    try (Jedis admin = new Jedis(URI.create(STACK.redis().url()), 60_000)) {
      admin.aclSetUser("hookline", acl);
    }
    GatewayConfig.Redis settings =
        new GatewayConfig.Redis(
            URI.create(STACK.redis().url() + "/" + database),
            Duration.ofMinutes(1),
            Optional.of("hookline"),
            Optional.of(new Secret("secret")));
    ClaimKey key = key();
    try (var store = new RedisIdempotencyStore(settings, "", ClaimTtls.DEFAULT, 1_000)) {
      assertThat(store.warmUp(Duration.ofMinutes(1))).isTrue();
      store.release(key, (Acquired) store.claim(key).join()).join();
      assertThat(store.claim(key).join()).isInstanceOf(Acquired.class);
      store.complete(key, "hash").join();
      assertThat(store.claim(key).join()).isEqualTo(new ClaimOutcome.AlreadyPublished("hash"));
    }
  }

  @Test
  void aGatewayRefusesToStartWithRedisCluster(@TempDir Path folder) throws IOException {
    DataDirectory directory = new DataDirectory(folder);
    try (RedisServer cluster = RedisServer.start(directory)) {
      Files.writeString(
          directory.data("redis").resolve("redis.conf"),
          "\ncluster-enabled yes\ncluster-port " + LoopbackPort.free() + "\n",
          StandardOpenOption.APPEND);
      cluster.restart();
      for (String database : List.of("", "/3")) {
        GatewayConfig config =
            Configs.withRedis("127.0.0.1:" + LoopbackPort.free(), cluster.url() + database);
        assertThatThrownBy(() -> Gateway.start(() -> config, Clock.systemUTC()).close())
            .isInstanceOf(SettingException.class)
            .hasMessageContainingAll("redis.url", "cluster mode", "single Redis server");
      }
    }
  }
}
