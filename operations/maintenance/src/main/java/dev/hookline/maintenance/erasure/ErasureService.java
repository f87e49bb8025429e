package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.ContentHash;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.StagingTables;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.schema.PersonHours;
import dev.hookline.schema.Schema;
import dev.hookline.schema.SchemaPlugin;
import dev.hookline.tables.typed.TypedTable;
import dev.hookline.tables.typed.TypedTables;
import dev.hookline.tables.typed.TypedTextEraser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Records erasures, and applies them to all tables and the outbox. Such a pass is a sweep. A sweep
 * can be repeated, killed, or run concurrently with another sweep. Without erasures it costs one
 * small query. Not thread-safe.
 *
 * <p>Sweeps return the number of changed rows by table. Every method throws {@link
 * HooklineException} if a server fails, or if there are erasures and their key is missing.
 */
public final class ErasureService implements AutoCloseable {

  /**
   * What an erasure would do.
   *
   * @param rows the number of rows that would change, by table
   * @param remainders the strings that would still contain the name
   * @param discoveredPayloads how many payloads would be removed although they have no given string
   */
  public record Preview(
      Map<String, Long> rows, RemainingNameCollector remainders, long discoveredPayloads) {}

  private static final String EVENTS = "normalized_events";
  private static final String OUTBOX = "outbox";
  private static final Set<String> TABLES_WITHOUT_NAMES = Set.of("erasures", "erasure_sweeps");

  private static final List<SchemaPlugin> PLUGINS = SchemaPlugin.all();

  /** Events come first, so that a rebuild cannot bring a name back. Computed tables come last. */
  private static final Comparator<MergeTreeTable> SWEEP_ORDER =
      Comparator.comparing((MergeTreeTable table) -> !table.name().equals(EVENTS))
          .thenComparing(
              table -> PLUGINS.stream().anyMatch(plugin -> plugin.isComputed(table.name())));

  /**
   * Selects the events whose person_id is a placeholder. Only Jira Data Center has logins as ids,
   * so the subquery skips the events of all other providers.
   */
  private static final String HAS_ERASED_PERSON_ID =
      """
      startsWith(person_id, 'erased-') AND (org, source) IN (
          SELECT org, source FROM employee_metrics_hourly WHERE startsWith(person_id, 'erased-'))""";

  /** Changes with the scrubber's rules, so that the worker applies new rules to old rows. */
  private static final String RULES_VERSION = "2";

  private final ClickHouseClient writer;
  private final ErasureStore store;
  private final Optional<OutboxSweep> outbox;
  private final Set<String> warnings = new LinkedHashSet<>();

  /** True at first, because another process may have been killed before its recount. */
  private boolean needsRecount = true;

  /** Works on the writer's database, and on the outbox if there is one. Connects on first use. */
  public ErasureService(ClickHouseClient writer, ErasureConfig config, OutboxConfig outbox) {
    this.writer = writer;
    this.store = new ErasureStore(writer, config);
    this.outbox = outbox.url().map(url -> new OutboxSweep(new OutboxDatabase(outbox)));
  }

  /** Returns whether nothing was ever erased. */
  public boolean isEmpty() {
    return store.synchronize(List.of()).isEmpty();
  }

  /** Copies the erasures of the file into ClickHouse, from where the worker reads them. */
  public void synchronize() {
    store.synchronize(List.of());
  }

  /** Returns a text, which may be JSON, with placeholders for all erased strings. */
  public String scrub(String text) {
    Set<Erasure> erasures = store.synchronize(List.of());
    return erasures.isEmpty()
        ? text
        : new Scrubber(store.key(erasures), erasures).scrub(text, FieldRole.TEXT);
  }

