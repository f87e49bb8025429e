package dev.hookline.standalone.supervisor;

import dev.hookline.clients.HooklineException;
import java.nio.file.Path;

/**
 * Keeps ClickHouse and Flink stopped while the home's disk is full.
 *
 * <p>The embedded engine ignores a failed write, and keeps a broken part. At its next start, it
 * discards that part. If the part came from a merge, it uses the sources again, but it keeps
 * sources for only 8 minutes. If the part came from an insert, the restored job sends the block
 * again, unless a later checkpoint has completed. So both must stop at once.
 */
record FullDiskGuard(Path home) {
  private static final long MIN_FREE_MIB = 64;

  /** Whether the supervisor must keep the process of this name stopped. */
  boolean mustStayStopped(String process) {
    return (process.equals("clickhouse") || LocalJob.isFlink(process)) && isFull();
  }

  /** Fails a start that could not write its files. */
  void requireSpace() {
    if (isFull()) {
      throw HooklineException.error(
          "the disk of %s has less than %d MiB free: free at least 1 GiB, and start again"
              .formatted(home, MIN_FREE_MIB));
    }
  }

  private boolean isFull() {
    // Both are 0 if the file system does not tell.
    return home.toFile().getUsableSpace() < MIN_FREE_MIB << 20 && home.toFile().getTotalSpace() > 0;
  }
}
