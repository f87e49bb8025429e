package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.contract.ContentHash;
import dev.hookline.maintenance.erasure.SweptTable.Partition;
import dev.hookline.outbox.OutboxConfig;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.schema.PersonHours;
import dev.hookline.schema.objects.Literals;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Records erasures, and sweeps them out of all tables and the outbox. A sweep can be repeated,
 * killed, or run beside another one. Without erasures it costs one small query. Not thread-safe.
 *
 * <p>Sweeps return the number of changed rows by table. Every method throws {@link
 * HooklineException} if a server fails, or if there are erasures and their key is missing.
 */
public final class Erasures implements AutoCloseable {

  private static final String OUTBOX = "outbox";

  /** Only in Jira Data Center can the id of a person be a login. So other events are not read. */
  private static final String ERASED_IDS =
      """
      startsWith(person_id, 'erased-') AND (org, source) IN (
          SELECT org, source FROM employee_metrics_hourly WHERE startsWith(person_id, 'erased-'))""";

  private final ClickHouseClient writer;
  private final ErasureStore store;
  private final Optional<MessageSweep> messages;

  /** The erasures that the last sweep of the outbox knew. */
  private String sweptMessages = "";

  /** True at first, because another process may have been killed before its recount. */
  private boolean needsRecount = true;

  /**
   * Works on the writer's database, and on the outbox if there is one. It connects on first use.
   */
  public Erasures(ClickHouseClient writer, ErasureConfig config, OutboxConfig outbox) {
    this.writer = writer;
    this.store = new ErasureStore(writer, config);
    this.messages = outbox.url().map(url -> new MessageSweep(new OutboxDatabase(outbox)));
  }

  /** Returns whether nothing was ever erased. */
  public boolean isEmpty() {
    return store.synchronize(List.of()).isEmpty();
  }

  /** Returns a text, such as a catalog in JSON, with placeholders for all erased strings. */
  public String scrub(String text) {
    Set<Erasure> all = store.synchronize(List.of());
    return all.isEmpty() ? text : new Scrubber(store.key(all), all).scrub(text, Field.OTHER);
  }

  /** Counts the rows that contain the terms, by table. It changes nothing. */
  public Map<String, Long> preview(List<Term> terms, Consumer<String> progress) {
    Key key = new Key("no hash of a preview is kept");
    Scrubber scrubber = new Scrubber(key, terms.stream().map(key::erasureOf).toList());
    Map<String, List<Partition>> partitions = SweptTable.partitions(writer);
    Map<String, Long> counts = new LinkedHashMap<>();
    for (SweptTable table : SweptTable.all(writer)) {
      for (Partition partition : partitions.getOrDefault(table.name(), List.of())) {
        if (!table.isStaging()) {
          progress.accept("searching " + table.name() + ", partition " + partition.id());
          count(counts, table.name(), sweepOf(scrubber, table, partition, 0).count());
        }
      }
    }
    messages.ifPresent(sweep -> count(counts, OUTBOX, sweep.count(scrubber)));
    return counts;
  }

  /** Records terms for good. Every later sweep replaces them, in any process. */
  public void add(List<Term> terms) {
    store.requireDirectory();
    Key key = store.key(store.synchronize(List.of()));
    store.synchronize(terms.stream().map(key::erasureOf).toList());
  }

  /** Sweeps all rows. Use it after a new erasure, and after a restore. */
  public Map<String, Long> sweep(Consumer<String> progress) throws InterruptedException {
    return sweep(true, progress);
  }

  /** Sweeps the rows that no sweep with the same erasures has covered. */
  public Map<String, Long> sweepNew(Consumer<String> progress) throws InterruptedException {
    return sweep(false, progress);
  }

  private Map<String, Long> sweep(boolean everything, Consumer<String> progress)
      throws InterruptedException {
    Map<String, Long> counts = new LinkedHashMap<>();
    Set<Erasure> all = store.synchronize(List.of());
    if (all.isEmpty()) {
      return counts;
    }
    Scrubber scrubber = new Scrubber(store.key(all), all);
    String id =
        ContentHash.of(
            all.stream().map(Erasure::line).sorted().collect(Collectors.joining()).getBytes(UTF_8));
    Map<String, Long> swept = everything ? Map.of() : readProgress(id);
    Replacements.dropAbandoned(writer);
    Map<String, List<Partition>> partitions = SweptTable.partitions(writer);
    if (Replicas.areUsed(writer)) {
      Replicas.awaitRunningInserts(writer);
    }
    StringBuilder done = new StringBuilder();
    for (SweptTable table : SweptTable.all(writer)) {
      for (Partition partition : partitions.getOrDefault(table.name(), List.of())) {
        String name = table.uuid() + "/" + table.name() + "/" + partition.id();
        // The first block of a replicated table has the number 0.
        long last = swept.getOrDefault(name, -1L);
        if (last == partition.head() || (table.isStaging() && !everything)) {
          continue;
        }
        progress.accept("erasing in " + table.name() + ", partition " + partition.id());
        // Numbers start again if a table was emptied.
        long changed = run(scrubber, table, partition, last < partition.head() ? last + 1 : 0);
        count(counts, table.name(), changed);
        needsRecount |= changed > 0;
        done.append(done.isEmpty() ? "" : ", ")
            .append("('%s', %s, %d)".formatted(id, Literals.of(name), partition.head()));
        if (table.marksPayloads()) {
          // A month of payloads takes long, so a restart must not repeat it.
          writeProgress(done);
        }
      }
    }
    writeProgress(done);
    recountHours();
    if (messages.isPresent()) {
      progress.accept("erasing in the outbox");
      if (everything || !id.equals(sweptMessages)) {
        messages.get().reset();
      }
      sweptMessages = id;
      count(counts, OUTBOX, messages.get().run(scrubber));
    }
    return counts;
  }

  /**
   * After a recovery the job counts an hour in two parts: stored events under the placeholder, and
   * new ones under the id. The sweep gives both rows one key, and only one of them would remain.
   */
  private void recountHours() {
    if (needsRecount) {
      writer.text(PersonHours.recount(ERASED_IDS), "TSV");
      needsRecount = false;
    }
  }

  private long run(Scrubber scrubber, SweptTable table, Partition partition, long first)
      throws InterruptedException {
    try {
      return sweepOf(scrubber, table, partition, first).run();
    } catch (ClickHouseException e) {
      if (table.isStaging()
          && writer.text("EXISTS TABLE " + table.quoted(), "TSV").strip().equals("0")) {
        return 0;
      }
      throw e;
    }
  }

  private PartitionSweep sweepOf(
      Scrubber scrubber, SweptTable table, Partition partition, long first) {
    return new PartitionSweep(writer, scrubber, table, partition.id(), first);
  }

  private Map<String, Long> readProgress(String id) {
    Map<String, Long> blocks = new HashMap<>();
    writer.rows(
        "SELECT partition, block FROM erasure_sweeps FINAL WHERE erasures = " + Literals.of(id),
        row -> blocks.put(row.get(0).asText(), row.get(1).asLong()));
    return blocks;
  }

  private void writeProgress(StringBuilder rows) {
    if (!rows.isEmpty()) {
      writer.insert(
          "erasure_sweeps (erasures, partition, block)", "Values", rows.toString().getBytes(UTF_8));
      rows.setLength(0);
    }
  }

  @Override
  public void close() {
    messages.ifPresent(MessageSweep::close);
  }

  private static void count(Map<String, Long> counts, String table, long rows) {
    if (rows > 0) {
      counts.merge(table, rows, Long::sum);
    }
  }
}
