package dev.hookline.tables;

import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.ComputedKind.Invalidation;
import dev.hookline.tables.TableComparison.Scope;
import dev.hookline.tables.aggregate.AggregateKind;
import dev.hookline.tables.derived.DerivedTableKind;
import dev.hookline.tables.typed.LostRowFinder;
import dev.hookline.tables.typed.TypedCredentialRemover;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTableAuditor;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.tables.typed.TypedViewInstaller;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the other modules need of the users' tables, whatever their kind: how complete they are, how
 * they differ from their source, and their repair. Reading needs the auditor's client, and
 * repairing the writer's.
 */
public final class UserTables {

  /** The kinds of computed tables. Each may read the typed tables and the kinds before it. */
  static final List<ComputedKind> KINDS =
      List.of(AggregateKind.INSTANCE, DerivedTableKind.INSTANCE);

  private static final String NO_STORED_TABLE =
      "The rows of %s were dropped or detached. Run 'hookline recover --backup NAME', or 'hookline migrate' to fill it from the remaining payloads. If you no longer want it, drop its views.";

  private final ClickHouseClient client;

  /** Creates an instance, without contacting ClickHouse. */
  public UserTables(ClickHouseClient client) {
    this.client = client;
  }

  /** Returns the present on the clock of the watermarks. */
  public long now() {
    return client.one(Sql.of("SELECT toUnixTimestamp64Milli(now64(3))"), Long.class);
  }

  /**
   * Returns the state of each table that exists now.
   *
   * @param reported by {@link TableUpdater#progress}. A table that it lacks, or that has changed
   *     since, has an unknown watermark
   */
  public List<TableState> states(List<TableProgress> reported) {
    List<TableState> states = new ArrayList<>();
    List<TypedTable> typed = TypedTables.list(client);
    List<String> outdated = new ArrayList<>(TypedViewInstaller.outdated(client, typed));
    List<String> shown = typed.isEmpty() ? List.of() : TypedViewInstaller.shown(client);
    long now = typed.isEmpty() ? 0 : now();
    for (TypedTable table : typed) {
      TableProgress progress = find(reported, table.checksum());
      TableWatermark watermark =
          outdated.remove(table.name()) ? TableWatermark.UNKNOWN : progress.watermark();
      states.add(
          new TableState(
              view(table.name()),
              table.storedName(),
              false,
              watermark,
              now,
              progress.failure(),
              shown.contains(table.name()) ? progress.missing() : MissingValues.NONE));
    }
    outdated.forEach(name -> states.add(TableState.broken(client, name, NO_STORED_TABLE, now)));
    KINDS.forEach(kind -> states.addAll(kind.states(client, typed, id -> find(reported, id), now)));
    return states;
  }

  /** Returns the computed tables, each after those that it reads. */
  public List<ComputedTable> computed() {
    return KINDS.stream().<ComputedTable>flatMap(kind -> kind.list(client).stream()).toList();
  }

  /** Returns the sorted names of the tables that read some stored tables, also through others. */
  public List<String> computedFrom(Set<String> storedTables) {
    Set<String> changed = new HashSet<>(storedTables);
    Set<String> names = new TreeSet<>();
    for (ComputedTable table : computed()) {
      if (table.reads(client, changed)) {
        names.add(table.name());
        changed.add(table.id());
      }
    }
    return List.copyOf(names);
  }

  /**
   * Checks that each event has exactly one row in each of its typed tables.
   *
   * @param names selects the tables by {@link TableState#name}
   */
  public TableComparison compareRows(Scope scope, Predicate<String> names) {
    return audit(scope, names, TypedTableAuditor::compareRows);
  }

  /** Compares the values of the existing rows with the payloads that still exist. */
  public TableComparison compareValues(Scope scope) {
    return audit(scope, name -> true, TypedTableAuditor::compareValues);
  }

  /** Compares the selected computed tables with the tables that they read. */
  public TableComparison compareComputed(Scope scope, Predicate<ComputedTable> selected) {
    return computed().stream()
        .filter(selected)
        .map(table -> compare(view(table.name()), () -> table.compare(client, scope)))
        .reduce(TableComparison.NONE, TableComparison::plus);
  }

