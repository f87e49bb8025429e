package dev.hookline.sink.clickhouse.internal.block;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The shard that a block is sealed for. A block never goes to another one, which would not know its
 * token.
 *
 * @param index its position among the sink's shards, from 0
 * @param count the number of those shards
 * @param addresses the URLs of its replicas, separated by commas
 */
public record Shard(int index, int count, String addresses) {

  /** The only shard, whatever its address. */
  public static final Shard ONLY = new Shard(0, 1, "");

  /**
   * Finds this shard among those of a job, which may have been restored with other shards. A shared
   * URL identifies it. If all its URLs have changed, its position does, unless shards were added or
   * removed.
   */
  public Optional<Shard> findIn(List<Shard> shards) {
    List<String> replicas = List.of(addresses.split(","));
    return shards.stream()
        .filter(shard -> Stream.of(shard.addresses.split(",")).anyMatch(replicas::contains))
        .findFirst()
        .or(() -> shards.size() == count ? Optional.of(shards.get(index)) : Optional.empty());
  }
}
