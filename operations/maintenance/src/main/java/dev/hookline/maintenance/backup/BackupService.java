package dev.hookline.maintenance.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.audit.DetachedParts;
import dev.hookline.audit.LossDetector;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.status.StoredLosses;
import dev.hookline.tables.UserTables;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The backups of one database. The folder or bucket is their only record, so they are found after
 * ClickHouse has lost everything. Every method throws {@link HooklineException}, whose message has
 * no credentials. Thread-safe.
 */
public final class BackupService {

  /** Stands for the name of the newest backup. */
  public static final String LATEST = "latest";

  /** The table with the names of the backups whose rows the database has. */
  static final String STARTED = "started_backups";

  /** A database of 0.5.0, which is backed up before its upgrade, lacks this table. */
  private static final String INTACT = "intact_backups";

  private static final Pattern MARKER =
      Pattern.compile("/(%1$s)/(%1$s)/\\.(backup|lock|unsynced)$".formatted(Backup.NAME_PATTERN));

  private final ClickHouseClient writer;
  private final BackupLocation location;
  private final Duration fullInterval;
  private final int keep;
  private volatile OptionalLong lastScheduledNanos = OptionalLong.empty();

  /**
   * Creates an instance. It does not contact ClickHouse.
   *
   * @param writer a client of {@code hookline_writer}
   * @throws HooklineException if {@code backup.to} is not set
   */
  public BackupService(ClickHouseClient writer, BackupConfig config) {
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
   * <p>A full backup checks the tables first. If a part is damaged, the backup continues the newest
   * chain instead, and has a {@link #warning}. Without a chain to continue, it fails.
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
    if (newest.isPresent() && isYoungerThan(newest.get(), interval)) {
      return Optional.empty();
    }
    // On a new machine, a backup of no events would hide the backups that are copied there later.
    if (newest.isEmpty()
        && writer.strings(Sql.of("SELECT org FROM normalized_events LIMIT 1")).isEmpty()) {
      return Optional.empty();
    }
    Backup backup = create(id.get(), newest);
    lastScheduledNanos = OptionalLong.of(System.nanoTime());
    // Without the mark, the last good chain stays even after the damaged part has been removed.
    if (warning(backup).isEmpty()) {
      new ChainFolder(Path.of(location())).markScheduled(backup);
    }
    return Optional.of(backup);
  }

  /** A name in the future comes from a wrong clock, so only this process's own backups count. */
  private boolean isYoungerThan(Backup newest, Duration interval) {
    Instant now = now();
    if (newest.time().isAfter(now)) {
      return lastScheduledNanos.stream()
          .anyMatch(last -> System.nanoTime() - last < interval.toNanos());
    }
    return now.isBefore(newest.time().plus(interval));
  }

  /** Returns a warning if the backup is incremental although a full backup was due. */
  public Optional<String> warning(Backup backup) {
    return isFullDue(backup)
        ? Optional.of(
            "a full backup is overdue, probably because a table is damaged, and no old backup is removed; 'hookline backup --full' names the damaged part")
        : Optional.empty();
  }

  private boolean isFullDue(Backup backup) {
    return !backup.time().isBefore(backup.full().time().plus(fullInterval));
  }

  /**
   * Removes the chains before the newest {@code keep} complete chains, and returns their names.
   * Does nothing if the backups are not in a folder on this machine, after a failed check, or if
   * data is missing or was missing during the new backup.
   *
   * <p>A chain with a backup that the database lacks may be the only copy of lost data. Such a
   * chain is neither counted nor removed. Neither is a chain with a backup that {@link
   * #createIfDue} has not marked as its own.
   *
   * @param created the backup that was just made, which has the rows of all removed chains
   */
  public List<String> removeOldChains(Backup created) {
    ChainFolder folder = new ChainFolder(Path.of(location()));
    if (keep == 0
        || warning(created).isPresent()
        || !folder.contains(created)
        || !isIntact(created)
        || missingData().isPresent()) {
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
    removable.remove(created.base()); // another worker may have made newer chains meanwhile
    return folder.remove(removable.headSet(oldestKept));
  }

  private Backup create(String id, Optional<Backup> newest) {
    newest.ifPresent(this::requireInDatabase);
    List<String> tables =
        MergeTreeTable.all(writer).values().stream()
            .filter(
                table -> !StagingTables.isStaging(table.name()) && !table.name().startsWith("."))
            .map(MergeTreeTable::quoted)
            .toList();
    if (tables.isEmpty()) {
      throw HooklineException.error(writer.database() + " has no tables; run 'hookline migrate'");
    }
    String name = nextName();
    Backup backup = chooseChain(name, newest, tables);
    // A repair during the backup comes too late for it, so the check runs before and after.
    boolean wasIntact = tables.contains(MergeTreeTable.quote(INTACT)) && missingData().isEmpty();
    writer.insert(STARTED, "TSV", name.getBytes(UTF_8));
    String sql =
        "BACKUP TABLE %s TO %s, id = %s"
            .formatted(String.join(", TABLE ", tables), location.clause(backup), Literals.of(id));
    new ChainFolder(Path.of(location())).writeDurably(backup, () -> location.copy(sql));
    if (wasIntact && missingData().isEmpty()) {
      writer.insert(INTACT, "TSV", name.getBytes(UTF_8));
    }
    return backup;
  }

  /**
   * Looks for data that the database has lost, and that an older backup may still have. It does not
   * rely on the last audit, because the loss may be newer.
   *
   * @return what is missing and how to repair it, or why that is unknown; empty if nothing is
   */
  public Optional<String> missingData() {
    try {
      StoredLosses losses = new LossDetector(writer).check();
      return losses.isOpen()
          ? Optional.of(losses.message())
          : new UserTables(writer).findLostRows().stream().findFirst();
    } catch (ClickHouseException e) {
      if (e.code() == ClickHouseException.UNKNOWN_TABLE
          && !MergeTreeTable.all(writer).containsKey(INTACT)) {
        return Optional.empty();
      }
      // A damaged part must not prevent the backup of all other parts.
      return Optional.of("The search for vanished events failed: " + e.getMessage());
    }
  }

  /** Returns whether it is known that no data was missing while this backup was made. */
  private boolean isIntact(Backup backup) {
    Sql sql = Sql.of("SELECT name FROM intact_backups WHERE name = {name:String}");
    return !writer.strings(sql.bind("name", backup.name())).isEmpty();
  }

  /**
   * Returns a name after all others, even if the clock was set back, because the names order the
   * backups. The random step keeps two workers from choosing the same folder.
   */
  private String nextName() {
    Instant now = now();
    return Backup.nameAt(
        latest()
            .map(Backup::time)
            .filter(newest -> !newest.isBefore(now))
            .map(newest -> newest.plusMillis(ThreadLocalRandom.current().nextLong(1, 10_000)))
            .orElse(now));
  }

  /** An incremental backup refers to its base's copy of a part, even if the part is damaged now. */
  private Backup chooseChain(String name, Optional<Backup> newest, List<String> tables) {
    Optional<Backup> incremental = newest.map(backup -> new Backup(name, backup.base()));
    if (incremental.isPresent() && !isFullDue(incremental.get())) {
      return incremental.get();
    }
    Optional<String> damage = tables.stream().flatMap(table -> check(table).stream()).findFirst();
    if (damage.isEmpty()) {
      return new Backup(name, name);
    }
    return incremental.orElseThrow(() -> HooklineException.checkFailed(damage.get()));
  }

  private record CheckedPart(String partPath, boolean isPassed, String message) {}

  /** Describes the first damaged part of a table. BACKUP itself verifies no checksum. */
  private Optional<String> check(String table) {
    Sql check = Sql.of("CHECK TABLE " + table + " SETTINGS check_query_single_value_result = 0");
    try {
      return writer.withTimeout(BackupLocation.COPY_TIMEOUT).list(check, CheckedPart.class).stream()
          .filter(part -> !part.isPassed())
          .map(
              part ->
                  "the part %s of %s is damaged (%s); repair it as in docs/operate/backup.md#a-damaged-part"
                      .formatted(part.partPath(), table, part.message()))
          .findFirst();
    } catch (ClickHouseException e) {
      // The grant comes with an optional migration, and 'migrate' reports that it is missing.
      if (e.code() == ClickHouseException.ACCESS_DENIED) {
        return Optional.empty();
      }
      throw e;
    }
  }

  private void requireInDatabase(Backup newest) {
    Sql sql = Sql.of("SELECT name FROM started_backups WHERE name = {name:String}");
    if (writer.text(sql.bind("name", newest.name()), "TSV").isEmpty()) {
      throw HooklineException.error(
          "the database lacks the newest backup, %s: restore it with 'hookline recover --backup latest', or go on without it with 'hookline backup --full'"
              .formatted(newest.name()));
    }
  }

  /** Fails if {@link #restore} would refuse a backup because of its release. Changes nothing. */
  public void requireRestorable(Backup backup) {
    new Restore(writer, location, backup).requireCompatibleSchema();
  }

  /**
   * Adds the rows that the database lacks from a backup. It removes no row, and fires no
   * materialized view. If it is interrupted, call it again.
   *
   * <p>Migrate the database first. Afterwards, compute the hourly tables and the objects again: a
   * backup does not copy all tables at the same instant.
   *
   * @param progress receives each step, such as {@code restoring commits}
   */
  public RestoreResult restore(Backup backup, Consumer<String> progress) {
    RestoreResult result = new Restore(writer, location, backup).run(progress);
    if (isIntact(backup)) {
      new DetachedParts(writer).resolve(DetachedParts.TABLES);
    }
    return result;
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
