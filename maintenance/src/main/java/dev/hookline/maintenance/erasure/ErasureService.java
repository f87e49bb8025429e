package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.audit.DetachedPartTracker;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import dev.hookline.maintenance.ErasureDirectory;
import dev.hookline.maintenance.deletion.DeletionService;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.maintenance.table.TableFailures;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.schema.ApplicationSchema;
import dev.hookline.schema.PersonHours;
import dev.hookline.schema.Schema;
import dev.hookline.tables.TableErasure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Erases personal data: it records the strings to erase, and replaces them by placeholders in all
 * tables and the outbox. One such pass over the data is called a sweep. A sweep can safely be
 * repeated, killed, or run concurrently with another sweep. If nothing was ever erased, it costs
 * one small query. Each sweep first applies the {@link #deletions}. Not thread-safe.
 *
 * <p>Sweeps return the number of changed rows by table. A {@link HooklineException} is thrown if a
 * server fails, or if the HMAC key of the recorded erasures is missing.
 */
public final class ErasureService implements AutoCloseable {

  /**
   * What an erasure would do.
   *
   * @param rows the number of rows that would change, by table
   * @param remainders the values that would still contain the person's name afterwards
   * @param discoveredPayloads how many payloads would be removed only because of strings that
   *     {@link PersonSearch} found, rather than strings that the user gave
   * @param tables messages that say what would happen to the users' tables, and which data cannot
   *     be searched
   */
  public record Preview(
      Map<String, Long> rows,
      RemainingNameCollector remainders,
      long discoveredPayloads,
      List<String> tables) {}

  private static final String OUTBOX = "outbox";
  private static final Set<String> TABLES_WITHOUT_NAMES =
      Set.of("erasures", "erasure_sweeps", "refused_files", "deletions", "deleted_events");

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

  private final ClickHouseClient writer;
  private final ErasureDirectory directory;
  private final ErasureStore store;
  private final TableErasure userTables;
  private final DeletionService deletions;
  private final Optional<OutboxSweep> outbox;
  private final Set<String> warnings = new LinkedHashSet<>();

  /** The terms that were added since the last sweep, and those of their hashes that were new. */
  private final List<Term> added = new ArrayList<>();

  private final Set<Erasure> addedErasures = new HashSet<>();

  /**
   * Whether the hourly activity per person must be recomputed. It starts as true, because another
   * process may have been killed between sweeping the tables and recomputing the activity.
   */
  private boolean needsRecount = true;

  /** The erasures of the last sweep, and a position up to which it left nothing to do. */
  private Set<Erasure> sweptErasures = Set.of();

  private FeedPosition sweptUntil = FeedPosition.START;
  private boolean hadRefreshes;

  /** Creates a service that erases in ClickHouse, and in the outbox if one is configured. */
  public ErasureService(ClickHouseClient writer, ErasureConfig config, OutboxConfig outbox) {
    this.writer = writer;
    this.directory = new ErasureDirectory(config.directory());
    this.store = new ErasureStore(writer, config);
    this.userTables = new TableErasure(writer, warnings::add);
    this.deletions = new DeletionService(writer, config.directory(), userTables);
    this.outbox = outbox.url().map(url -> new OutboxSweep(new OutboxDatabase(outbox)));
  }

  /** Returns the deletions, which share the erasures' directory and their sweeps. */
  public DeletionService deletions() {
    return deletions;
  }

  public ErasureDirectory directory() {
    return directory;
  }

  /** Returns whether nothing was ever erased or deleted. */
  public boolean isEmpty() {
    return store.synchronize(List.of()).isEmpty() && deletions.synchronize().isEmpty();
  }

  /** Copies missing erasures between the local file and ClickHouse, where the worker reads them. */
  public void synchronize() {
    store.synchronize(List.of());
    deletions.synchronize();
  }

  /** Returns a text, which may be JSON, with placeholders for all erased strings. */
  public String scrub(String text) {
    Set<Erasure> erasures = store.synchronize(List.of());
    return erasures.isEmpty()
        ? text
        : new Scrubber(store.key(erasures), erasures).scrub(text, FieldRole.TEXT);
  }

  /**
   * Returns the terms, with {@link Term#isWord} set on each one that an earlier erasure treated as
   * an ordinary word, such as the login {@code main}. A new search might not recognise it as a
   * word, because the earlier erasure may have removed the payloads in which it meant something
   * else.
   *
   * @param everywhere strings whose terms are returned unchanged, because the user wants them
   *     replaced everywhere
   */
  public List<Term> keepWords(List<Term> terms, List<String> everywhere) {
    Set<Erasure> erasures = store.synchronize(List.of());
    if (erasures.isEmpty()) {
      return terms;
    }
    ErasureKey key = store.key(erasures);
    List<String> exceptions = everywhere.stream().map(Term::normalize).toList();
    List<Term> result = new ArrayList<>();
    for (Term term : terms) {
      Term word = new Term(term.text(), true, term.origin());
      boolean staysWord =
          erasures.contains(key.erasureOf(word)) && !exceptions.contains(term.text());
      result.add(staysWord ? word : term);
    }
    return result;
  }

  /** Returns what an erasure of the terms would do. It changes nothing. */
  public Preview preview(List<Term> terms, Consumer<String> progress) {
    Scrubber scrubber = Scrubber.forPreview(terms);
    RemainingNameCollector remainders = new RemainingNameCollector(terms);
    Scrubber given =
        Scrubber.forPreview(
            terms.stream().filter(term -> term.origin().equals(Term.GIVEN)).toList());
    AtomicLong discovered = new AtomicLong();
    Consumer<String> countDiscovered =
        payload ->
            discovered.addAndGet(
                given.scrubWithNumbers(payload, FieldRole.TEXT).equals(payload) ? 1 : 0);
    FeedPosition position = FeedPosition.read(writer);
    Map<String, Long> counts = new LinkedHashMap<>();
    List<String> stored = userTables.storedTables();
    TableFailures failures = new TableFailures();
    for (MergeTreeTable table : sweptTables(false)) {
      for (String partition : position.table(table.name()).lastBlocks().keySet()) {
        progress.accept("searching " + table.name() + ", partition " + partition);
        SweptRows rows = new SweptRows(table, partition, 0);
        boolean isUserTable = stored.contains(table.name());
        failures.attempt(
            table.name(),
            () ->
                count(
                    counts,
                    table.name(),
                    previewRows(scrubber, rows, isUserTable, remainders, countDiscovered)));
      }
    }
    outbox.ifPresent(sweep -> count(counts, OUTBOX, sweep.preview(scrubber, remainders)));
    List<String> lines = new ArrayList<>(userTables.describe());
    failures.messages().forEach(failure -> lines.add("Could not search " + failure));
    for (String table : new DetachedPartTracker(writer).tables()) {
      lines.add(
          "The detached parts of %s are not erased. Once you no longer need them, remove them with ALTER TABLE ... DROP DETACHED PART."
              .formatted(table));
    }
    return new Preview(counts, remainders, discovered.get(), lines);
  }

  private long previewRows(
      Scrubber scrubber,
      SweptRows rows,
      boolean isUserTable,
      RemainingNameCollector remainders,
      Consumer<String> removedPayloads) {
    PartitionSweep sweep =
        new PartitionSweep(writer, scrubber, rows, /* bySpelling= */ isUserTable);
    long dirtyRows = sweep.preview(remainders, removedPayloads);
    if (!remainders.seeksNumbers()) {
      return dirtyRows;
    } else if (isUserTable) {
      return userTables.preview(
          rows.table().name(),
          new UserTableScope(writer, scrubber, rows, () -> {}),
          remainders::search);
    }
    sweep.previewNumbers(remainders);
    return dirtyRows;
  }

  /** Records the terms as erased, permanently. Every later sweep replaces them, in any process. */
  public void add(List<Term> terms) {
    directory.require();
    Set<Erasure> earlier = store.synchronize(List.of());
    List<Erasure> erasures = terms.stream().map(store.key(earlier)::erasureOf).toList();
    store.synchronize(erasures);
    erasures.stream().filter(erasure -> !earlier.contains(erasure)).forEach(addedErasures::add);
    added.addAll(terms);
  }

  /** Replaces the erased strings in all rows. Use it after a new erasure, and after a restore. */
  public Map<String, Long> sweep(Consumer<String> progress) {
    return afterDeletions(
        () -> deletions.sweep(progress), () -> run(/* allRows= */ true, progress));
  }

  /** Sweeps only the rows that have not yet been swept with the current set of erasures. */
  public Map<String, Long> sweepNew(Consumer<String> progress) {
    return afterDeletions(
        () -> deletions.sweep(progress), () -> run(/* allRows= */ false, progress));
  }

  /**
   * Like {@link #sweepNew}, but sends ClickHouse no query if the feed shows nothing to sweep since
   * the last call.
   */
  public void sweepIfChanged(FeedPosition position) {
    afterDeletions(() -> deletions.sweepIfChanged(position), () -> eraseIfChanged(position));
  }

  /** A deletion that fails in one table must not hold up the erasures. */
  private Map<String, Long> afterDeletions(Runnable deletion, Supplier<Map<String, Long>> erasure) {
    warnings.clear();
    try {
      deletion.run();
    } catch (HooklineException e) {
      var unused = erasure.get();
      throw e;
    }
    return erasure.get();
  }

  private Map<String, Long> eraseIfChanged(FeedPosition position) {
    if (needsSweep(position)) {
      sweptUntil = FeedPosition.START;
      run(/* allRows= */ false, step -> {});
      sweptUntil = position;
    } else if (!sweptErasures.isEmpty() && outbox.isPresent()) {
      Scrubber scrubber = new Scrubber(store.key(sweptErasures), sweptErasures);
      outbox.get().run(scrubber, hash(sweptErasures), /* allRows= */ false);
    }
    return Map.of();
  }

  private boolean needsSweep(FeedPosition position) {
    if (position.hasChanged(sweptUntil, List.of("erasures"))
        || !sweptErasures.containsAll(store.readFile())) {
      return true;
    }
    // Two tables change without any event, and have no person's name.
    Set<String> tables = new HashSet<>(position.tables());
    tables.remove("erasure_sweeps");
    ApplicationSchema.INSTALLED.ifPresent(
        schema -> tables.remove(schema.computedPrefix() + "progress"));
    // A killed sweep leaves staging tables, which a later one completes or drops.
    return !sweptErasures.isEmpty()
        && (hadRefreshes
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
    Set<Erasure> erasures = store.synchronize(List.of());
    if (!erasures.isEmpty()) {
      Scrubber scrubber = new Scrubber(store.key(erasures), erasures);
      new DatabaseSweep(writer, scrubber, hash(erasures), userTables, step -> {})
          .sweepEvents(events);
    }
  }

  private Map<String, Long> run(boolean allRows, Consumer<String> progress) {
    Set<Erasure> erasures = store.synchronize(List.of());
    sweptErasures = erasures;
    if (erasures.isEmpty()) {
      return Map.of();
    }
    ErasureKey key = store.key(erasures);
    List<Term> known = allRows ? List.copyOf(added) : List.of();
    Set<Erasure> newErasures = Set.copyOf(addedErasures);
    added.clear();
    addedErasures.clear();
    Scrubber scrubber = new Scrubber(key, erasures);
    List<MergeTreeTable> tables = sweptTables(allRows);
    if (allRows && ApplicationSchema.INSTALLED.isEmpty()) {
      warnOfUnknownTables(tables);
    }
    boolean wasInterrupted = needsRecount;
    needsRecount = true;
    Map<String, Long> counts = new LinkedHashMap<>();
    CandidateFilter candidates = known.isEmpty() ? CandidateFilter.NONE : CandidateFilter.of(known);
    Set<Erasure> others = new HashSet<>(erasures);
    others.removeAll(newErasures);
    Optional<FeedPosition> limit = Optional.empty();
    if (!candidates.equals(CandidateFilter.NONE) && !others.isEmpty()) {
      // The filter knows nothing of the other erasures, so the rows that they lack go first.
      limit = Optional.of(FeedPosition.read(writer));
      DatabaseSweep first = new DatabaseSweep(writer, scrubber, hash(others), userTables, progress);
      counts.putAll(first.sweepTables(tables, /* allRows= */ false));
      candidates = first.failures().isEmpty() ? candidates : CandidateFilter.NONE;
    }
    DatabaseSweep sweep =
        new DatabaseSweep(
            writer, new Scrubber(key, erasures, candidates), hash(erasures), userTables, progress);
    limit.ifPresent(sweep::markOnlyUpTo);
    sweep.sweepTables(tables, allRows).forEach((table, rows) -> count(counts, table, rows));
    if (wasInterrupted || !counts.isEmpty()) {
      recountHours();
    }
    needsRecount = false;
    sweep.refresh(allRows);
    hadRefreshes = sweep.hadRefreshes();
    if (outbox.isPresent()) {
      progress.accept("erasing in the outbox");
      count(counts, OUTBOX, outbox.get().run(scrubber, hash(erasures), allRows));
    }
    if (!sweep.failures().isEmpty()) {
      throw HooklineException.error(
          "the erasure is complete except in these tables; remove the cause, and run the command again or let the worker finish: "
              + String.join("; ", sweep.failures()));
    }
    return counts;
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
    List<String> stored = userTables.storedTables();
    List<String> unknown =
        tables.stream()
            .map(MergeTreeTable::name)
            .filter(name -> !known.contains(name) && !stored.contains(name))
            .filter(name -> !StagingTables.isStaging(name))
            .toList();
    if (!unknown.isEmpty()) {
      warnings.add(
          ("this build does not define the tables %s. The erased strings are replaced there too, but"
                  + " other names of the person that only these tables have are not found. Erase"
                  + " those names as well, or drop the tables")
              .formatted(String.join(", ", unknown)));
    }
  }

  /**
   * Returns the warnings of the last sweep: what it could not do, and which of the users' tables it
   * emptied.
   */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Returns the tables to sweep, including the tables that users have created.
   *
   * @param withStaging whether to include the staging tables of rebuilds and restores
   */
  private List<MergeTreeTable> sweptTables(boolean withStaging) {
    return MergeTreeTable.all(writer).values().stream()
        .filter(table -> !TABLES_WITHOUT_NAMES.contains(table.name()))
        .filter(table -> !table.name().startsWith(Schema.LOG))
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

  private static void count(Map<String, Long> counts, String table, long rows) {
    if (rows > 0) {
      counts.merge(table, rows, Long::sum);
    }
  }
}
