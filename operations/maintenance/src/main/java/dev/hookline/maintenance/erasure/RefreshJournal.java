package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Replicas;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.TableErasure;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Records in {@code erasure_sweeps} that the users' computed tables need a refresh. A sweep adds an
 * entry before each change, because if it is killed, the next sweep may find nothing left to change
 * and would skip the refresh.
 *
 * <p>A sweep removes only its own entries and those that it found at its start, whose changes it
 * has completed. So it never removes the entry for a later change of a concurrent sweep.
 */
final class RefreshJournal {

  /**
   * The id prefix of an entry that requests a refresh; a random id and the changed table follow.
   * The entry's {@code block} column is 0, or the cutoff time of a refresh that is still running.
   */
  private static final String DUE = "refresh/due/";

  /**
   * The id prefix of an entry which records that the computed tables were refreshed for a set of
   * erasures; the hash of that set follows.
   */
  private static final String DONE = "refresh/done/";

  /** The number of ids that fit into one statement. The next sweep handles further entries. */
  private static final int MAX_ENTRIES = 1_000;

  private static final String ENTRIES =
      """
      SELECT DISTINCT partition AS id, block AS cutoff FROM erasure_sweeps
      WHERE startsWith(partition, {prefix:String}) LIMIT {limit:UInt32}""";

  private record Entry(String id, long cutoff) {}

  private final ClickHouseClient writer;
  private final TableErasure tables;
  private final String erasuresHash;
  private final List<Entry> entries = new ArrayList<>();

  RefreshJournal(ClickHouseClient writer, TableErasure tables, String erasuresHash) {
    this.writer = writer;
    this.tables = tables;
    this.erasuresHash = erasuresHash;
  }

  /** Takes over the entries of other sweeps. Call it before a sweep of all tables reads a row. */
  void load() {
    entries.addAll(read(DUE));
  }

  void beforeChange(String table) {
    entries.add(insert(DUE + UUID.randomUUID() + "/" + table, 0));
  }

  /** Returns whether the computed tables were never refreshed for the current set of erasures. */
  boolean hasNewErasures() {
    return read(DONE + erasuresHash).isEmpty();
  }

  /**
   * Refreshes the computed tables, and empties those whose refresh is too slow. Afterwards no
   * computed table has an erased value.
   */
  void refreshOrEmpty() {
    tables.refreshOrEmpty();
    insert(DONE + erasuresHash, 0);
    remove(entries);
  }

  /**
   * Refreshes the computed tables if an entry requests it. If a refresh is slow, a new entry makes
   * later sweeps check that it finishes.
   */
  void refreshIfDue() {
    if (entries.stream().anyMatch(entry -> entry.cutoff() == 0)) {
      tables.rebuildAggregates(
          table -> entries.stream().anyMatch(entry -> entry.id().endsWith("/" + table)));
      Instant cutoff = tables.refreshCutoff();
      if (!tables.tryRefresh(cutoff, TableErasure.REFRESH_WAIT)) {
        insert(DUE + UUID.randomUUID(), cutoff.getEpochSecond());
      }
    }
    List<Entry> finished = new ArrayList<>();
    for (Entry entry : entries) {
      if (entry.cutoff() == 0
          || tables.tryRefresh(Instant.ofEpochSecond(entry.cutoff()), Duration.ZERO)) {
        finished.add(entry);
      }
    }
    remove(finished);
  }

  private List<Entry> read(String prefix) {
    return writer.list(
        Sql.of(ENTRIES).bind("prefix", prefix).bind("limit", MAX_ENTRIES), Entry.class);
  }

  private Entry insert(String id, long cutoff) {
    writer.insert(
        "erasure_sweeps (partition, block)", "TSV", (id + "\t" + cutoff + "\n").getBytes(UTF_8));
    return new Entry(id, cutoff);
  }

  private void remove(List<Entry> finished) {
    if (!finished.isEmpty()) {
      List<String> ids = finished.stream().map(Entry::id).limit(MAX_ENTRIES).toList();
      Replicas.delete(writer, "erasure_sweeps", "`partition` IN " + Literals.of(ids));
    }
  }
}
