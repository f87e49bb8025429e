package dev.hookline.maintenance;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.backup.RemovalCopies;
import dev.hookline.maintenance.deletion.DeletionService;
import dev.hookline.maintenance.deletion.DeletionStep;
import dev.hookline.maintenance.erasure.ErasureConfig;
import dev.hookline.maintenance.erasure.ErasureService;
import dev.hookline.maintenance.erasure.ErasureStep;
import dev.hookline.maintenance.removal.ErasureDirectory;
import dev.hookline.maintenance.removal.RemovalLog;
import dev.hookline.maintenance.removal.SweepState;
import dev.hookline.maintenance.removal.SweepStep;
import dev.hookline.maintenance.removal.SweepStep.Scope;
import dev.hookline.maintenance.removal.SweepStep.Sweep;
import dev.hookline.maintenance.removal.SweptTables;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.schema.StoredTask;
import dev.hookline.tables.InvalidationJournal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Applies the recorded deletions and erasures to all tables. One such pass over the data is called
 * a sweep. It first deletes, then erases, and then refreshes the tables that users compute from the
 * others. A sweep can be repeated, killed, or run beside that of another process. Not thread-safe.
 *
 * <p>Sweeps return the number of rows with an erased string, by table. They throw a {@link
 * HooklineException} if a server fails, or if the HMAC key of the recorded erasures is missing.
 */
public final class Sweeper implements AutoCloseable {
  private final ClickHouseClient writer;
  private final ErasureDirectory directory;
  private final RemovalLog log;
  private final Set<String> warnings = new LinkedHashSet<>();

  private final DeletionService deletions;
  private final DeletionStep deletionStep;
  private final ErasureService erasures;
  private final ErasureStep erasureStep;

  /** The records of the last sweep, and a position up to which it left nothing to do. */
  private Set<String> applied = Set.of();

  private FeedPosition sweptUntil = FeedPosition.START;
  private boolean hadRefreshes;

  /** Creates a sweeper for a process that records nothing for a user, such as the worker. */
  public Sweeper(ClickHouseClient writer, ErasureConfig config, OutboxConfig outbox) {
    this(writer, config, outbox, Optional.empty());
  }

  /** Creates a sweeper that also copies new records to the backups' location. */
  public Sweeper(
      ClickHouseClient writer,
      ErasureConfig config,
      OutboxConfig outbox,
      Optional<RemovalCopies> backups) {
    this.writer = writer;
    this.directory = new ErasureDirectory(config.directory());
    this.log = new RemovalLog(writer, directory, backups);

    this.deletions = new DeletionService(writer, log);
    this.deletionStep = new DeletionStep(writer, log);
    this.erasureStep = new ErasureStep(writer, log, config, outbox, warnings::add);
    this.erasures = new ErasureService(writer, log, config, erasureStep);
  }

  /** Returns the service that previews and records erasures. */
  public ErasureService erasures() {
    return erasures;
  }

  /** Returns the service that previews and records deletions. */
  public DeletionService deletions() {
    return deletions;
  }

  public ErasureDirectory directory() {
    return directory;
  }

  /** Returns whether nothing was ever erased or deleted. */
  public boolean isEmpty() {
    return log.idsInTables().isEmpty() && log.idsInDirectory().isEmpty();
  }

  /** Copies missing records between the directory and ClickHouse, where the worker reads them. */
  public void synchronize() {
    erasures.synchronize();
    log.deletions();
  }

  /** See {@link RemovalLog#restoreFromBackups}. */
  public int restoreRecords() {
    return log.restoreFromBackups();
  }

  /**
   * Sweeps all rows that may have changed in any way. Use it after a new erasure, and after a
   * restore.
   */
  public Map<String, Long> sweep(Consumer<String> progress) {
    return run(List.of(deletionStep, erasureStep), Scope.ALL_ROWS, progress);
  }

  /** Like {@link #sweep}, but skips the rows that were already swept with the same erasures. */
  public Map<String, Long> sweepNew(Consumer<String> progress) {
    return run(List.of(deletionStep, erasureStep), Scope.UNSWEPT_ROWS, progress);
  }

