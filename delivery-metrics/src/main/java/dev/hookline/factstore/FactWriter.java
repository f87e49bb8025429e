package dev.hookline.factstore;

import dev.hookline.factstore.ScopeMarks.Mark;
import dev.hookline.schema.objects.RowBinary;
import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Buffers and inserts the fact rows of one update. Each changed scope is marked as {@code writing}
 * in {@code fact_scopes} before its first row is inserted, and gets its final state after the last.
 */
final class FactWriter implements Consumer<StoredRows.Write> {

  /**
   * The buffered size that triggers a flush. It is a small share of the heap, because a buffer
   * needs up to three times its size while it grows or is inserted.
   */
  private static final long MAX_BUFFERED_BYTES =
      Math.min(16 << 20, Runtime.getRuntime().maxMemory() / 50);

  private final BiConsumer<String, byte[]> insert;
  private final ScopeMarks marks;
  private final long writer;
  private final IdentityHashMap<FactTable, ByteArrayOutputStream> buffers = new IdentityHashMap<>();
  private final Set<Scope> changed = new HashSet<>();
  private final Map<Scope, Mark> firstMarks = new HashMap<>();
  private long bufferedBytes;

  /**
   * Creates the writer for one update.
   *
   * @param insert performs an insert, given the table name with its column list, and the rows in
   *     RowBinary
   * @param writer the random id of the calling {@link FactStore}, which is stored in each row
   */
  FactWriter(BiConsumer<String, byte[]> insert, ScopeMarks marks, long writer) {
    this.insert = insert;
    this.marks = marks;
    this.writer = writer;
  }

  @Override
  public void accept(StoredRows.Write row) {
    if (changed.add(row.scope())) {
      firstMarks.put(row.scope(), Mark.WRITING);
    }
    ByteArrayOutputStream out =
        buffers.computeIfAbsent(row.table(), table -> new ByteArrayOutputStream());
    out.writeBytes(row.content());
    append(out, row.scope().name(), row.rowId(), marks.version(), writer, row.isDeleted());
    bufferedBytes += row.content().length;
    if (bufferedBytes > MAX_BUFFERED_BYTES) {
      flush();
    }
  }

  /**
   * Inserts the buffered fact rows, and then records in {@code fact_scopes} the final state of each
   * scope whose rows or state changed.
   */
  void finish(Map<Scope, Mark> results) {
    flush();
    Map<Scope, Mark> lastMarks = new HashMap<>(results);
    lastMarks
        .keySet()
        .removeIf(scope -> !changed.contains(scope) && marks.of(scope).equals(results.get(scope)));
    insertMarks(lastMarks, marks.version() + 1);
  }

  private void flush() {
    insertMarks(firstMarks, marks.version());
    firstMarks.clear();
    for (FactTable table : FactTable.ALL) {
      ByteArrayOutputStream rows = buffers.remove(table);
      if (rows != null) {
        String columns = table.columnNames() + ", scope, row_id, version, writer, is_deleted";
        insert.accept(table.name() + " (" + columns + ")", rows.toByteArray());
      }
    }
    bufferedBytes = 0;
  }

  private void insertMarks(Map<Scope, Mark> byScope, long version) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    byScope.forEach(
        (scope, mark) -> {
          append(out, scope.org(), scope.name(), mark.state(), mark.error());
          append(out, version, writer, mark.checksum());
        });
    if (out.size() > 0) {
      insert.accept(ScopeMarks.TABLE, out.toByteArray());
    }
  }

  static void append(ByteArrayOutputStream out, Object... values) {
    for (Object value : values) {
      RowBinary.write(value, out);
    }
  }
}
