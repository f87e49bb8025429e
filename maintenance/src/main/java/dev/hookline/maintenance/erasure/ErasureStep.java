package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import dev.hookline.maintenance.removal.Erasure;
import dev.hookline.maintenance.removal.RemovalLog;
import dev.hookline.maintenance.removal.SweepStep;
import dev.hookline.maintenance.removal.SweptTables;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.schema.ApplicationSchema;
import dev.hookline.schema.PersonHours;
import dev.hookline.schema.Schema;
import dev.hookline.schema.StoredTask;
import dev.hookline.tables.InvalidationJournal;
import dev.hookline.tables.typed.TypedTables;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * The step of a sweep that replaces the erased strings by placeholders, in all tables and the
 * outbox.
 */
public final class ErasureStep implements SweepStep, AutoCloseable {
  static final String OUTBOX = "outbox";

  /**
   * The order in which tables are swept. The events come first, because a rebuild could otherwise
   * copy a name from their payloads into a table that was already swept. Computed tables come last.
   */
  private static final Comparator<MergeTreeTable> SWEEP_ORDER =
      Comparator.comparing((MergeTreeTable table) -> !table.name().equals(DatabaseSweep.EVENTS))
          .thenComparing(
              table ->
                  ApplicationSchema.INSTALLED.stream()
                      .anyMatch(schema -> table.name().startsWith(schema.computedPrefix())));

  /**
   * The SQL condition for events whose {@code person_id} was erased. Only Jira Data Center uses
   * logins as ids, so the subquery saves time by skipping the other sources. It does not change the
   * result.
   */
  private static final String HAS_ERASED_PERSON_ID =
      """
      startsWith(person_id, 'erased-') AND (org, source) IN (
          SELECT org, source FROM employee_metrics_hourly WHERE startsWith(person_id, 'erased-'))""";

  /**
   * The version of the {@link Scrubber}'s matching rules. Change it together with the rules, so
   * that the worker sweeps the old rows again.
   */
  private static final String RULES_VERSION = "4";

  /** Has the hash of the erasures of which the computed tables were last rid. */
  private static final StoredTask REFRESH = new StoredTask("refresh");

  /** Has the hash of the erasures of which the work database is rid, if any. */
  private static final StoredTask WORK = new StoredTask("work");

  private final ClickHouseClient writer;
  private final RemovalLog log;
  private final ErasureKeyFile keys;
  private final Optional<OutboxSweep> outbox;

  private final Consumer<String> warnings;

  /** The terms that were added since the last sweep, and those of their hashes that were new. */
  private final List<Term> added = new ArrayList<>();

  private final Set<Erasure> addedErasures = new HashSet<>();

  /**
   * Whether the hourly activity per person must be recomputed. It starts as true, because another
   * process may have been killed between sweeping the tables and recomputing the activity.
   */
  private boolean needsRecount = true;

  private Set<Erasure> sweptErasures = Set.of();
  private boolean isUnfinished;

  /** Creates a step that erases in ClickHouse, and in the outbox if one is configured. */
  public ErasureStep(
      ClickHouseClient writer,
      RemovalLog log,
      ErasureConfig config,
      OutboxConfig outbox,
      Consumer<String> warnings) {
    this.writer = writer;
    this.log = log;
    this.keys = new ErasureKeyFile(config);
    this.outbox = outbox.url().map(url -> new OutboxSweep(new OutboxDatabase(outbox)));

    this.warnings = warnings;
  }

  /**
   * Lets the next sweep search for the terms themselves, which is faster than hashing each word.
   */
  void expect(List<Term> terms, List<Erasure> newErasures) {
    added.addAll(terms);
    addedErasures.addAll(newErasures);
  }

  Optional<OutboxSweep> outbox() {
    return outbox;
  }

  @Override
  public Set<String> run(Sweep sweep) {
    Set<Erasure> erasures = log.erasures(keys::key);
    sweptErasures = erasures;
    isUnfinished = false;
    if (erasures.isEmpty()) {
      return Set.of();
    }
    boolean allRows = sweep.scope() == Scope.ALL_ROWS;
    boolean wasInterrupted = needsRecount;
    needsRecount = true;
    sweepTables(erasures, sweep);
    if (wasInterrupted || !sweep.changedRows().isEmpty()) {
      recountHours();
    }
    needsRecount = false;
    // No computed table may keep an erased string, even if its refresh is slow.
    if (allRows || !REFRESH.read(writer).equals(hash(erasures))) {
      sweep.progress().accept("refreshing the users' tables");
      sweep.journal().recomputeUrgently();
      REFRESH.store(writer, hash(erasures));
    }
    String workState = WORK.read(writer);
    if (allRows || !workState.equals(hash(erasures))) {
      sweep.progress().accept("erasing in the work database");
      if (!workState.isEmpty()) {
        WORK.store(writer, "");
      }
      isUnfinished =
          !new WorkSweep(writer, scrubber(erasures), sweep.changedRows(), warnings).run();
      if (!isUnfinished) {
        WORK.store(writer, hash(erasures));
      }
    }
    if (outbox.isPresent()) {
      sweep.progress().accept("erasing in the outbox");
      count(
          sweep.changedRows(),
          OUTBOX,
          outbox.get().run(scrubber(erasures), hash(erasures), allRows));
    }
    return RemovalLog.ids(erasures, List.of());
  }

