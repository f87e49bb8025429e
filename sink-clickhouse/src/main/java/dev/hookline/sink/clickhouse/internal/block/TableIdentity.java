package dev.hookline.sink.clickhouse.internal.block;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Identifies the table on one shard, so that a proof of a commit counts for no other table.
 *
 * @param id a hash of the table's UUID, or of its Keeper path, which all replicas share
 * @param uuid changes when the table is created again, and may differ between replicas
 * @param serverStart at or shortly after the server's start, in epoch millis on its clock
 * @param serverClock returns the server's time in epoch millis, or a slightly earlier time
 */
public record TableIdentity(
    Shard shard, String id, String uuid, long serverStart, LongSupplier serverClock) {

  /** Returns the table on the given shard; empty if the sink no longer has that shard. */
  public static Optional<TableIdentity> find(Shard shard, List<TableIdentity> tables) {
    return shard
        .findIn(tables.stream().map(TableIdentity::shard).toList())
        .map(found -> tables.get(found.index()));
  }

  /** Returns a hash of the tables' ids and URLs. */
  public static String fingerprint(List<TableIdentity> tables) {
    return hash(
        tables.stream()
            .map(table -> table.id() + table.shard().addresses())
            .collect(Collectors.joining(";")));
  }

  /** Returns 16 hexadecimal digits, for use in the name of a file. */
  public static String hash(String text) {
    return "%016x".formatted(UUID.nameUUIDFromBytes(text.getBytes(UTF_8)).getMostSignificantBits());
  }

  /**
   * Returns a hash that also differs for a recreated table, and for a server with a cloned disk.
   */
  public String instance() {
    return hash(id + uuid + shard.addresses());
  }

  /** Returns whether the server has run without a restart since a time on its clock. */
  public boolean hasRunSince(long millis) {
    return serverStart <= millis && millis <= serverClock.getAsLong();
  }
}
