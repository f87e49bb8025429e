package dev.hookline.chaos.nemesis;

import dev.hookline.standalone.servers.Service;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Asks a Redis server about its keys, past all proxies. */
public final class RedisKeys {

  private static final int LIMIT_MILLIS = 60_000;
  private static final String FLUSH =
      "return {redis.call('DBSIZE'), redis.call('FLUSHALL'), redis.call('DBSIZE')}";

  private RedisKeys() {}

  /** How many keys there are. */
  public static long count(Service redis) {
    try (Jedis client = new Jedis(URI.create(redis.endpoint()), LIMIT_MILLIS)) {
      return client.dbSize();
    }
  }

  /**
   * Deletes all keys in one script that also counts them.
   *
   * @return how many there were
   * @throws IOException when the server has keys afterwards
   */
  static long flush(Service redis) throws IOException {
    try (Jedis client = new Jedis(URI.create(redis.endpoint()), LIMIT_MILLIS)) {
      List<?> results = (List<?>) client.eval(FLUSH);
      if (!results.get(2).equals(0L)) {
        throw new IOException("Redis answered " + results);
      }
      return (Long) results.get(0);
    }
  }
}