  /** Returns whether the last sweep has left an erased string in the work database. */
  public boolean isUnfinished() {
    return isUnfinished;
  }

  private void sweepTables(Set<Erasure> erasures, Sweep sweep) {
    boolean allRows = sweep.scope() == Scope.ALL_ROWS;
    CandidateFilter candidates =
        allRows && !added.isEmpty() ? CandidateFilter.of(List.copyOf(added)) : CandidateFilter.NONE;
    Set<Erasure> others = new HashSet<>(erasures);
    others.removeAll(addedErasures);
    added.clear();
    addedErasures.clear();
    List<MergeTreeTable> tables = sweptTables(allRows);
    if (allRows && ApplicationSchema.INSTALLED.isEmpty()) {
      warnOfUnknownTables(tables);
    }
    Optional<FeedPosition> limit = Optional.empty();
    if (!candidates.equals(CandidateFilter.NONE) && !others.isEmpty()) {
      // The filter knows nothing of the other erasures, so the rows that they lack go first.
      limit = Optional.of(FeedPosition.read(writer));
      DatabaseSweep first = pass(scrubber(erasures), others, sweep.journal(), sweep.progress());
      sweep.changedRows().putAll(first.sweepTables(tables, /* allRows= */ false));
      candidates = first.failures().isEmpty() ? candidates : CandidateFilter.NONE;
    }
    Scrubber scrubber = new Scrubber(keys.key(erasures), erasures, candidates);
    DatabaseSweep pass = pass(scrubber, erasures, sweep.journal(), sweep.progress());
    limit.ifPresent(position -> pass.markOnlyUpTo(position, hash(others)));
    pass.sweepTables(tables, allRows)
        .forEach((table, rows) -> count(sweep.changedRows(), table, rows));
    sweep.failures().addAll(pass.failures());
  }

  /**
   * Applies the erasures of the last sweep to the outbox's new messages. It asks ClickHouse
   * nothing.
   */
  public void sweepOutbox() {
    if (!sweptErasures.isEmpty() && outbox.isPresent()) {
      outbox.get().run(scrubber(sweptErasures), hash(sweptErasures), /* allRows= */ false);
    }
  }

  /** Replaces the erased strings in the events that an SQL condition selects. */
  public void sweepEvents(Sql events, InvalidationJournal journal) {
    Set<Erasure> erasures = log.erasures(keys::key);
    if (!erasures.isEmpty()) {
      pass(scrubber(erasures), erasures, journal, _ -> {}).sweepEvents(events);
    }
  }

  private DatabaseSweep pass(
      Scrubber scrubber,
      Set<Erasure> marked,
      InvalidationJournal journal,
      Consumer<String> progress) {
    return new DatabaseSweep(writer, scrubber, hash(marked), journal, progress, warnings);
  }

  private Scrubber scrubber(Set<Erasure> erasures) {
    return new Scrubber(keys.key(erasures), erasures);
  }

  private static String hash(Set<Erasure> erasures) {
    String lines = erasures.stream().map(Erasure::line).sorted().collect(Collectors.joining());
    return ContentHash.of((RULES_VERSION + lines).getBytes(UTF_8));
  }

  /**
   * Warns of tables that this build does not define. They may belong to an application that is not
   * installed, and may contain other names of the person, which only that application can find.
   */
  private void warnOfUnknownTables(List<MergeTreeTable> tables) {
    List<String> known = Schema.pipeline().tables();
    List<String> stored = TypedTables.storedNames(writer);
    List<String> unknown =
        tables.stream()
            .map(MergeTreeTable::name)
            .filter(name -> !known.contains(name) && !stored.contains(name))
            .filter(name -> !StagingTables.isStaging(name))
            .toList();
    if (!unknown.isEmpty()) {
      warnings.accept(
          ("this build does not define the tables %s. The erased strings are replaced there too, but"
                  + " other names of the person that only these tables have are not found. Erase"
                  + " those names as well, or drop the tables")
              .formatted(String.join(", ", unknown)));
    }
  }

  /**
   * Returns the tables to sweep, including the tables that users have created.
   *
   * @param withStaging whether to include the staging tables of rebuilds and restores
   */
  List<MergeTreeTable> sweptTables(boolean withStaging) {
    return MergeTreeTable.all(writer).values().stream()
        .filter(table -> SweptTables.includes(table.name()))
        .filter(
            table ->
                !StagingTables.isStaging(table.name())
                    || (withStaging && !table.name().startsWith(PartitionMutation.COMMAND + "_")))
        .sorted(SWEEP_ORDER)
        .toList();
  }

  /**
   * Recomputes the hourly activity of erased people. After a recovery, the job may split a person's
   * hour into two rows: old events under the placeholder, and new events under the real id. A sweep
   * gives both rows the same key, so without this step a merge would drop one of the two counts.
   */
  private void recountHours() {
    writer.text(PersonHours.recount(HAS_ERASED_PERSON_ID), "TSV");
  }

  @Override
  public void close() {
    outbox.ifPresent(OutboxSweep::close);
  }

  static void count(Map<String, Long> counts, String table, long rows) {
    if (rows > 0) {
      counts.merge(table, rows, Long::sum);
    }
  }
}
