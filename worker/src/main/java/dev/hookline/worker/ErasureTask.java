package dev.hookline.worker;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats all deletions and erasures on new rows, because the job does not apply them. */
final class ErasureTask implements PeriodicTask {

  /**
   * A shorter interval would be costly, because an application has to compare all objects after one
   * of them was changed.
   */
  static final Duration INTERVAL = Duration.ofMinutes(1);

  /** How often in a row the work is left to a command, which may hang. */
  private static final int MAX_SKIPPED_RUNS = 10;

  private static final Logger LOG = LoggerFactory.getLogger(ErasureTask.class);

  private final ErasureService erasures;
  private final Supplier<FeedPosition> feed;
  private int skippedRuns;

  ErasureTask(ErasureService erasures, Supplier<FeedPosition> feed) {
    this.erasures = erasures;
    this.feed = feed;
  }

  @Override
  public void runOnce() {
    if (erasures.directory().isSweptByCommand() && skippedRuns++ < MAX_SKIPPED_RUNS) {
      return;
    }
    skippedRuns = 0;
    try {
      erasures.sweepIfChanged(feed.get());
    } finally {
      erasures.warnings().forEach(LOG::warn);
    }
  }

  @Override
  public void close() {
    erasures.close();
  }
}
