package dev.hookline.maintenance.erasure;

import dev.hookline.audit.DetachedPartTracker;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.changes.FeedPosition;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.removal.Erasure;
import dev.hookline.maintenance.removal.ErasureDirectory;
import dev.hookline.maintenance.removal.RemovalLog;
import dev.hookline.maintenance.table.MergeTreeTable;
import dev.hookline.maintenance.table.TableFailures;
import dev.hookline.tables.ErasureScope;
import dev.hookline.tables.typed.TypedRowEraser;
import dev.hookline.tables.typed.TypedTables;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Previews and records erasures, which a sweep then applies. Get it from the {@code Sweeper}. Its
 * methods throw a {@link HooklineException} if the HMAC key of the recorded erasures is missing.
 */
public final class ErasureService {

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

  private static final Sql READING_PAYLOADS =
      Sql.of(
          """
      SELECT database || '.' || name FROM system.tables
      WHERE database = currentDatabase() || '_own' AND engine = 'MaterializedView' AND match(as_select, 'payloads?\\\\b') ORDER BY name""");

  private final ClickHouseClient writer;
  private final RemovalLog log;
  private final ErasureDirectory directory;
  private final ErasureKeyFile keys;

  private final ErasureStep step;

  public ErasureService(
      ClickHouseClient writer, RemovalLog log, ErasureConfig config, ErasureStep step) {

    this.writer = writer;
    this.log = log;
    this.directory = new ErasureDirectory(config.directory());
    this.keys = new ErasureKeyFile(config);

    this.step = step;
  }

  /** Copies missing erasures between the directory and ClickHouse, and returns all. */
  public Set<Erasure> synchronize() {
    return log.erasures(keys::key);
  }

  /** Returns a text, which may be JSON, with placeholders for all erased strings. */
  public String scrub(String text) {
    Set<Erasure> erasures = synchronize();
    return erasures.isEmpty()
        ? text
        : new Scrubber(keys.key(erasures), erasures).scrub(text, FieldRole.TEXT);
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
    Set<Erasure> erasures = synchronize();
    if (erasures.isEmpty()) {
      return terms;
    }
    ErasureKey key = keys.key(erasures);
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
    List<String> stored = TypedTables.storedNames(writer);
    TableFailures failures = new TableFailures();
    for (MergeTreeTable table : step.sweptTables(false)) {
      for (String partition : position.table(table.name()).lastBlocks().keySet()) {
        progress.accept("searching " + table.name() + ", partition " + partition);
        SweptRows rows = new SweptRows(table, partition, 0);
        boolean isUserTable = stored.contains(table.name());
        failures.attempt(
            table.name(),
            () ->
                ErasureStep.count(
                    counts,
                    table.name(),
                    previewRows(scrubber, rows, isUserTable, remainders, countDiscovered)));
      }
    }
    step.outbox()
        .ifPresent(
            sweep ->
                ErasureStep.count(counts, ErasureStep.OUTBOX, sweep.preview(scrubber, remainders)));
    List<String> lines = new ArrayList<>();
    TypedTables.list(writer).forEach(table -> lines.addAll(TypedRowEraser.describe(writer, table)));
    new WorkSweep(writer, scrubber, counts, lines::add).preview(remainders);
    for (String table : writer.strings(READING_PAYLOADS)) {
      lines.add(
          table
              + " reads payloads, so its numbers can shrink. To keep them, make a typed table first (docs/read/typed-tables.md).");
    }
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
      ErasureScope scope = new UserTableScope(writer, scrubber, rows, () -> {});
      return TypedRowEraser.of(writer, rows.table().name(), rows.partition(), () -> {})
          .map(eraser -> eraser.preview(scope, remainders::search))
          .orElse(0L);
    }
    sweep.previewNumbers(remainders);
    return dirtyRows;
  }

  /** Records the terms as erased, permanently. Every later sweep replaces them, in any process. */
  public void add(List<Term> terms) {
    directory.require();
    Set<Erasure> earlier = synchronize();
    List<Erasure> added =
        terms.stream()
            .map(keys.key(earlier)::erasureOf)
            .filter(erasure -> !earlier.contains(erasure))
            .distinct()
            .toList();
    if (!added.isEmpty()) {
      log.add(added);
    }
    step.expect(terms, added);
  }
}