  /**
   * Adds the missing rows now, also of restored events, which the worker would find only in its
   * daily comparison. Afterwards, apply the erasures and {@link #recompute}.
   *
   * @return a message for each table that could not be filled
   */
  public List<String> fill() {
    return TypedTables.fill(client, FeedPosition.read(client).eventPartitions(), Sql.of("true"));
  }

  /** Writes the rows again whose values differ from their payloads, and returns their number. */
  public long correctValues() {
    Scope all = new Scope(Instant.ofEpochMilli(now()), Optional.empty(), List.of());
    return audit(all, name -> true, TypedTableAuditor::correctValues).wrong();
  }

  /**
   * Removes the senders' credentials from the typed tables, and from all that is computed from
   * them. The payloads must have lost them before. The consumer gets a line for each column that
   * keeps any.
   */
  public void removeCredentials(Consumer<String> warnings) {
    Scope all = new Scope(Instant.ofEpochMilli(now()), Optional.empty(), List.of());
    List<TypedTable> tables =
        TypedTables.list(client).stream().filter(TypedCredentialRemover::mayHaveAny).toList();
    for (TypedTable table : tables) {
      new TypedCredentialRemover(client, table)
          .run(all)
          .forEach(
              column ->
                  warnings.accept(
                      "warning: the %s column of %s may still hold credentials, because some of its payloads are gone; remove the column (docs/reference/tables.md)"
                          .formatted(column, view(table.name()))));
    }
    if (!tables.isEmpty()) {
      recompute(warnings);
    }
  }

  /**
   * Computes all computed tables again, so that no earlier result is left. The consumer gets a line
   * for each that is emptied meanwhile.
   */
  public void recompute(Consumer<String> warnings) {
    recompute(new Invalidation(_ -> true, /* isUrgent= */ true, warnings));
  }

  /** Calls {@link ComputedKind#recompute} for each kind, and returns the latest time. */
  public Optional<Instant> recompute(Invalidation scope) {
    List<Instant> cutoffs = new ArrayList<>();
    KINDS.forEach(kind -> kind.recompute(client, scope).ifPresent(cutoffs::add));
    return cutoffs.stream().max(Instant::compareTo);
  }

  /** Returns a message for each table that has lost rows which only a backup can bring back. */
  public List<String> findLostRows() {
    List<String> messages = new ArrayList<>();
    for (TypedTable table : TypedTables.list(client)) {
      long rows = new LostRowFinder(client, table).countAll();
      if (rows > 0) {
        messages.add(LostRowFinder.describe(view(table.name()), rows));
      }
    }
    return messages;
  }

  /**
   * Accepts the loss of those rows, so that their values read as NULL, and returns their number.
   */
  public long acceptLostRows() {
    return TypedTables.list(client).stream()
        .mapToLong(table -> new LostRowFinder(client, table).accept())
        .sum();
  }

  private TableComparison audit(
      Scope scope, Predicate<String> names, Function<TypedTableAuditor, TableComparison> check) {
    return TypedTables.list(client).stream()
        .filter(table -> names.test(view(table.name())))
        .map(
            table ->
                compare(
                    view(table.name()),
                    () -> check.apply(new TypedTableAuditor(client, table, scope))))
        .reduce(TableComparison.NONE, TableComparison::plus);
  }

  private static TableComparison compare(String view, Supplier<TableComparison> check) {
    try {
      return check.get();
    } catch (ClickHouseException e) {
      if (ClickHouseException.isTransient(e)) {
        throw e;
      }
      // The analyst reads the audit's report, and the error's message can quote a payload.
      String example =
          "%s cannot be read (ClickHouse's error %d); see 'hookline status'"
              .formatted(view, e.code());
      return new TableComparison(0, 0, 1, List.of(example));
    }
  }

  /** Returns the {@link TableState#name} of a table. */
  public String view(String name) {
    return client.database() + "_own." + name;
  }

  private static TableProgress find(List<TableProgress> reported, String id) {
    return reported.stream()
        .filter(table -> table.id().equals(id))
        .findAny()
        .orElse(TableProgress.unknown(id));
  }
}
