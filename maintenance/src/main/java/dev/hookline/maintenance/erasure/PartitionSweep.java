package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.PayloadBlocks;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.maintenance.table.MergeTreeTable.Column;
import dev.hookline.schema.objects.RowBinary;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Finds and replaces the erased strings in the rows of one partition. It reads them in pages,
 * because the server buffers each result and limits the time of a query.
 */
final class PartitionSweep {

  private static final int MAX_PAGE_ROWS = 100_000;

  /**
   * An SQL aggregate that counts rows towards {@link #MAX_PAGE_ROWS}. Every 2 kB of payload counts
   * as an extra row, which limits a page to about 200 MB.
   */
  private static final String ROWS_WITH_PAYLOADS =
      "count() + intDiv(sum(if(payload.null, 0, payload_size)), 2000)";

  private static final int MAX_ROUNDS = 5;

  /** A page of rows, as an inclusive range of block numbers, which merges do not change. */
  private record Page(long firstBlock, long lastBlock) {}

  private interface ValueVisitor {
    void visit(Column column, byte[] stored, String scrubbed, boolean isChanged);
  }

  private final ClickHouseClient writer;
  private final ClickHouseClient reader;
  private final Scrubber scrubber;
  private final SweptRows rows;
  private final List<Column> columns;
  private final List<FieldRole> roles;
  private final boolean bySpelling;
  private final int blockRows;

  /**
   * Creates a sweep. If {@code bySpelling} is set, "Ann" and "ann" get different placeholders, as
   * typed tables require.
   */
  PartitionSweep(ClickHouseClient writer, Scrubber scrubber, SweptRows rows, boolean bySpelling) {
    this.bySpelling = bySpelling;
    this.blockRows =
        rows.table().hasPayloads()
            ? PayloadBlocks.rowsPerBlock(
                writer, rows.bind(rows.table().quoted() + " WHERE " + rows.condition()))
            : PayloadBlocks.MAX_ROWS;
    this.writer = writer;
    this.reader = scrubber.candidates().reader(writer);
    this.scrubber = scrubber;
    this.rows = rows;
    this.columns = SweptRows.textColumns(rows.table());
    this.roles = columns.stream().map(column -> FieldRole.ofColumn(column.name())).toList();
  }

  /**
   * Returns the number of rows that {@link #run} would change, and collects the values that would
   * still contain the person's name afterwards.
   *
   * @param removedPayloads gets each payload that would be removed
   */
  long preview(RemainingNameCollector remainders, Consumer<String> removedPayloads) {
    ValueVisitor collector =
        (column, stored, scrubbed, isChanged) -> {
          if (isChanged && rows.isPayload(column)) {
            removedPayloads.accept(new String(stored, UTF_8));
          } else {
            remainders.search(scrubbed, place(column));
          }
        };
    long dirtyRows = 0;
    for (Page page : pages()) {
      dirtyRows += scan(page, collector);
      search(SweptRows.unchangedColumns(rows.table()), page, remainders);
    }
    return dirtyRows;
  }

  /**
   * Searches the numeric columns for the person's numbers, such as a phone number, and collects the
   * matches, because {@link #run} does not change those columns.
   */
  void previewNumbers(RemainingNameCollector remainders) {
    pages().forEach(page -> search(SweptRows.numberColumns(rows.table()), page, remainders));
  }

  private void search(List<Column> searched, Page page, RemainingNameCollector remainders) {
    record Value(String searchedText, int searchedIndex) {}
    List<String> texts =
        searched.stream().map(Column::quoted).map("ifNull(toString(%s), '')"::formatted).toList();
    StringJoiner values = new StringJoiner(", ");
    for (int i = 0; i < searched.size(); i++) {
      values.add("(%s, %d)".formatted(texts.get(i), i));
    }
    String expressions =
        "DISTINCT toValidUTF8((arrayJoin([%s]) AS searched_pair).1) AS searched_text, searched_pair.2 AS searched_index"
            .formatted(values);
    if (!searched.isEmpty()) {
      reader.forEach(
          select(expressions, page, texts),
          Value.class,
          value ->
              remainders.search(value.searchedText(), place(searched.get(value.searchedIndex()))));
    }
  }

  private String place(Column column) {
    return rows.table().name() + "." + column.name();
  }

  /**
   * Selects from the rows of a page in which one of the texts may have an erased string. Without
   * PREWHERE, each page would read the whole partition.
   */
  private Sql select(String expressions, Page page, List<String> texts) {
    return Sql.of(
            "SELECT %s FROM %s PREWHERE ${page} WHERE %s SETTINGS max_block_size = %d, max_threads = 2"
                .formatted(
                    expressions,
                    rows.table().quoted(),
                    scrubber.candidates().condition(texts),
                    blockRows))
        .with("page", condition(page));
  }

