package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.FactSink;
import dev.hookline.schema.objects.RowBinary;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Holds a hash of each stored fact row of a scope, and compares newly computed facts with these
 * hashes to find the rows that must be inserted or deleted.
 */
final class StoredRows implements FactSink {

  /** A fact row or a tombstone to insert. Its content is in RowBinary. */
  record Write(Scope scope, FactTable table, long rowId, byte[] content, boolean isDeleted) {}

  private static final int ROW_BYTES = 120;
  private static final int MAX_PENDING_WRITES = 20_000;

  /**
   * The maximum number of facts with the same key. Their row ids are the key's hash plus a slot
   * number.
   */
  private static final int MAX_SLOTS = 1 << 20;

  /**
   * The hashes and the version of one stored row. {@link #run} retracts the row's fact, so that the
   * row is deleted unless the computation produces it again.
   */
  private final class Row implements Runnable {
    final FactTable table;
    final long keyHash;
    final int slot;
    long version;
    long hash;

    /** Whether the computation has produced this row's fact, and has not retracted it since. */
    boolean isTaken;

    @Nullable Row nextWithKey;

    Row(FactTable table, long keyHash, int slot) {
      this.table = table;
      this.keyHash = keyHash;
      this.slot = slot;
      nextWithKey = tables.get(table).put(keyHash, this);
      rowBytes += ROW_BYTES;
      heap.accept(ROW_BYTES);
    }

    long id() {
      return keyHash + slot;
    }

    @Override
    public void run() {
      isTaken = false;
      retracted.add(this);
    }
  }

  private final Scope scope;
  private final IdentityHashMap<FactTable, Map<Long, Row>> tables = new IdentityHashMap<>();
  private final FactEncoder encoder = new FactEncoder();
  private final List<Write> pending = new ArrayList<>();
  private List<Row> retracted = new ArrayList<>();
  private Consumer<Write> writes = write -> {};
  private long version;
  private long pendingChecksum;
  private long checksum;
  private LongConsumer heap;
  private long rowBytes;
  private long ruleBytes;

  private StoredRows(Scope scope, LongConsumer heap) {
    this.heap = heap;
    this.scope = scope;
    FactTable.ALL.forEach(table -> tables.put(table, new HashMap<>()));
  }

  /**
   * Reads the stored facts of the given scopes, which belong to one organisation.
   *
   * @param part a condition that selects a part of the facts, or {@link Conditions#ALL}
   */
  static Map<Scope, StoredRows> read(
      ClickHouseClient clickHouse,
      List<Scope> scopes,
      Set<String> tablesWithRows,
      Sql part,
      LongConsumer heap) {
    Map<Scope, StoredRows> byScope = new HashMap<>();
    scopes.forEach(scope -> byScope.put(scope, new StoredRows(scope, heap)));
    for (FactTable table : FactTable.ALL) {
      if (tablesWithRows.contains(table.name())) {
        clickHouse.binaryRows(
            select(table, ScopeMarks.condition(scopes), part),
            in ->
                byScope
                    .get(new Scope(scopes.get(0).org(), RowBinary.readString(in)))
                    .load(table, in));
      }
    }
    return byScope;
  }

  private static Sql select(FactTable table, Sql scopes, Sql part) {
    // For a part of a scope, the subquery on row_id lets FINAL skip the scope's other rows.
    String select =
        "SELECT scope, row_id, version, %s FROM %s FINAL WHERE %%s AND %%s"
            .formatted(table.columnNames(), table.name());
    String rowIds = "row_id IN (SELECT row_id FROM %s WHERE %%s AND %%s)".formatted(table.name());
    return Conditions.format(
        select,
        scopes,
        part.equals(Conditions.ALL) ? part : Conditions.format(rowIds, scopes, part));
  }

