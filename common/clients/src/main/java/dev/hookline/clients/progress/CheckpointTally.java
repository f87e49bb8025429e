package dev.hookline.clients.progress;

import dev.hookline.clients.flink.FlinkClient.CheckpointCount;

/**
 * Counts the checkpoints that complete while it watches. Thread-safe.
 *
 * <p>Flink's own count does not serve. Each leader counts from 0, a deposed one may answer once
 * more, and a standby answers from a cache of its own. So only a rise within one submission counts.
 */
final class CheckpointTally {

  private CheckpointCount highest = new CheckpointCount(Long.MIN_VALUE, 0);
  private long total;

  /** Returns the total, which never falls. */
  synchronized long add(CheckpointCount count) {
    if (count.submittedAt() != highest.submittedAt()) {
      highest = count;
    } else if (count.completed() > highest.completed()) {
      total += count.completed() - highest.completed();
      highest = count;
    }
    return total;
  }
}
