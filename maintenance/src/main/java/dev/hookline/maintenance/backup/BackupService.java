package dev.hookline.maintenance.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.audit.DetachedPartTracker;
import dev.hookline.audit.LossDetector;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Numbers;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.SqlQuotes;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.schema.Schema;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.schema.WorkDatabase.WorkObject;
import dev.hookline.status.StoredLosses;
import dev.hookline.tables.UserTables;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Creates, lists and restores the backups of one database. The list is read from the folder or
 * bucket itself, so backups are found even if ClickHouse has lost all data. Failures are thrown as
 * {@link HooklineException}, with credentials masked in the message. Thread-safe.
 */
public final class BackupService {

  /** The name by which a user selects the newest backup. */
  public static final String LATEST = "latest";

  /** The table that lists the backups that were made from this database or restored into it. */
  static final String STARTED = "started_backups";

  /** The table that lists the backups during which {@link #missingData} found no loss. */
  private static final String INTACT = "intact_backups";

  private static final Pattern MARKER =
      Pattern.compile("/(%1$s)/(%1$s)/\\.(backup|lock|unsynced)$".formatted(Backup.NAME_PATTERN));

  private final ClickHouseClient writer;
  private final BackupLocation location;
  private final Duration fullInterval;
  private final int keep;
  private volatile Optional<String> omission = Optional.empty();
  private volatile OptionalLong lastScheduledNanos = OptionalLong.empty();

  /**
   * Creates the service for the configured backup location.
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

  /** Returns the folder or S3 URL in which the backups are kept. */
  public String location() {
    return location.root();
  }

  /**
   * Returns the backups that can be restored, oldest first. It leaves out unfinished backups, and
   * incremental backups whose full backup is missing or unfinished.
   */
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

  /**
   * Returns the backup of this name, or the newest for {@link #LATEST}. Fails if it is missing, or
   * if the newest does not supersede all others, because nothing tells which of them is wanted.
   */
  public Backup find(String name) {
    List<Backup> matching =
        list().stream()
            .filter(backup -> name.equals(LATEST) || name.equals(backup.name()))
            .toList();
    List<BackupHistory> histories = BackupHistory.of(matching, this::supersededBy);
    if (histories.isEmpty()) {
      throw HooklineException.error(
          "%s has no complete backup '%s'; see 'hookline backup list'".formatted(location(), name));
    } else if (histories.size() > 1) {
      throw HooklineException.error(
          "'%s' is ambiguous, because %s has the backups of several databases, such as a lost one and its replacement, or two installations. Run %s"
              .formatted(
                  LATEST,
                  location(),
                  histories.stream().map(this::describe).collect(Collectors.joining(", or "))));
    }
    return histories.get(0).newest();
  }

  private String describe(BackupHistory history) {
    return "'hookline recover --backup %s' (%s since %s, which this database %s)"
        .formatted(
            history.newest().name(),
            Numbers.count(history.backups().size(), "backup"),
            history.oldest().time().truncatedTo(ChronoUnit.SECONDS),
            isInDatabase(history.newest()) ? "already has made or restored" : "lacks");
  }

  /** Returns the names of the backups that its database had made or restored, including its own. */
  private Set<String> supersededBy(Backup backup) {
    return new Restore(writer, location, backup).startedBackups();
  }

  /**
   * Backs up all tables, while inserts continue. Fails if another backup is running.
   *
   * <p>Before a full backup, the tables are checked for damaged parts. If one is found, a forced or
   * first backup fails, and any other becomes an incremental backup with a {@link #warning}.
   *
   * @param full whether to force a full backup. If false, the call fails if the newest existing
   *     backup was neither made from this database nor restored into it.
   */
  public Backup create(boolean full) {
    String id =
        nextId()
            .orElseThrow(
                () -> HooklineException.error("another backup is running; try again later"));
    return create(id, full ? Optional.empty() : latest());
  }

