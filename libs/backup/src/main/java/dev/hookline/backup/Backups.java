package dev.hookline.backup;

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

  /** Returns the backup of this name, or the newest for {@link #LATEST}. Fails if there is none. */
  public Backup find(String name) {
    return newest(list().stream().filter(b -> name.equals(LATEST) || name.equals(b.name())).toList())
        .orElseThrow(
            () ->
                HooklineException.error(
                    "%s has no complete backup '%s'; see 'hookline backup list'"
                        .formatted(location(), name)));
  }

  /**
   * Backs up all tables, while inserts go on. Fails if another backup is running.
   *
   * @param full whether to make a full backup, even if the newest one is recent enough as a base
   */
  public Backup create(boolean full) {
    if (isRunning()) {
      throw HooklineException.error("another backup is running; try again when it has finished");
    }
    return create(full ? Optional.empty() : newest(list()));
  }

  /** Makes a backup, unless one is running or the newest is younger than the interval. */
  public Optional<Backup> createIfDue(Duration interval) {
    // In this order: a backup that finishes between the two requests is in the list.
    if (isRunning()) {
      return Optional.empty();
    }
    Optional<Backup> newest = newest(list());
    if (newest.isPresent() && now().isBefore(newest.get().time().plus(interval))) {
      return Optional.empty();
    }
    return Optional.of(create(newest));
  }

  private Backup create(Optional<Backup> newest) {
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
    location.copy("BACKUP %s TO %s, id = '%s'".formatted(tables, location.clause(backup), id()));
    return backup;
  }

  /**
   * Adds the rows that the database lacks from a backup. It removes no row, and fires no
   * materialized view. If it is interrupted, call it again.
   *
   * <p>Migrate the database first. Afterwards, compute the derived tables again: a backup does not
   * copy all tables at the same instant.
   *
   * @param progress is told each step, such as {@code restoring commits}
   */
  public RestoreResult restore(Backup backup, Consumer<String> progress) {
    return new Restore(writer, location, backup).run(progress);
  }

  /** ClickHouse rejects a backup while another one of the same id is running. */
  private String id() {
    return "hookline-" + writer.database();
  }

  private boolean isRunning() {
    String sql = "SELECT 1 FROM system.backups WHERE id = '%s' AND status = 'CREATING_BACKUP'";
    return !location.read(sql.formatted(id())).isEmpty();
  }

  private Instant now() {
    return Instant.ofEpochMilli(
        Long.parseLong(location.read("SELECT toUnixTimestamp64Milli(now64(3))").get(0)));
  }

  private static Optional<Backup> newest(List<Backup> backups) {
    return backups.stream().max(Comparator.comparing(Backup::name));
  }
}
