package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.maintenance.erasure.SweptTable.Column;
import dev.hookline.schema.objects.Literals;
import dev.hookline.schema.objects.RowBinary;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Sweeps the rows of one partition that were inserted after some block, also those that FINAL
 * hides. It reads in pages, because the server buffers each result and limits the time of a query.
 */
final class PartitionSweep {

  private static final int MAX_PAGE_ROWS = 20_000;
  private static final int MAX_ROUNDS = 5;

  /** Receives a value that has an erased string. */
  private interface Changes {
    void add(Column column, byte[] before, String after);
  }

  private final ClickHouseClient writer;
  private final Scrubber scrubber;
  private final SweptTable table;
  private final String partition;
  private final String rows;

  /**
   * Prepares the sweep.
   *
   * @param first the first block that needs a sweep; 0 for all rows
   */
  PartitionSweep(
      ClickHouseClient writer, Scrubber scrubber, SweptTable table, String partition, long first) {
    this.writer = writer;
    this.scrubber = scrubber;
    this.table = table;
    this.partition = partition;
    String condition = "_partition_id = " + Literals.of(partition);
    if (first > 0) {
      // The name of a part, such as all_3_9_1, has its last block. So older parts are not read.
      condition += " AND toInt64(splitByChar('_', _part)[3]) >= " + first;
      condition += table.numbersRows() ? " AND _block_number >= " + first : "";
    }
    this.rows = condition;
  }

  /** Returns the number of rows that {@link #run} would change. */
  long count() {
    return pages().stream().mapToLong(page -> scan(page, (column, before, after) -> {})).sum();
  }

  /**
   * Changes the rows, and returns their number. It reads changed pages again until they are clean:
   * another sweep may have replaced a value between the read and the mutation.
   */
  long run() throws InterruptedException {
    List<String> pages = pages();
    long changed = 0;
    for (int round = 0; !pages.isEmpty(); round++) {
      if (round == MAX_ROUNDS) {
        throw HooklineException.error(
            "%s still has erased strings after %d rounds; run it again"
                .formatted(table.name(), MAX_ROUNDS));
      }
      List<String> dirty = new ArrayList<>();
      Replacements replacements = new Replacements(writer, table, partition, rows);
      for (String page : pages) {
        long found = scan(page, replacements::add);
        if (found > 0) {
          dirty.add(page);
          changed += round == 0 ? found : 0;
        }
        if (replacements.isFull()) {
          replacements.apply();
          replacements = new Replacements(writer, table, partition, rows);
        }
      }
      replacements.apply();
      pages = dirty;
    }
    return changed;
  }

  /** Returns SQL conditions for the rows that exist now. A merge moves no row to another page. */
  private List<String> pages() {
    if (!table.numbersRows()) {
      return List.of(rows);
    }
    List<String> pages = new ArrayList<>();
    writer.rows(
        """
        SELECT min(block) AS first, max(block) FROM (
            SELECT block, sum(n) OVER (ORDER BY block) AS total
            FROM (SELECT _block_number AS block, count() AS n FROM %s WHERE %s GROUP BY block))
        GROUP BY intDiv(total - 1, %d) ORDER BY first"""
            .formatted(table.quoted(), rows, MAX_PAGE_ROWS),
        row ->
            pages.add(
                "%s AND _block_number BETWEEN %s AND %s"
                    .formatted(rows, row.get(0).asText(), row.get(1).asText())));
    return List.copyOf(pages);
  }

  /** Passes the values with erased strings, and returns the number of their rows. */
  private long scan(String page, Changes changes) {
    String values =
        table.columns().stream()
            .map(column -> column.isArray() ? column.quoted() : "[" + column.quoted() + "]")
            .map("arrayMap(x -> ifNull(x, ''), %s)"::formatted)
            .collect(Collectors.joining(", "));
    String sql =
        "SELECT %s FROM %s WHERE %s SETTINGS max_block_size = 1024, max_threads = 2"
            .formatted(values, table.quoted(), page);
    List<Field> fields = table.columns().stream().map(c -> Field.ofColumn(c.name())).toList();
    long dirty = 0;
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(writer.run(sql, "RowBinary"), 1 << 16))) {
      for (in.mark(1); in.read() >= 0; in.mark(1)) {
        in.reset();
        dirty += scanRow(in, fields, changes) ? 1 : 0;
      }
    } catch (IOException e) {
      throw HooklineException.error(
          "ClickHouse at %s stopped sending %s: %s".formatted(writer.url(), table.name(), e), e);
    }
    return dirty;
  }

  private boolean scanRow(DataInputStream in, List<Field> fields, Changes changes)
      throws IOException {
    boolean dirty = false;
    for (int i = 0; i < fields.size(); i++) {
      for (int left = RowBinary.readLength(in); left > 0; left--) {
        byte[] bytes = RowBinary.readBytes(in);
        String before = new String(bytes, UTF_8);
        String after = scrubber.scrub(before, fields.get(i));
        if (!after.equals(before)) {
          changes.add(table.columns().get(i), bytes, after);
          dirty = true;
        }
      }
    }
    return dirty;
  }
}