  /**
   * Makes a backup if one is due, and returns it. Returns empty if a backup is running, if the
   * newest is younger than the interval, or if there are neither backups nor events yet.
   */
  public Optional<Backup> createIfDue(Duration interval) {
    // The id comes first, so that a backup that finishes between the two requests is in the list.
    Optional<String> id = nextId();
    if (id.isEmpty()) {
      return Optional.empty();
    }
    Optional<Backup> newest = latest();
    if (newest.isPresent() && isYoungerThan(newest.get(), interval)) {
      // Otherwise the backups of another installation would stand in for ours forever.
      newest
          .filter(backup -> backup.time().isAfter(createdAt()))
          .ifPresent(this::requireInDatabase);
      return Optional.empty();
    }
    // Skips an empty database: its backup would be newer than backups that are copied here later.
    if (newest.isEmpty()
        && writer.strings(Sql.of("SELECT org FROM normalized_events LIMIT 1")).isEmpty()) {
      return Optional.empty();
    }
    Backup backup = create(id.get(), newest);
    lastScheduledNanos = OptionalLong.of(System.nanoTime());
    // A backup with a warning is not marked, so its chain is kept even after the damage is gone.
    if (warning(backup).isEmpty()) {
      new ChainFolder(Path.of(location())).markScheduled(backup);
    }
    return Optional.of(backup);
  }

