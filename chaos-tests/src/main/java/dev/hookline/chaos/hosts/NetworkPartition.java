package dev.hookline.chaos.hosts;

import dev.hookline.standalone.servers.StandaloneException;
import dev.hookline.standalone.servers.launch.CommandOutput;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;

/**
 * A network partition that silently drops packets in both directions, so that neither side gets an
 * error. Each partition is a separate nftables table, so several can exist at once.
 */
public final class NetworkPartition {

  private static final AtomicInteger NUMBERS = new AtomicInteger();
  private static final Pattern COUNTER = Pattern.compile("counter packets (\\d+)");

  /**
   * The nftables rules. The prerouting hook filters the hosts' packets, and the output hook filters
   * the suite's own.
   */
  private static final String TABLE =
      """
      table ip %1$s {
        chain rules {
          ip saddr %2$s ip daddr { %3$s } counter drop
          ip daddr %2$s ip saddr { %3$s } counter drop
        }
        chain routed { type filter hook prerouting priority 0; jump rules; }
        chain sent { type filter hook output priority 0; jump rules; }
      }
      """;

  private final Path directory;
  private final String table = "partition" + NUMBERS.incrementAndGet();
  private final Instant start = Instant.now();
  private volatile boolean healed;

  private NetworkPartition(Path directory) {
    this.directory = directory;
  }

  static NetworkPartition between(Path directory, String address, List<String> others) {
    NetworkPartition partition = new NetworkPartition(directory);
    partition.nft(TABLE.formatted(partition.table, address, String.join(", ", others)));
    return partition;
  }

  public long droppedPackets() {
    return COUNTER
        .matcher(nft("list table ip " + table))
        .results()
        .mapToLong(counter -> Long.parseLong(counter.group(1)))
        .sum();
  }

  /** Ends the partition. Call it only once. */
  public void heal() {
    nft("delete table ip " + table);
    healed = true;
  }

  boolean existsFor(Duration duration) {
    return !healed && Instant.now().isAfter(start.plus(duration));
  }

  private String nft(String commands) {
    CommandOutput output =
        CommandOutput.of(directory, Duration.ofMinutes(2), List.of("nft", commands));
    if (output.exitCode() != 0) {
      throw new StandaloneException("nft failed: " + output.text());
    }
    return output.text();
  }
}