  /**
   * Returns the terms, with each term as a word that was erased as a word before. The first erasure
   * may have removed the payloads that showed the word's other meaning.
   *
   * @param everywhere the strings that the user wants to replace everywhere nevertheless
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
            discovered.addAndGet(given.scrub(payload, FieldRole.TEXT).equals(payload) ? 1 : 0);
    Map<String, List<PartitionHead>> partitions = PartitionHead.all(writer);
    Map<String, Long> counts = new LinkedHashMap<>();
    for (MergeTreeTable table : sweptTables(false)) {
      for (PartitionHead partition : partitions.getOrDefault(table.name(), List.of())) {
        progress.accept("searching " + table.name() + ", partition " + partition.id());
        SweptRows rows = new SweptRows(table, partition.id(), 0);
        count(
            counts,
            table.name(),
            new PartitionSweep(writer, scrubber, rows).preview(remainders, countDiscovered));
      }
    }
    outbox.ifPresent(sweep -> count(counts, OUTBOX, sweep.preview(scrubber, remainders)));
    return new Preview(counts, remainders, discovered.get());
  }

  /** Records terms permanently. Every later sweep replaces them, in any process. */
  public void add(List<Term> terms) {
    store.requireDirectory();
    ErasureKey key = store.key(store.synchronize(List.of()));
    store.synchronize(terms.stream().map(key::erasureOf).toList());
  }

  /** Sweeps all rows. Use it after a new erasure, and after a restore. */
  public Map<String, Long> sweep(Consumer<String> progress) {
    return sweep(true, progress);
  }

  /** Sweeps the rows that no sweep with the same erasures has covered. */
  public Map<String, Long> sweepNew(Consumer<String> progress) {
    return sweep(false, progress);
  }

  /**
   * Sweeps some events, whatever earlier sweeps have covered. Call it before their payloads are
   * deleted, because only a payload shows that the texts in a typed table are an erased person's.
   *
   * @param events an SQL condition on {@code normalized_events}
   */
  public void sweepEvents(Sql events) {
    Set<Erasure> erasures = store.synchronize(List.of());
    if (erasures.isEmpty()) {
      return;
    }
    Scrubber scrubber = new Scrubber(store.key(erasures), erasures);
    MergeTreeTable table = Objects.requireNonNull(MergeTreeTable.all(writer).get(EVENTS));
    Sql partitions =
        Sql.of("SELECT DISTINCT _partition_id FROM normalized_events WHERE ${events}")
            .with("events", events);
    for (String partition : writer.strings(partitions)) {
      sweepRows(scrubber, new SweptRows(table, partition, 0, events));
    }
  }

  private Map<String, Long> sweep(boolean allRows, Consumer<String> progress) {
    warnings.clear();
    Set<Erasure> erasures = store.synchronize(List.of());
    if (erasures.isEmpty()) {
      return Map.of();
    }
    Scrubber scrubber = new Scrubber(store.key(erasures), erasures);
    String lines = erasures.stream().map(Erasure::line).sorted().collect(Collectors.joining());
    String erasuresHash = ContentHash.of((RULES_VERSION + lines).getBytes(UTF_8));
    SweepProgress swept = new SweepProgress(writer, erasuresHash);
    if (!allRows) {
      swept.load();
    }
    List<MergeTreeTable> tables = sweptTables(allRows);
    if (allRows && PLUGINS.isEmpty()) {
      warnOfUnknownTables(tables);
    }
    RowRewrite.completeCommitted(writer, tables);
    PartitionMutation.dropAbandoned(writer);
    // The sweep of the events adds rows to the typed tables, so their partitions are listed after
    // it.
    Map<Boolean, List<MergeTreeTable>> isTyped =
        tables.stream()
            .collect(Collectors.partitioningBy(table -> table.name().startsWith("typed_")));
    Map<String, Long> counts = sweepTables(isTyped.get(false), scrubber, swept, progress);
    counts.putAll(sweepTables(isTyped.get(true), scrubber, swept, progress));
    recountHours();
    if (outbox.isPresent()) {
      progress.accept("erasing in the outbox");
      count(counts, OUTBOX, outbox.get().run(scrubber, erasuresHash, allRows));
    }
    return counts;
  }

