package dev.hookline.standalone.supervisor;

import java.nio.file.Path;
import java.util.Optional;

/**
 * Keeps Kafka, ClickHouse and Flink stopped while the disk of the data directory is full.
 *
 * <p>ClickHouse and Flink must stop immediately, because the embedded ClickHouse engine ignores a
 * failed write and leaves a broken part, which it discards at its next start. If the part came from
 * a merge, the engine falls back to the source parts, but it keeps those for only 8 minutes. If the
 * part came from an insert, the restored job sends the block again, but only if no later checkpoint
 * has completed.
 *
 * <p>If Kafka cannot write while it recovers a log segment, it treats the segment as corrupt and
 * truncates it. If that happens to its metadata log, all topics are lost, so Kafka must not start
 * on a full disk.
 */
public final class FullDiskGuard {
  private static final long MIN_FREE_MIB = 64;

  private final Path home;

  public FullDiskGuard(Path home) {
    this.home = home;
  }

  /** Whether the supervisor must keep the process of this name stopped. */
  public boolean mustStayStopped(String process) {
    return (process.matches("kafka|clickhouse") || LocalJobControl.isFlink(process)) && isFull();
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
    // Both values are 0 if the file system does not report them.
    return home.toFile().getUsableSpace() < MIN_FREE_MIB << 20 && home.toFile().getTotalSpace() > 0;
  }
}