  private void load(FactTable table, DataInputStream in) throws IOException {
    long id = RowBinary.readLong(in);
    long storedVersion = RowBinary.readLong(in);
    encoder.encode(table, RowBinary.read(table.type(), in));
    long slot = id - encoder.keyHash();
    // A row whose id does not derive from its key can match no fact, so it will be deleted.
    Row row =
        slot > 0 && slot <= MAX_SLOTS
            ? new Row(table, id - slot, (int) slot)
            : new Row(table, id, 0);
    row.version = storedVersion;
    row.hash = encoder.contentHash();
    retracted.add(row);
    checksum += id ^ storedVersion;
  }

  /**
   * Returns the checksum of the rows as they will be stored once the writes that {@link #compare}
   * has emitted are inserted. It is the sum of {@code bitXor(row_id, version)}.
   */
  long checksum() {
    return checksum;
  }

  /**
   * Returns the estimated heap size of the row hashes, plus the bytes added with {@link #reserve}.
   */
  long bytes() {
    return rowBytes + ruleBytes;
  }

  @Override
  public void reserve(long bytes) {
    ruleBytes += bytes;
    heap.accept(bytes);
  }

  /**
   * Runs the computation, and passes to {@code newWrites} the inserts and tombstones that make the
   * fact tables match its result. After an exception, only {@link #checksum} may still be used.
   */
  void compare(
      ScopeComputation computation,
      long newVersion,
      Consumer<Write> newWrites,
      LongConsumer newHeap) {
    heap = newHeap;
    version = newVersion;
    writes = newWrites;
    computation.compute(this);
    retracted.stream().filter(row -> !row.isTaken && row.hash != 0).forEach(this::delete);
    retracted = new ArrayList<>();
    flushWrites();
  }

  /** Retracts all facts, in preparation for a computation from scratch. */
  void retractAll() {
    reserve(-ruleBytes);
    for (Map<Long, Row> rows : tables.values()) {
      for (Row first : rows.values()) {
        for (Row row = first; row != null; row = row.nextWithKey) {
          row.run();
        }
      }
    }
  }

  @Override
  public Runnable add(Fact fact) {
    if (!fact.org().equals(scope.org())) {
      throw new IllegalArgumentException("a fact of " + scope + " belongs to " + fact.org());
    }
    FactTable table = FactTable.of(fact);
    encoder.encode(table, fact);
    long hash = encoder.contentHash();
    Row row = rowFor(table, encoder.keyHash(), hash);
    row.isTaken = true;
    if (row.hash != hash) {
      pending.add(new Write(scope, table, row.id(), encoder.content(), /* isDeleted= */ false));
      pendingChecksum += (row.id() ^ version) - (row.hash == 0 ? 0 : row.id() ^ row.version);
      row.version = version;
      row.hash = hash;
    }
    if (pending.size() == MAX_PENDING_WRITES) {
      flushWrites();
    }
    return row;
  }

  /**
   * Returns the row in which to store a fact. Several facts may have the same key and arrive in any
   * order, so it prefers a free row with that key and equal content, which needs no write.
   * Otherwise it takes any free row with that key, or adds a row.
   */
  private Row rowFor(FactTable table, long keyHash, long hash) {
    Row free = null;
    int lastSlot = 0;
    for (Row row = tables.get(table).get(keyHash); row != null; row = row.nextWithKey) {
      if (!row.isTaken && (free == null || row.hash == hash)) {
        free = row;
      }
      lastSlot = Math.max(lastSlot, row.slot);
    }
    return free != null ? free : new Row(table, keyHash, lastSlot + 1);
  }

  /**
   * Queues a tombstone for a row. If other rows have the same key, the row stays in memory, so that
   * a later fact with that key can reuse its slot.
   */
  private void delete(Row row) {
    pending.add(
        new Write(
            scope, row.table, row.id(), row.table.tombstone(scope.org()), /* isDeleted= */ true));
    pendingChecksum -= row.id() ^ row.version;
    row.hash = 0;
    if (row.nextWithKey == null && tables.get(row.table).remove(row.keyHash, row)) {
      rowBytes -= ROW_BYTES;
      heap.accept(-ROW_BYTES);
    }
  }

  private void flushWrites() {
    pending.forEach(writes);
    pending.clear();
    checksum += pendingChecksum;
    pendingChecksum = 0;
  }
}
