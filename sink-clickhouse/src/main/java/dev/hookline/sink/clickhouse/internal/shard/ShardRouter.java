package dev.hookline.sink.clickhouse.internal.shard;

import dev.hookline.sink.clickhouse.internal.block.Shard;
import dev.hookline.sink.clickhouse.internal.row.RowEncoder;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.ToLongFunction;

/** Chooses the shard of each row. Not thread-safe. */
public interface ShardRouter {

  /** Returns the shard of the row that an encoder has just encoded. */
  Shard shardOf(RowEncoder<?> row);

  /** Called whenever the writer has sealed blocks. */
  default void blocksSealed() {}

  /**
   * Routes rows as ClickHouse does: each shard gets as many consecutive slots as its weight, and
   * the key modulo the number of slots selects one.
   */
  static ShardRouter byKey(
      List<Shard> shards, List<Integer> weights, ToLongFunction<RowEncoder<?>> key) {
    Shard[] slots =
        shards.stream()
            .flatMap(shard -> Collections.nCopies(weights.get(shard.index()), shard).stream())
            .toArray(Shard[]::new);
    return row -> slots[(int) Long.remainderUnsigned(key.applyAsLong(row), slots.length)];
  }

  /** Sends whole blocks to the shards in turn, in proportion to their weights. */
  static ShardRouter inTurn(List<Shard> shards, List<Integer> weights) {
    // Start each shard with a random fraction of a turn, so that subtasks and restarts do not all
    // begin with the same shard.
    double[] turns = ThreadLocalRandom.current().doubles(shards.size()).toArray();
    Comparator<Shard> byLoad =
        Comparator.comparingDouble(shard -> turns[shard.index()] / weights.get(shard.index()));
    return new ShardRouter() {
      private Shard current = Collections.min(shards, byLoad);

      @Override
      public Shard shardOf(RowEncoder<?> row) {
        return current;
      }

      @Override
      public void blocksSealed() {
        turns[current.index()]++;
        current = Collections.min(shards, byLoad);
      }
    };
  }
}
