package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import java.util.List;
import redis.clients.jedis.Jedis;

/** Deletes all keys in Redis. */
final class FlushRedisInjector implements FaultInjector.OneShot {

  /**
   * A Lua script that counts the keys, deletes them and counts again. It runs atomically, so no
   * gateway can add a key in between.
   */
  private static final String FLUSH =
      "return {redis.call('DBSIZE'), redis.call('FLUSHALL'), redis.call('DBSIZE')}";

  private final ChaosStack stack;

  FlushRedisInjector(ChaosStack stack) {
    this.stack = stack;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    Await.until("a key in Redis", () -> stack.queryRedis(Jedis::dbSize) > 0);
    List<?> results = (List<?>) stack.queryRedis(redis -> redis.eval(FLUSH));
    String evidence = "Redis had %s keys, then %s".formatted(results.get(0), results.get(2));
    if (results.get(0).equals(0L) || !results.get(2).equals(0L)) {
      throw new FaultHadNoEffectException(evidence);
    }
    return evidence;
  }

  @Override
  public void heal() {
    // The keys stay deleted.
  }
}
