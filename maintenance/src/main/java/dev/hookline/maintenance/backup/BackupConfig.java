package dev.hookline.maintenance.backup;

import dev.hookline.config.Secret;
import dev.hookline.config.Setting;
import dev.hookline.config.SettingException;
import java.time.Duration;
import java.util.Optional;

/**
 * Where backups are kept, and when they are made.
 *
 * @param to an absolute folder on ClickHouse's machine, or the URL of a folder in an S3 bucket
 * @param accessKeyId for S3; without it, ClickHouse uses credentials of its own
 * @param secretAccessKey for S3
 * @param interval the time between two scheduled backups; if empty, the worker makes no backups
 * @param fullInterval how old the newest full backup may get before another full backup is made
 * @param keep how many chains (a full backup with its incremental backups) to keep; 0 keeps all.
 *     The worker removes old chains only from a folder on its own machine
 */
public record BackupConfig(
    @Setting(example = "https://my-bucket.s3.eu-west-1.amazonaws.com/hookline") Optional<String> to,
    Optional<Secret> accessKeyId,
    Optional<Secret> secretAccessKey,
    @Setting(min = "1min", max = "7d", example = "24h") Optional<Duration> interval,
    @Setting(value = "7d", min = "1min", max = "90d") Duration fullInterval,
    @Setting(value = "4", min = "0", max = "1000") int keep) {

  /** Matches a folder or a URL without quotes, globs and credentials. */
  private static final String LOCATION = "(/|https?://(?!.*@))[^'\\\\*?{}\\p{Cntrl}]+";

  public BackupConfig {
    if (to.isPresent() && !to.get().matches(LOCATION)) {
      throw new SettingException(
          "to",
          "must be an absolute folder or an http(s) URL of S3 without @, with none of ' \\ * ? { }");
    }
    if (accessKeyId.isPresent() != secretAccessKey.isPresent()) {
      throw new SettingException("accessKeyId", "needs secretAccessKey: set both or neither");
    }
    if (interval.isPresent() && to.isEmpty()) {
      throw new SettingException("to", "is required if interval is set");
    }
  }
}
