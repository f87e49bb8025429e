package dev.hookline.sink.clickhouse.internal.block;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shard to which a block belongs. A block is never sent to another shard, because that shard
 * would not know its token and so could not discard a duplicate.
 *
 * @param index the shard's position in the sink's endpoint list, from 0
 * @param count the number of shards in that list
 * @param addresses the URLs of the shard's replicas, separated by commas
 */
public record Shard(int index, int count, String addresses) {

  /** The shard of a table that has only one, at any address. */
  public static final Shard ONLY = new Shard(0, 1, "");

  /**
   * Finds this shard among the job's current shards, which may have changed since the block was
   * checkpointed. A shard matches if it has a URL in common with this one. If none does, the shard
   * at the same position matches, provided that the number of shards is unchanged.
   */
  public Optional<Shard> findIn(List<Shard> shards) {

    return shards.stream()
        .filter(this::sharesUrlWith)
        .findFirst()
        .or(() -> shards.size() == count ? Optional.of(shards.get(index)) : Optional.empty());
  }

  /** Returns whether both shards have a URL in common. */
  public boolean sharesUrlWith(Shard other) {
    return Stream.of(other.addresses.split(",")).anyMatch(List.of(addresses.split(","))::contains);
  }
}
