package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.row.Fact;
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

/** A hash of each stored fact of a scope. It tells which computed facts differ from the tables. */
final class StoredRows {

  /** A row to insert. Its content is in RowBinary. */
  record Write(Scope scope, FactTable table, long rowId, byte[] content, boolean isDeleted) {}

  private static final int ROW_BYTES = 100;
  private static final int MAX_PENDING_WRITES = 20_000;

  private static final class Row {
    long version;
    long hash;
    int lastComparison;
  }

  private final Scope scope;
  private final IdentityHashMap<FactTable, Map<Long, Row>> tables = new IdentityHashMap<>();
  private final FactEncoder encoder = new FactEncoder();
  private final List<Write> pending = new ArrayList<>();
  private long pendingChecksum;
  private long checksum;
  private int comparison;

  private StoredRows(Scope scope) {
    this.scope = scope;
    FactTable.ALL.forEach(table -> tables.put(table, new HashMap<>()));
  }

  /**
   * Reads the facts of some scopes.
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
    scopes.forEach(scope -> byScope.put(scope, new StoredRows(scope)));
    for (FactTable table : FactTable.ALL) {
      if (tablesWithRows.contains(table.name())) {
        clickHouse.binaryRows(
            select(table, ScopeMarks.condition(scopes), part),
            in -> {
              heap.accept(ROW_BYTES);
              byScope.get(new Scope(scopes.get(0).org(), RowBinary.readString(in))).add(table, in);
            });
      }
    }
    return byScope;
  }

  /** The subquery lets FINAL skip all other rows of the scope. */
  private static Sql select(FactTable table, Sql scopes, Sql part) {
    String select =
        "SELECT scope, row_id, version, %s FROM %s FINAL WHERE %%s AND %%s"
            .formatted(table.columnNames(), table.name());
    String rowIds = "row_id IN (SELECT row_id FROM %s WHERE %%s AND %%s)".formatted(table.name());
    return Conditions.format(
        select,
        scopes,
        part.equals(Conditions.ALL) ? part : Conditions.format(rowIds, scopes, part));
  }

  private void add(FactTable table, DataInputStream in) throws IOException {
    long id = RowBinary.readLong(in);
    Row row = new Row();
    row.version = RowBinary.readLong(in);
    encoder.encode(table, RowBinary.read(table.type(), in));
    row.hash = encoder.contentHash();
    tables.get(table).put(id, row);
    checksum += id ^ row.version;
  }

  /** Returns the sum of {@code bitXor(row_id, version)}, with all writes that were passed on. */
  long checksum() {
    return checksum;
  }

  /**
   * Runs the rules, and passes on the rows that make the tables equal to their result. If the rules
   * throw, only {@link #checksum} stays valid.
   */
  void compare(Rules rules, long version, Consumer<Write> writes) {
    comparison++;
    rules.compute(
        fact -> {
          compare(fact, version);
          if (pending.size() == MAX_PENDING_WRITES) {
            passOn(writes);
          }
        });
    tables.forEach(
        (table, rows) ->
            rows.entrySet().removeIf(row -> delete(table, row.getKey(), row.getValue())));
    passOn(writes);
  }

  private void compare(Fact fact, long version) {
    if (!fact.org().equals(scope.org())) {
      throw new IllegalArgumentException("a fact of " + scope + " belongs to " + fact.org());
    }
    FactTable table = FactTable.of(fact);
    Map<Long, Row> rows = tables.get(table);
    encoder.encode(table, fact);
    // Facts with the same key are all kept. Their ids follow each other.
    long id = encoder.keyHash();
    Row row;
    do {
      row = rows.computeIfAbsent(++id, unused -> new Row());
    } while (row.lastComparison == comparison);
    row.lastComparison = comparison;
    long hash = encoder.contentHash();
    if (row.hash != hash) {
      pending.add(new Write(scope, table, id, encoder.content(), /* isDeleted= */ false));
      pendingChecksum += (id ^ version) - (row.hash == 0 ? 0 : id ^ row.version);
      row.version = version;
      row.hash = hash;
    }
  }

  /** Deletes a row unless the rules have just given it, and returns whether it did. */
  private boolean delete(FactTable table, long id, Row row) {
    if (row.lastComparison == comparison) {
      return false;
    }
    pending.add(new Write(scope, table, id, table.tombstone(scope.org()), /* isDeleted= */ true));
    pendingChecksum -= id ^ row.version;
    return true;
  }

  private void passOn(Consumer<Write> writes) {
    pending.forEach(writes);
    pending.clear();
    checksum += pendingChecksum;
    pendingChecksum = 0;
  }
}
