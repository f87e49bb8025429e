package dev.hookline.chaos.nemesis;

import dev.hookline.clients.flink.FlinkClient;
import java.time.Duration;

/**
 * The checkpoint that a restarted job was restored from, as its JobManager reports it. A job that
 * starts without one has lost its offsets and its state.
 */
final class Restore {

  private final FlinkClient flink;

  /** The first restore that was seen. Later restores, after a failure of the job, do not count. */
  private String place;

  Restore(FlinkClient flink) {
    this.flink = flink;
  }

  /** Whether a job that is stopped now has a checkpoint to restore. */
  static boolean isPossible(FlinkClient flink) {
    return flink.latestCheckpoint().value().isPresent() || flink.restoredFrom().value().isPresent();
  }

  /** Checks early for a restore, and does not fail if there is none yet. */
  void look(Duration limit) throws InterruptedException {
    try {
      var unused = fromAny(limit);
    } catch (DidNotBite e) {
      // fromAny and from check again.
    }
  }

  /**
   * Waits until the job has been restored from any checkpoint.
   *
   * @return what it was
   * @throws DidNotBite if Flink reports no restore within the limit
   */
  String fromAny(Duration limit) throws DidNotBite, InterruptedException {
    if (place == null) {
      place =
          Await.seen(
              "the job to begin with a checkpoint", limit, () -> flink.restoredFrom().value());
    }
    return "the job began with " + name(place);
  }

  /**
   * As {@link #fromAny}, with this one.
   *
   * @param savepoint its place
   * @throws DidNotBite also when it was another one
   */
  String from(String savepoint, Duration limit) throws DidNotBite, InterruptedException {
    String seen = fromAny(limit);
    // Not the places as they are: one may say file:/ where the other says file:///.
    if (!name(place).equals(name(savepoint))) {
      throw new DidNotBite(seen + " and not with " + name(savepoint));
    }
    return seen;
  }

  /** Savepoints' names have a random part, and checkpoints' their number. */
  static String name(String place) {
    String folder = place.endsWith("/") ? place.substring(0, place.length() - 1) : place;
    return folder.substring(folder.lastIndexOf('/') + 1);
  }
}
