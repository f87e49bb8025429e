package dev.hookline.maintenance.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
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
      Pattern.compile("/(%1$s)/(%1$s)/\\.(backup|lock|unsynced)$".formatted(Backup.NAME_PATTERN));

  private final ClickHouseClient writer;
  private final BackupLocation location;
  private final Duration fullInterval;
  private final int keep;

  /**
   * Creates an instance. It does not contact ClickHouse.
   *
   * @param writer a client of {@code hookline_writer}
   * @throws HooklineException if {@code backup.to} is not set
   */
  public Backups(ClickHouseClient writer, BackupConfig config) {
    this.writer = writer;
    this.location = new BackupLocation(writer, config);
    this.fullInterval = config.fullInterval();
    this.keep = config.keep();
  }

  /** Returns the folder or the URL. */
  public String location() {
    return location.root();
  }

  /** Returns the complete backups whose full backup is complete too, the oldest first. */
  public List<Backup> list() {
    Set<Backup> complete = new HashSet<>();
    Set<Backup> unfinished = new HashSet<>();
    // ClickHouse creates .lock first. At the end it writes .backup, and then removes .lock.
    // ChainFolder keeps .unsynced until all files are on the disk.
    for (String path :
        location.read(
            "SELECT _path FROM " + location.files("*/*/.{backup,lock,unsynced}", "One"))) {
      Matcher marker = MARKER.matcher(path);
      if (marker.find()) {
        Backup backup = new Backup(marker.group(2), marker.group(1));
        (marker.group(3).equals("backup") ? complete : unfinished).add(backup);
      }
    }
    complete.removeAll(unfinished);
    return complete.stream()
        .filter(backup -> complete.contains(backup.full()))
        .sorted(Comparator.comparing(Backup::name))
        .toList();
  }

  /** Returns the newest complete backup. */
  public Optional<Backup> latest() {
    return list().stream().reduce((older, newer) -> newer);
  }

  /** Returns the backup of this name, or the newest for {@link #LATEST}. Fails if it is missing. */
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
   * Backs up all tables, while inserts continue. Fails if another backup is running.
   *
   * @param full whether to make a full backup in any case. Otherwise it fails if the database lacks
   *     the newest backup, because the new backup would hide the newest.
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
    // The id comes first, so that a backup that finishes between the two requests is in the list.
    Optional<String> id = nextId();
    if (id.isEmpty()) {
      return Optional.empty();
    }
    Optional<Backup> newest = latest();
    if (newest.isPresent() && now().isBefore(newest.get().time().plus(interval))) {
      return Optional.empty();
    }
    // On a new machine, a backup of no events would hide the backups that are copied there later.
    if (newest.isEmpty()
        && writer.strings(Sql.of("SELECT org FROM normalized_events LIMIT 1")).isEmpty()) {
      return Optional.empty();
    }
    Backup backup = create(id.get(), newest);
    new ChainFolder(Path.of(location())).markScheduled(backup);
    return Optional.of(backup);
  }

  /**
   * Removes the chains before the newest {@code keep} complete chains, and returns their names.
   * Does nothing unless the backups are in a folder on this machine.
   *
   * <p>A chain with a backup that the database lacks may be the only copy of lost data. Such a
   * chain is neither counted nor removed. Neither is a chain with a backup that {@link
   * #createIfDue} has not marked as its own.
   *
   * @param created the backup that was just made, which has the rows of all removed chains
   */
  public List<String> removeOldChains(Backup created) {
    ChainFolder folder = new ChainFolder(Path.of(location()));
    if (keep == 0 || !folder.contains(created)) {
      return List.of();
    }
    List<Backup> complete = list();
    List<String> inDatabase =
        writer.text("SELECT name FROM started_backups", "TSV").lines().toList();
    NavigableSet<String> removable = new TreeSet<>(inDatabase);
    for (Backup backup : complete) {
      if (!inDatabase.contains(backup.name()) || !folder.isScheduled(backup)) {
        removable.remove(backup.base());
      }
    }
    List<String> chains =
        complete.stream()
            .filter(Backup::isFull)
            .map(Backup::name)
            .filter(removable::contains)
            .toList();
    if (chains.size() < keep) {
      return List.of();
    }
    String oldestKept = chains.get(chains.size() - keep);
    removable.remove(created.base()); // it is not the newest chain if the clock was set back
    return folder.remove(removable.headSet(oldestKept));
  }

  private Backup create(String id, Optional<Backup> newest) {
    newest.ifPresent(this::requireInDatabase);
    String tables =
        MergeTreeTable.all(writer).values().stream()
            .filter(
                table -> !StagingTables.isStaging(table.name()) && !table.name().startsWith("."))
            .map(table -> "TABLE " + table.quoted())
            .collect(Collectors.joining(", "));
    if (tables.isEmpty()) {
      throw HooklineException.error(writer.database() + " has no tables; run 'hookline migrate'");
    }
    Instant now = now();
    String name = Backup.nameAt(now);
    String base =
        newest
            .map(Backup::full)
            .filter(full -> now.isBefore(full.time().plus(fullInterval)))
            .map(Backup::name)
            .orElse(name);
    Backup backup = new Backup(name, base);
    writer.insert(STARTED, "TSV", name.getBytes(UTF_8));
    String sql =
        "BACKUP %s TO %s, id = %s".formatted(tables, location.clause(backup), Literals.of(id));
    new ChainFolder(Path.of(location())).writeDurably(backup, () -> location.copy(sql));
    return backup;
  }

  private void requireInDatabase(Backup newest) {
    Sql sql = Sql.of("SELECT name FROM started_backups WHERE name = {name:String}");
    if (writer.text(sql.bind("name", newest.name()), "TSV").isEmpty()) {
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
    Sql sql =
        Sql.of(
            """
            SELECT concat({prefix:String}, max(toUInt64OrZero(substring(id, length({prefix:String}) + 1))) + 1)
            FROM system.backups WHERE startsWith(id, {prefix:String})
            HAVING countIf(status = 'CREATING_BACKUP') = 0""");
    return writer.text(sql.bind("prefix", prefix), "TSV").lines().findFirst();
  }

  private Instant now() {
    return writer.one(Sql.of("SELECT now64(3)"), Instant.class);
  }
}
