package dev.hookline.standalone.supervisor;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps Kafka, ClickHouse and Flink stopped while the data directory's disk is full.
 *
 * <p>The embedded engine ignores a failed write, and keeps a broken part. At its next start, it
 * discards that part. If the part came from a merge, it uses the sources again, but it keeps
 * sources for only 8 minutes. If the part came from an insert, the restored job sends the block
 * again, unless a later checkpoint has completed. So both must stop at once.
 *
 * <p>A Kafka that cannot write while it recovers a segment takes that segment for corrupt, and
 * empties it. If that hits its metadata, all topics are gone. So it must not start.
 */
public record FullDiskGuard(Path home) {
  private static final long MIN_FREE_MIB = 64;

  /** Whether the supervisor must keep the process of this name stopped. */
  public boolean mustStayStopped(String process) {
    return (process.matches("kafka|clickhouse") || LocalJob.isFlink(process)) && isFull();
  }

  /** Returns the problem and its remedy, if the disk is full. */
  public Optional<String> problem() {
    return isFull()
        ? Optional.of(
            "the disk of %s is full, with less than %d MiB free: free at least 1 GiB"
                .formatted(home, MIN_FREE_MIB))
        : Optional.empty();
  }

  private boolean isFull() {
    // Both are 0 if the file system does not tell.
    return home.toFile().getUsableSpace() < MIN_FREE_MIB << 20 && home.toFile().getTotalSpace() > 0;
  }
}