  /** The tables may be an application's, whose plugin would have led to further names. */
  private void warnOfUnknownTables(List<MergeTreeTable> tables) {
    List<String> known = Schema.pipeline().tables();
    List<String> unknown =
        tables.stream()
            .map(MergeTreeTable::name)
            .filter(name -> !known.contains(name) && !name.startsWith("typed_"))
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

  private Map<String, Long> sweepTables(
      List<MergeTreeTable> tables,
      Scrubber scrubber,
      SweepProgress swept,
      Consumer<String> progress) {
    Map<String, List<PartitionHead>> partitions = PartitionHead.all(writer);
    if (tables.stream().anyMatch(MergeTreeTable::isReplicated)) {
      Replicas.awaitRunningInserts(writer);
    }
    Map<String, Long> counts = new LinkedHashMap<>();
    for (MergeTreeTable table : tables) {
      for (PartitionHead partition : partitions.getOrDefault(table.name(), List.of())) {
        long firstBlock = swept.firstUnsweptBlock(table, partition);
        if (firstBlock > partition.lastBlock()) {
          continue;
        }
        progress.accept("erasing in " + table.name() + ", partition " + partition.id());
        long changedRows = sweepRows(scrubber, new SweptRows(table, partition.id(), firstBlock));
        count(counts, table.name(), changedRows);
        needsRecount |= changedRows > 0;
        swept.markSwept(table, partition);
        if (table.hasColumn("payload")) {
          // A month of payloads takes long, so a restart must not repeat it.
          swept.save();
        }
      }
    }
    swept.save();
    return counts;
  }

  private long sweepRows(Scrubber scrubber, SweptRows rows) {
    try {
      long changedRows =
          new PartitionSweep(writer, scrubber, rows).run(events -> fillTypedTables(rows, events));
      clearTypedTexts(rows);
      return changedRows;
    } catch (ClickHouseException e) {
      String table = rows.table().name();
      if (StagingTables.isStaging(table) && StagingTables.list(writer, table).isEmpty()) {
        return 0; // Its rebuild or restore has ended meanwhile.
      }
      throw e;
    }
  }

  /** Gives the typed tables their numbers before payloads are removed. */
  private void fillTypedTables(SweptRows rows, Sql events) {
    if (rows.table().name().equals(EVENTS)) {
      warnings.addAll(TypedTables.fill(writer, List.of(rows.partition()), events));
    }
  }

  private void clearTypedTexts(SweptRows rows) {
    String swept = rows.table().name();
    if (!swept.equals(EVENTS) && !swept.startsWith("typed_")) {
      return;
    }
    for (TypedTable table : TypedTables.list(writer)) {
      if (swept.equals(EVENTS)) {
        // A running fill may have read a payload before its removal.
        Replicas.awaitRunningInserts(writer);
        new TypedTextEraser(writer, table).clearErased(rows.partition());
      } else if (swept.equals(table.storedName())) {
        // A restore can add a row long after the erasure of its event.
        new TypedTextEraser(writer, table).clearErased(rows.partition());
        new TypedTextEraser(writer, table).clearNamed(rows.partition());
      }
    }
  }

  /** Returns what the last sweep could not do, such as filling a typed table. */
  public List<String> warnings() {
    return List.copyOf(warnings);
  }

  /**
   * Returns the tables that have text, including the tables that users have created.
   *
   * @param withStaging whether to include what a rebuild or a restore has staged
   */
  private List<MergeTreeTable> sweptTables(boolean withStaging) {
    return MergeTreeTable.all(writer).values().stream()
        .filter(table -> !TABLES_WITHOUT_NAMES.contains(table.name()))
        .filter(table -> !table.name().startsWith(Schema.LOG))
        .filter(
            table ->
                !SweptRows.textColumns(table).isEmpty()
                    || !SweptRows.unchangedColumns(table).isEmpty())
        .filter(
            table ->
                !StagingTables.isStaging(table.name())
                    || (withStaging && !table.name().startsWith(PartitionMutation.COMMAND + "_")))
        .sorted(SWEEP_ORDER)
        .toList();
  }

  /**
   * Recomputes the hourly totals of erased people. After a recovery the job counts an hour in two
   * rows: stored events under the placeholder, and new events under the id. The sweep gives both
   * rows one key, so a merge would keep only one of the two totals.
   */
  private void recountHours() {
    if (needsRecount) {
      writer.text(PersonHours.recount(HAS_ERASED_PERSON_ID), "TSV");
      needsRecount = false;
    }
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
