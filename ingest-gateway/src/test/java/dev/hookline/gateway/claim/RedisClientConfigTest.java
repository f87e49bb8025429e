package dev.hookline.gateway.claim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.config.Secret;
import dev.hookline.gateway.GatewayConfig;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisCredentials;

class RedisClientConfigTest {

  private static final Duration TIMEOUT = Duration.ofMillis(100);

  private static JedisClientConfig of(String url, String user, String password) {
    return RedisIdempotencyStore.clientConfig(
        new GatewayConfig.Redis(
            URI.create(url),
            TIMEOUT,
            Optional.ofNullable(user),
            Optional.ofNullable(password).map(Secret::new)));
  }

  @Test
  void theUrlSelectsTlsAndTheDatabase() {
    JedisClientConfig config = of("rediss://r:6380/2", null, null);
    assertThat(config.isSsl()).isTrue();
    assertThat(config.getDatabase()).isEqualTo(2);
    assertThat(of("redis://r:6379", null, null).isSsl()).isFalse();
  }

  @Test
  void aUserAndPasswordNeedNoEncoding() {
    RedisCredentials both =
        of("redis://r:6379", "gateway", "a@b:c/%").getCredentialsProvider().get();
    assertThat(both.getUser()).isEqualTo("gateway");
    assertThat(both.getPassword()).isEqualTo("a@b:c/%".toCharArray());
    RedisCredentials only = of("redis://r:6379", null, "only").getCredentialsProvider().get();
    assertThat(only.getUser()).isNull();
    assertThat(only.getPassword()).isEqualTo("only".toCharArray());
  }
}