  /** Applies only the deletions, for a caller that still needs the payloads of erased people. */
  public void sweepDeletions(Consumer<String> progress) {
    run(List.of(deletionStep), Scope.ALL_ROWS, progress);
  }

  /** Sweeps what the feed shows as new since the last call, and otherwise sends no query. */
  public void sweepIfChanged(FeedPosition position) {
    if (hasChanged(position)) {
      run(List.of(deletionStep, erasureStep), Scope.NEW_ROWS, _ -> {});
      sweptUntil = position;
    } else {
      warnings.clear();
      erasureStep.sweepOutbox();
    }
  }

  private boolean hasChanged(FeedPosition position) {
    if (isUnfinished()
        || position.hasChanged(sweptUntil, SweptTables.RECORDS)
        || !applied.containsAll(log.idsInDirectory())) {
      return true;
    }
    List<String> tables = position.tables().stream().filter(SweptTables::includes).toList();
    // A killed sweep leaves entries in the journal and staging tables, which a later one completes.
    return !applied.isEmpty()
        && (hadRefreshes
            || position.hasChanged(sweptUntil, List.of(InvalidationJournal.TABLE, StoredTask.TABLE))
            || position.hasChanged(sweptUntil, tables)
            || tables.stream().anyMatch(StagingTables::isStaging));
  }

  /**
   * Replaces the erased strings in the selected events, even if they were swept before. Call it
   * before their payloads are deleted. Without the payload, a sweep cannot tell that values in a
   * user's table belong to an erased person.
   *
   * @param events an SQL condition on {@code normalized_events}
   */
  public void sweepEvents(Sql events) {
    warnings.clear();
    InvalidationJournal journal = new InvalidationJournal(writer, warnings::add);
    erasureStep.sweepEvents(events, journal);
    journal.recomputeIfDue();
  }

  private Map<String, Long> run(List<SweepStep> steps, Scope scope, Consumer<String> progress) {
    warnings.clear();
    sweptUntil = FeedPosition.START;
    applied = new HashSet<>();
    if (isEmpty()) {
      return Map.of();
    }
    InvalidationJournal journal = new InvalidationJournal(writer, warnings::add);
    journal.load();
    Sweep sweep = new Sweep(scope, journal, new ArrayList<>(), new LinkedHashMap<>(), progress);
    // A step that fails must not hold up the others.
    List<HooklineException> errors = new ArrayList<>();
    for (SweepStep step : steps) {
      try {
        applied.addAll(step.run(sweep));
      } catch (HooklineException e) {
        errors.add(e);
      }
    }
    if (!sweep.failures().isEmpty()) {
      errors.add(
          HooklineException.error(
              "the deletions and erasures are complete except in these tables; remove the cause, and run the command again or let the worker finish: "
                  + String.join("; ", sweep.failures())));
    }
    if (!errors.isEmpty()) {
      failWith(errors.getFirst(), journal);
    }
    if (journal.hasEntries()) {
      progress.accept("refreshing the users' tables");
      journal.recomputeIfDue();
    }
    hadRefreshes = journal.hasEntries();
    if (isUnfinished()) {
      SweepState.fail(writer);
    } else {
      SweepState.finish(writer, log, applied);
    }
    return sweep.changedRows();
  }

  /** The computed tables still follow what the sweep did change, if ClickHouse responds. */
  private void failWith(HooklineException error, InvalidationJournal journal) {
    try {
      SweepState.fail(writer);
      journal.recomputeIfDue();
    } catch (HooklineException e) {
      error.addSuppressed(e);
    }
    throw error;
  }

  /** Returns whether an erased string remains in the work database. The warnings say where. */
  public boolean isUnfinished() {
    return erasureStep.isUnfinished();
  }

  /** Returns what the last sweep could not do, and which of the users' tables it emptied. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  @Override
  public void close() {
    erasureStep.close();
  }
}
