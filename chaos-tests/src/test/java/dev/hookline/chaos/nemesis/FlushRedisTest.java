package dev.hookline.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.devstack.DataFolder;
import dev.hookline.devstack.redis.RedisServer;
import java.net.URI;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class FlushRedisTest {
  @Test
  void aFlushReportsTheKeysThatItDeleted(@TempDir Path folder) throws Exception {
    try (RedisServer redis = RedisServer.start(new DataFolder(folder));
        Jedis client = new Jedis(URI.create(redis.url()), 60_000)) {
      client.mset("a", "1", "b", "2");

      assertThat(new FlushRedis(redis).strike()).isEqualTo("Redis had 2 keys and none afterwards");
      assertThat(client.dbSize()).isZero();
    }
  }
}
