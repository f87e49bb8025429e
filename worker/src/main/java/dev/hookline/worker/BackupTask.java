package dev.hookline.worker;

import dev.hookline.maintenance.backup.Backup;
import dev.hookline.maintenance.backup.BackupService;
import dev.hookline.task.PeriodicTask;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does what {@code hookline backup} does, whenever the newest backup is older than the interval. It
 * keeps no schedule of its own, so a restart neither skips nor repeats a backup.
 */
final class BackupTask implements PeriodicTask {

  private static final Logger LOG = LoggerFactory.getLogger(BackupTask.class);
  private static final Duration MAX_POLL_INTERVAL = Duration.ofMinutes(5);

  private final BackupService backups;
  private final Duration interval;
  private volatile Optional<Backup> newest = Optional.empty();

  private BackupTask(BackupService backups, Duration interval) {
    this.backups = backups;
    this.interval = interval;
  }

  /** Returns the task, if the interval is set. {@link WorkerConfig} then has the password. */
  static Optional<BackupTask> of(WorkerConfig config) {
    return config
        .backup()
        .interval()
        .map(
            interval ->
                new BackupTask(
                    new BackupService(config.requireWriter(), config.backup()), interval));
  }

  Duration pollInterval() {
    return Collections.min(List.of(interval.dividedBy(10), MAX_POLL_INTERVAL));
  }

  @Override
  public void runOnce() {
    newest = backups.latest();
    backups
        .createIfDue(interval)
        .ifPresent(
            backup -> {
              LOG.info("created the backup {} in {}", backup.name(), backups.location());
              newest = Optional.of(backup);
              backups
                  .removeOldChains(backup)
                  .forEach(chain -> LOG.info("removed the old chain {}", chain));
            });
  }

  @Override
  public String warning() {
    return newest.flatMap(backups::warning).or(backups::omission).orElse("");
  }

  Duration interval() {
    return interval;
  }

  /** Returns the age of the newest backup; empty if there is none, or if it has a warning. */
  Optional<Duration> age() {
    return newest
        .filter(backup -> backups.warning(backup).isEmpty())
        .map(backup -> Duration.between(backup.time(), Instant.now()));
  }
}
