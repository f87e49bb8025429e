package dev.hookline.maintenance.backup;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The backups of one database. The folder or bucket is their only record, so they are found after
 * ClickHouse has lost everything. Every method throws {@link HooklineException}, whose message has
 * no credentials. Thread-safe.
 */
public final class Backups {

  /** Stands for the name of the newest backup. */
  public static final String LATEST = "latest";

  /** The table with the names of the backups whose rows the database has. */
  static final String STARTED = "started_backups";

  private static final Pattern MARKER =
      Pattern.compile("/(%1$s)/(%1$s)/\\.(backup|lock)$".formatted(Backup.NAME_PATTERN));

  /** The staging tables of a rebuild or a restore. */
  private static final String STAGING = "[a-z]+_[0-9a-f]{12}_.*";

  private final ClickHouseClient writer;
  private final Location location;
  private final Duration fullInterval;

  /**
   * Creates an instance, without a request.
   *
   * @param writer a client of {@code hookline_writer}
   * @throws HooklineException if {@code backup.to} is not set
   */
  public Backups(ClickHouseClient writer, BackupConfig config) {
    this.writer = writer;
    this.location = new Location(writer, config);
    this.fullInterval = config.fullInterval();
  }

  /** Returns the folder or the URL. */
  public String location() {
    return location.root();
  }

  /** Returns the backups that are complete and whose base is, the oldest first. */
  public List<Backup> list() {
    Set<Backup> complete = new HashSet<>();
    Set<Backup> locked = new HashSet<>();
    // ClickHouse creates .lock first. At the end it writes .backup, and then removes .lock.
    for (String path :
        location.read("SELECT _path FROM " + location.files("*/*/.{backup,lock}", "One"))) {
      Matcher marker = MARKER.matcher(path);
      if (marker.find()) {
        Backup backup = new Backup(marker.group(2), marker.group(1));
        (marker.group(3).equals("lock") ? locked : complete).add(backup);
      }
    }
    complete.removeAll(locked);
    return complete.stream()
        .filter(backup -> complete.contains(backup.full()))
        .sorted(Comparator.comparing(Backup::name))
        .toList();
  }

  /** Returns the newest complete backup. */
  public Optional<Backup> latest() {
    return list().stream().reduce((older, newer) -> newer);
  }

  /** Returns the backup of this name, or the newest for {@link #LATEST}. Fails if there is none. */
  public Backup find(String name) {
    return list().stream()
        .filter(backup -> name.equals(LATEST) || name.equals(backup.name()))
        .reduce((older, newer) -> newer)
        .orElseThrow(
            () ->
                HooklineException.error(
                    "%s has no complete backup '%s'; see 'hookline backup list'"
                        .formatted(location(), name)));
  }

  /**
   * Backs up all tables, while inserts go on. Fails if another backup is running.
   *
   * @param full whether to make a full backup in any case. Otherwise it fails if the database lacks
   *     the newest backup, because the new one would hide it.
   */
  public Backup create(boolean full) {
    String id =
        nextId()
            .orElseThrow(
                () -> HooklineException.error("another backup is running; try again later"));
    return create(id, full ? Optional.empty() : latest());
  }

  /** Makes a backup, unless one is running or the newest is younger than the interval. */
  public Optional<Backup> createIfDue(Duration interval) {
    // In this order: a backup that finishes between the two requests is in the list.
    Optional<String> id = nextId();
    if (id.isEmpty()) {
      return Optional.empty();
    }
    Optional<Backup> newest = latest();
    if (newest.isPresent() && now().isBefore(newest.get().time().plus(interval))) {
      return Optional.empty();
    }
    return Optional.of(create(id.get(), newest));
  }

  private Backup create(String id, Optional<Backup> newest) {
    newest.ifPresent(this::requireInDatabase);
    String tables =
        Table.all(writer).keySet().stream()
            .filter(name -> !name.matches(STAGING))
            .map(name -> "TABLE " + Table.quote(name))
            .collect(Collectors.joining(", "));
    if (tables.isEmpty()) {
      throw HooklineException.error(writer.database() + " has no tables; run 'hookline migrate'");
    }
    Instant now = now();
    String name = Backup.nameAt(now);
    Backup backup =
        new Backup(
            name,
            newest
                .map(Backup::full)
                .filter(base -> now.isBefore(base.time().plus(fullInterval)))
                .map(Backup::name)
                .orElse(name));
    location.read(
        "INSERT INTO %s SETTINGS async_insert = 0 VALUES ('%s')".formatted(STARTED, name));
    location.copy("BACKUP %s TO %s, id = '%s'".formatted(tables, location.clause(backup), id));
    return backup;
  }

  private void requireInDatabase(Backup newest) {
    if (location
        .read("SELECT 1 FROM %s WHERE name = '%s'".formatted(STARTED, newest.name()))
        .isEmpty()) {
      throw HooklineException.error(
          "the database lacks the newest backup, %s: restore it with 'hookline recover --backup latest', or go on without it with 'hookline backup --full'"
              .formatted(newest.name()));
    }
  }

  /**
   * Adds the rows that the database lacks from a backup. It removes no row, and fires no
   * materialized view. If it is interrupted, call it again.
   *
   * <p>Migrate the database first. Afterwards, compute the derived tables again: a backup does not
   * copy all tables at the same instant.
   *
   * @param progress receives each step, such as {@code restoring commits}
   */
  public RestoreResult restore(Backup backup, Consumer<String> progress) {
    return new Restore(writer, location, backup).run(progress);
  }

  /**
   * Returns the id of the next backup, or empty while one is running. ClickHouse accepts an id only
   * once. So if another process starts a backup after this call, ours is rejected.
   */
  private Optional<String> nextId() {
    String prefix = "hookline-" + writer.database() + "-";
    String sql =
        """
        SELECT max(toUInt64OrZero(substring(id, %d))) + 1 FROM system.backups
        WHERE startsWith(id, '%s') HAVING countIf(status = 'CREATING_BACKUP') = 0"""
            .formatted(prefix.length() + 1, prefix);
    return location.read(sql).stream().findFirst().map(number -> prefix + number);
  }

  private Instant now() {
    return Instant.ofEpochMilli(
        Long.parseLong(location.read("SELECT toUnixTimestamp64Milli(now64(3))").get(0)));
  }
}
