package dev.hookline.standalone.servers.redis;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hookline.standalone.servers.CacheDirectory;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.MissingPrerequisiteException;
import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.process.Executables;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.params.SetParams;

class RedisServerIT {
  @TempDir Path temp;

  @Test
  void servesAgainOnTheSamePortAndEmptyAfterAKill() {
    DataDirectory directory = new DataDirectory(temp);
    try (RedisServer redis = RedisServer.start(directory)) {
      try (RedisClient client = client(redis)) {
        assertThat(client.set("claim", "pending")).isEqualTo("OK");
        assertThat(client.get("claim")).isEqualTo("pending");
      }
      String url = redis.url();
      long first = redis.pid();

      redis.kill();
      assertThat(redis.isAlive()).isFalse();
      redis.restart();

      assertThat(redis.url()).isEqualTo(url);
      assertThat(redis.pid()).isNotEqualTo(first);
      assertThat(directory.pidFile("redis")).hasContent(redis.pid() + "\n");
      try (RedisClient client = client(redis)) {
        assertThat(client.get("claim")).isNull();
      }
    }
    assertThat(directory.pidFile("redis")).doesNotExist();
    assertThat(directory.log("redis")).content().contains("Ready to accept connections");
  }

  @Test
  void aFullServerEvictsClaimsForNewOnes() {
    try (RedisServer redis = RedisServer.start(new DataDirectory(temp));
        RedisClient client = client(redis)) {
      client.configSet("maxmemory", "4mb");
      for (int i = 0; i < 500; i++) {
        client.set("claim" + i, "x".repeat(20_000), SetParams.setParams().ex(3_600));
      }
      assertThat(client.dbSize()).isBetween(1L, 499L);
    }
  }

  @Test
  void withAPasswordItServesOnlyThoseWhoGiveIt() {
    String password = "a \"quoted\" password";
    DataDirectory directory = new DataDirectory(temp);
    try (RedisServer redis = RedisServer.start(directory, 0, password, line -> {});
        Jedis client = new Jedis(URI.create(redis.url()), 120_000)) {
      assertThatThrownBy(() -> client.get("claim")).hasMessageContaining("NOAUTH");
      assertThatThrownBy(() -> client.auth("wrong")).hasMessageContaining("WRONGPASS");
      client.auth(password);
      assertThat(client.set("claim", "pending")).isEqualTo("OK");
    }
    assertThat(directory.data("redis").resolve("redis.conf")).content().doesNotContain("quoted");
  }

  @Test
  void aPortInUseIsNamedTogetherWithItsSetting() throws IOException {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      int port = taken.getLocalPort();
      DataDirectory directory = new DataDirectory(temp);
      assertThatThrownBy(() -> RedisServer.start(directory, port, "", line -> {}))
          .isInstanceOf(StandaloneException.class)
          .hasMessageContaining("127.0.0.1:" + port)
          .hasMessageContaining("HOOKLINE_REDIS_PORT")
          .hasMessageNotContaining("\n");
    }
  }

  @Test
  void aFetchedProgramIsKeptAndNotFetchedAgain() {
    assumeTrue(Executables.find("redis-server").isEmpty(), "apt does not fetch an installed Redis");
    List<String> lines = new ArrayList<>();
    RedisProgram first =
        RedisProgram.find(CacheDirectory.path(), lines::add, RedisServerIT::withoutRedis);
    assertThat(Files.isExecutable(first.executable())).isTrue();

    List<String> later = new ArrayList<>();
    assertThat(RedisProgram.find(CacheDirectory.path(), later::add, program -> Optional.empty()))
        .isEqualTo(first);
    assertThat(later).isEmpty();
  }

  @Test
  void valkeyTakesThePlaceOfRedis() throws IOException {
    Path valkey = Files.createFile(temp.resolve("valkey-server"));
    RedisProgram found =
        RedisProgram.find(
            temp, line -> {}, program -> Optional.of(temp.resolve(program)).filter(Files::exists));
    assertThat(found.executable()).isEqualTo(valkey);
  }

  @Test
  void withoutRedisAndAptTheMessageIsOneLineWithTheRemedy() {
    assertThatThrownBy(() -> RedisProgram.find(temp, line -> {}, program -> Optional.empty()))
        .isInstanceOf(MissingPrerequisiteException.class)
        .hasMessageContaining("apt-get")
        .hasMessageContaining("install Redis 7")
        .hasMessageNotContaining("\n");
  }

  /** Returns a client with a long timeout, to allow for a slow machine. */
  private static RedisClient client(RedisServer redis) {
    URI url = URI.create(redis.url());
    return RedisClient.builder()
        .hostAndPort(url.getHost(), url.getPort())
        .clientConfig(DefaultJedisClientConfig.builder().timeoutMillis(120_000).build())
        .build();
  }

  private static Optional<Path> withoutRedis(String program) {
    return program.endsWith("-server") ? Optional.empty() : Executables.find(program);
  }
}