  /** Returns an SQL condition for each page of the rows that exist now. */
  List<Sql> pageConditions() {
    return pages().stream().map(this::condition).toList();
  }

  private Sql condition(Page page) {
    return rows.bind(
            rows.condition()
                + " AND _block_number BETWEEN {page_first:Int64} AND {page_last:Int64}")
        .bind("page_first", page.firstBlock())
        .bind("page_last", page.lastBlock());
  }

  /**
   * Replaces the erased strings, and returns the number of changed rows. It checks each changed
   * page again, because another sweep may have changed a value between the read and the mutation.
   * It fails if a page is not clean after five rounds.
   *
   * @param beforeRemoval runs before payloads are removed, and gets an SQL condition for their rows
   */
  long run(Runnable beforeChange, Consumer<Sql> beforeRemoval) {
    List<Page> pages = pages();
    long changedRows = 0;
    for (int round = 0; !pages.isEmpty(); round++) {
      if (round == MAX_ROUNDS) {
        throw HooklineException.error(
            "%s still has erased strings after %d rounds; run the command again"
                .formatted(rows.table().name(), MAX_ROUNDS));
      }
      List<Page> dirtyPages = new ArrayList<>();
      PartitionMutation replacements =
          new PartitionMutation(
              writer.plusSetting("max_block_size", Integer.toString(blockRows)),
              rows,
              beforeChange,
              beforeRemoval);
      ValueVisitor collector =
          (column, stored, scrubbed, isChanged) -> {
            if (isChanged) {
              replacements.add(column, stored, scrubbed);
            }
          };
      for (Page page : pages) {
        long dirtyRows = scan(page, collector);
        if (dirtyRows > 0) {
          dirtyPages.add(page);
          changedRows += round == 0 ? dirtyRows : 0;
        }
        replacements.applyIfFull();
      }
      replacements.apply();
      pages = dirtyPages;
    }
    return changedRows;
  }

  /** Returns the pages of the rows that exist now. A table without block numbers is one page. */
  private List<Page> pages() {
    if (!rows.hasBlockNumbers()) {
      return List.of(new Page(0, Long.MAX_VALUE));
    }
    String sql =
        """
        SELECT min(block) AS first_block, max(block) AS last_block FROM (
            SELECT block, sum(n) OVER (ORDER BY block) AS total
            FROM (SELECT _block_number AS block, %s AS n FROM %s WHERE %s GROUP BY block))
        GROUP BY intDiv(total - 1, {page_rows:UInt32}) ORDER BY first_block"""
            .formatted(
                rows.table().hasPayloads() ? ROWS_WITH_PAYLOADS : "count()",
                rows.table().quoted(),
                rows.condition());
    return writer.list(rows.bind(sql).bind("page_rows", MAX_PAGE_ROWS), Page.class);
  }

  /** Visits each string of a page, and returns the number of rows that have an erased string. */
  private long scan(Page page, ValueVisitor visitor) {
    if (columns.isEmpty()) {
      return 0;
    }
    String arrays =
        columns.stream()
            .map(
                column -> SweptRows.isArray(column) ? column.quoted() : "[" + column.quoted() + "]")
            .map("arrayMap(x -> ifNull(x, ''), %s)"::formatted)
            .collect(Collectors.joining(", "));
    String source = rows.table().hasColumn("source") ? "ifNull(toString(source), '')" : "''";
    AtomicLong dirtyRows = new AtomicLong();
    reader.binaryRows(
        select(source + ", " + arrays, page, columns.stream().map(PartitionSweep::asText).toList()),
        in -> dirtyRows.addAndGet(scanRow(in, visitor) ? 1 : 0));
    return dirtyRows.get();
  }

  private static String asText(Column column) {
    return (SweptRows.isArray(column) ? "arrayStringConcat(%s, ' ')" : "ifNull(%s, '')")
        .formatted(column.quoted());
  }

  private boolean scanRow(DataInputStream in, ValueVisitor visitor) throws IOException {
    String source = new String(RowBinary.readBytes(in), UTF_8);
    boolean isDirty = false;
    for (int i = 0; i < columns.size(); i++) {
      for (int remaining = RowBinary.readLength(in); remaining > 0; remaining--) {
        byte[] stored = RowBinary.readBytes(in);
        if (stored.length == 0) {
          continue;
        }
        String value = new String(stored, UTF_8);
        String scrubbed = scrub(source, i, value);
        boolean isChanged = !scrubbed.equals(value);
        visitor.visit(columns.get(i), stored, scrubbed, isChanged);
        isDirty |= isChanged;
      }
    }
    return isDirty;
  }

  private String scrub(String source, int column, String value) {
    FieldRole role = roles.get(column);
    if (rows.isPayload(columns.get(column))) {
      return scrubber.scrubEvent(source, value, role);
    }
    return bySpelling ? scrubber.scrubBySpelling(value, role) : scrubber.scrub(value, role);
  }
}