  /**
   * Returns whether the newest backup is younger than the interval. If that backup is dated in the
   * future, its time is useless, so the last scheduled backup of this process is used instead.
   */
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
   * Removes all but the newest {@code keep} chains, and returns the names of the removed ones. A
   * chain is a full backup with its incremental backups. Nothing is removed if the backups are not
   * in a local folder, or if the old ones may still be needed: the new backup has a {@link
   * #warning}, or {@link #missingData} finds a loss now or found one during that backup.
   *
   * <p>Only chains whose backups were all made by {@link #createIfDue} are counted and removed. A
   * chain is also kept if one of its backups was neither made from this database nor restored into
   * it before the new backup, because it may be the only copy of lost data.
   *
   * @param created the backup that was just made, which supersedes the removed chains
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
    Set<String> superseded = supersededBy(created);
    NavigableSet<String> removable = new TreeSet<>(superseded);
    for (Backup backup : complete) {
      if (!superseded.contains(backup.name()) || !folder.isScheduled(backup)) {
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

  /** Returns what the last backup that this service made lacks of the {@link WorkDatabase}. */
  public Optional<String> omission() {
    return omission;
  }

  /**
   * Returns the element of {@code BACKUP} for the work database. A folder may be on ClickHouse's
   * disk, so the largest tables are left out if the copy would take over a quarter of its free
   * space.
   */
  private String workElement() {
    List<WorkObject> objects = new ArrayList<>(WorkDatabase.objects(writer));
    if (objects.isEmpty()) {
      return "";
    }
    objects.sort(Comparator.comparingLong(WorkObject::bytes));
    String work = WorkDatabase.nameFor(writer.database());
    long room =
        location.isFolder()
            ? writer.one(Sql.of("SELECT intDiv(filesystemAvailable(), 4)"), Long.class)
            : Long.MAX_VALUE;
    StringJoiner except = new StringJoiner(", ", " EXCEPT TABLES ", "").setEmptyValue("");
    for (WorkObject object : objects) {
      room -= object.bytes();
      if (room < 0 || StagingTables.isStaging(object.name())) {
        except.add(work + "." + SqlQuotes.identifier(object.name()));
      }
    }
    if (room < 0) {
      omission =
          Optional.of(
              "the disk is too full for all of "
                  + work
                  + ", so the backup has it"
                  + except
                  + "; drop large tables there");
    }
    return ", DATABASE " + work + except;
  }

  /** Leaves the work database out of a second attempt, because it must not prevent a backup. */
  private void copy(Backup backup, String id, List<String> tables) {
    omission = Optional.empty();
    String work = workElement();
    String head = "BACKUP TABLE " + String.join(", TABLE ", tables);
    String tail = " TO " + location.clause(backup) + ", id = ";
    try {
      location.copy(head + work + tail + Literals.of(id));
    } catch (HooklineException e) {
      // The statement has no such row if it has lost the race for its id, or is still running.
      Sql failed =
          Sql.of(
              "SELECT id FROM system.backups WHERE status = 'BACKUP_FAILED' AND position(name, {path:String}) > 0");
      if (work.isEmpty() || writer.strings(failed.bind("path", backup.path())).isEmpty()) {
        throw e;
      }
      location.copy(head + tail + Literals.of(id + "-again"));
      omission = Optional.of("the backup lacks the work database: " + e.getMessage());
    }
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
    // Checks before and after, because data that is repaired meanwhile may miss the backup.
    boolean wasIntact = missingData().isEmpty();
    writer.insert(STARTED, "TSV", name.getBytes(UTF_8));
    new ChainFolder(Path.of(location()))
        .writeDurably(backup.path(), () -> copy(backup, id, tables));
    if (wasIntact && missingData().isEmpty()) {
      writer.insert(INTACT, "TSV", name.getBytes(UTF_8));
    }
    return backup;
  }

  /**
   * Looks for data that the database has lost, and that an older backup may still have. It does not
   * rely on the last audit, because the loss may be newer.
   *
   * @return a message that describes the loss, or why the search failed; empty if no data is
   *     missing
   */
  public Optional<String> missingData() {
    try {
      StoredLosses losses = new LossDetector(writer).check();
      return losses.isOpen()
          ? Optional.of(losses.message())
          : new UserTables(writer).findLostRows().stream().findFirst();
    } catch (ClickHouseException e) {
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
   * Returns the name of a new backup, which is a timestamp that sorts after all existing names. If
   * the clock was set back, it uses the newest backup's time plus a random offset, so that two
   * workers choose different folders.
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

  /**
   * Returns the backup to make: a full one if that is due, and otherwise an incremental one. If a
   * table has a damaged part, it chooses an incremental backup, which reuses the intact copy of
   * that part in the last full backup. It fails if there is no backup to build on.
   */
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

  /**
   * Runs {@code CHECK TABLE}, because {@code BACKUP} verifies no checksums, and describes the first
   * damaged part. Returns empty if there is none, or if the user may not run the check.
   */
  private Optional<String> check(String table) {
    Sql check = Sql.of("CHECK TABLE " + table + " SETTINGS check_query_single_value_result = 0");
    try {
      return writer.withTimeout(BackupLocation.COPY_TIMEOUT).list(check, CheckedPart.class).stream()
          .filter(part -> !part.isPassed())
          .map(
              part ->
                  "the part %s of %s is damaged (%s); repair it as in docs/reference/recovery.md#a-damaged-part"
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
    if (!isInDatabase(newest)) {
      throw HooklineException.error(
          "the database lacks the newest backup, %s: restore it with 'hookline recover --backup latest', or go on without it with 'hookline backup --full'; if another installation has made it, give each its own HOOKLINE_BACKUP_TO"
              .formatted(newest.name()));
    }
  }

  private boolean isInDatabase(Backup backup) {
    Sql sql = Sql.of("SELECT name FROM started_backups WHERE name = {name:String}");
    return !writer.strings(sql.bind("name", backup.name())).isEmpty();
  }

  /** Returns when the database was first migrated. */
  private Instant createdAt() {
    return writer.one(
        Sql.of("SELECT toDateTime64(min(applied_at), 3, 'UTC') FROM " + Schema.LOG), Instant.class);
  }

  /**
   * Fails if the backup's schema is unknown or too new for {@link #restore}. Changes no live table.
   */
  public void requireRestorable(Backup backup) {
    new Restore(writer, location, backup).requireCompatibleSchema();
  }

  /**
   * Copies the rows that the database lacks from a backup, except into the {@linkplain
   * RestoreResult#skippedTables skipped tables}. It removes no row, and fires no materialized view.
   * If it is interrupted, call it again.
   *
   * <p>Migrate the database first. Afterwards, recompute the hourly tables and the object tables,
   * because a backup does not copy all tables at the same instant.
   *
   * @param progress receives each step, such as {@code restoring commits}
   */
  public RestoreResult restore(Backup backup, Consumer<String> progress) {
    RestoreResult result = new Restore(writer, location, backup).run(progress);
    if (isIntact(backup)) {
      new DetachedPartTracker(writer).resolve(DetachedPartTracker.TABLES);
    }
    return result;
  }

  /**
   * Returns the id for the next {@code BACKUP} statement, or empty while a backup is running. The
   * id acts as a lock: two processes that start at once get the same id, and ClickHouse rejects the
   * second statement.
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
