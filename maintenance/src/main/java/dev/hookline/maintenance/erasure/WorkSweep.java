package dev.hookline.maintenance.erasure;

import dev.hookline.clients.Sleeper;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.maintenance.table.TableFailures;
import dev.hookline.schema.WorkDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ToLongFunction;

/**
 * Applies the erasures to the tables of the {@link WorkDatabase}. It reads no view, because a view
 * would run with the writer's rights. A table that cannot be changed leaves the erasure unfinished,
 * but throws nothing, so that the builder cannot stop a recovery.
 */
final class WorkSweep {
  private static final int MAX_ROUNDS = 3;
  private static final Duration MAX_WAIT = Duration.ofMinutes(1);

  private static final Sql RUNNING_WRITES =
      Sql.of(
              "SELECT query_id FROM system.processes WHERE user = {user:String} AND query_kind IN ('Insert', 'Create')")
          .bind("user", WorkDatabase.BUILDER);

  private static final Sql WITH_DELETED_ROWS =
      Sql.of(
          "SELECT DISTINCT table FROM system.parts WHERE database = currentDatabase() AND active AND has_lightweight_delete");

  private final ClickHouseClient writer;
  private final ClickHouseClient work;
  private final Scrubber scrubber;
  private final Map<String, Long> counts;
  private final Consumer<String> warnings;

  /** Takes a client of Hookline's database, and the map to which it adds the rows by table. */
  WorkSweep(
      ClickHouseClient writer,
      Scrubber scrubber,
      Map<String, Long> counts,
      Consumer<String> warnings) {
    this.writer = writer;
    this.work = writer.withDatabase(WorkDatabase.nameFor(writer.database()));
    this.scrubber = scrubber;
    this.counts = counts;
    this.warnings = warnings;
  }

  /** Counts the rows that {@link #run} would change, and also searches the definitions. */
  void preview(RemainingNameCollector remainders) {
    if (WorkDatabase.objects(writer).isEmpty()) {
      return;
    }
    WorkDatabase.objects(writer).forEach(one -> remainders.search(one.definition(), one.name()));
    TableFailures failures = new TableFailures();
    Set<String> changeable = new HashSet<>();
    for (MergeTreeTable table : tables()) {
      visit(table, failures, sweep -> sweep.preview(remainders, _ -> {}));
      SweptRows.textColumns(table).forEach(one -> changeable.add(table.name() + "." + one.name()));
    }
    warnOf(new WorkSearch(work, scrubber).find(changeable), List.of());
    failures.messages().forEach(failure -> warnings.accept("Could not search " + failure));
  }

  /**
   * Returns whether no erased string remains. Call it once Hookline's own tables are swept, because
   * the builder copies from them.
   */
  boolean run() {
    if (WorkDatabase.objects(writer).isEmpty()) {
      return true;
    }
    WorkDatabase.stopRefreshes(writer).forEach(warnings);
    awaitRunningWrites();
    // A failing mutation, such as that of a DELETE with a wrong cast, blocks all later ones.
    work.execute(
        Sql.of("KILL MUTATION WHERE database = {work:String} AND latest_fail_reason != ''")
            .bind("work", work.database()));
    Set<String> swept = new HashSet<>();
    List<String> problems = List.of();
    List<MergeTreeTable> pending = tables();
    // dbt exchanges and renames tables at any time, so a table counts only under its present name.
    for (int round = 0; round < MAX_ROUNDS && !pending.isEmpty(); round++) {
      TableFailures failures = new TableFailures();
      RowRewrite.completeCommitted(work, pending, failures);
      // DELETE FROM only hides its rows, and a setting shows them again.
      for (String table : work.strings(WITH_DELETED_ROWS)) {
        Sql purge =
            Sql.of("ALTER TABLE {table:Identifier} APPLY DELETED MASK SETTINGS mutations_sync = 2");
        failures.attempt(
            table,
            () ->
                work.withTimeout(PartitionMutation.MUTATION_TIMEOUT)
                    .execute(purge.bind("table", table)));
      }
      for (MergeTreeTable table : pending) {
        if (visit(table, failures, sweep -> sweep.run(() -> {}, _ -> {}))) {
          swept.add(table.uuid() + table.name());
        }
      }
      problems = failures.messages();
      pending = tables().stream().filter(one -> !swept.contains(one.uuid() + one.name())).toList();
    }
    PartitionMutation.dropAbandoned(work);
    // The builder may have copied a name from a table that was not yet swept to one that was.
    boolean isQuiet = awaitRunningWrites();
    List<String> places = new WorkSearch(work, scrubber).find(Set.of());
    warnOf(places, problems);
    return isQuiet && places.isEmpty();
  }

  private void warnOf(List<String> places, List<String> causes) {
    if (!places.isEmpty()) {
      warnings.accept(
          "An erasure cannot change these places in %s, and is unfinished while they have its strings, so build them again or drop them: %.4000s. %s"
              .formatted(work.database(), String.join(", ", places), String.join("; ", causes))
              .strip());
    }
  }

  /** A running insert may have read a name before it was erased. */
  private boolean awaitRunningWrites() {
    long deadline = System.nanoTime() + MAX_WAIT.toNanos();
    List<String> running = new ArrayList<>(writer.strings(RUNNING_WRITES));
    while (!running.isEmpty() && System.nanoTime() - deadline < 0) {
      Sleeper.SYSTEM.sleepOrFail(Duration.ofMillis(200));
      running.retainAll(writer.strings(RUNNING_WRITES));
    }
    if (!running.isEmpty()) {
      warnings.accept(
          "the statements %s of %s are still running, and may store erased strings"
              .formatted(running, WorkDatabase.BUILDER));
    }
    return running.isEmpty();
  }

  private List<MergeTreeTable> tables() {
    return WorkDatabase.objects(writer).isEmpty()
        ? List.of()
        : MergeTreeTable.all(work).values().stream()
            .filter(table -> !StagingTables.isStaging(table.name()))
            .toList();
  }

  private boolean visit(
      MergeTreeTable table, TableFailures failures, ToLongFunction<PartitionSweep> action) {
    return failures.attempt(
        table.name(),
        () -> {
          Sql partitions = Sql.of("SELECT DISTINCT _partition_id FROM " + table.quoted());
          for (String partition : work.strings(partitions)) {
            // By spelling, so that a lookup table still joins with the typed tables.
            SweptRows rows = new SweptRows(table, partition, 0);
            var sweep = new PartitionSweep(work, scrubber, rows, /* bySpelling= */ true);
            ErasureStep.count(
                counts, work.database() + "." + table.name(), action.applyAsLong(sweep));
          }
        });
  }
}
