package dev.hookline.maintenance.backup;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/**
 * A backup that was written completely, either full or incremental.
 *
 * @param name its time in UTC, such as {@code 20260301T020000.123Z}
 * @param base the name of the full backup that it builds on; a full backup has its own name
 */
public record Backup(String name, String base) {

  static final String NAME_PATTERN = "\\d{8}T\\d{6}\\.\\d{3}Z";

  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss.SSS'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  static String nameAt(Instant time) {
    return NAME.format(time);
  }

  /**
   * Returns the time in the backup's name, which is its start by ClickHouse's clock. If the clock
   * was set back, the time is just after the previous backup's instead, so that the names stay in
   * order.
   */
  public Instant time() {
    return NAME.parse(name, Instant::from);
  }

  /** Returns whether this is a full backup, which needs no other backup to be restored. */
  public boolean isFull() {
    return name.equals(base);
  }

  Backup full() {
    return new Backup(base, base);
  }

  /**
   * Returns the backup's relative path. A full backup and its incremental backups (a chain) share a
   * folder, so that they are removed together.
   */
  String path() {
    return base + "/" + name;
  }
}
