package dev.hookline.cli;

import dev.hookline.panels.ResultTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Formats a table for a terminal. To fit the width, it truncates the {@code title} column, wraps
 * other text, and drops columns if that is not enough. It never breaks a number.
 */
public final class TextTable {
  private static final String GAP = "  ";
  private static final int MIN_TITLE_WIDTH = 24;
  private static final int MIN_TEXT_WIDTH = 16;

  private final List<Column> columns = new ArrayList<>();

  public static TextTable of(ResultTable result) {
    TextTable table = new TextTable();
    for (int i = 0; i < result.columns().size(); i++) {
      int index = i;
      if (!isHidden(result, i)) {
        table.add(
            result.columns().get(i), result.rows().stream().map(row -> row.get(index).text()));
      }
    }
    return table;
  }

  public TextTable add(ResultTable.Column header, Stream<String> cells) {
    // A payload may contain terminal control characters.
    columns.add(
        new Column(header, cells.map(cell -> cell.replaceAll("[\\p{Cc}\\p{Cf}]+", " ")).toList()));
    return this;
  }

  boolean isEmpty() {
    return columns.isEmpty() || columns.get(0).cells.isEmpty();
  }

  /**
   * Narrows the table to the given width, and returns the labels of the columns that had to be
   * removed. Columns are removed from the right, but the {@code title} column is removed before any
   * numeric one.
   */
  List<String> fit(int width) {
    List<String> omitted = new ArrayList<>();
    while (columns.size() > 1 && total(column -> column.minWidth) > width) {
      Column last = columns.get(columns.size() - 1);
      Column removed =
          columns.stream()
              .filter(column -> column.isTitle() && last.header.unit() != null)
              .findFirst()
              .orElse(last);
      columns.remove(removed);
      omitted.add(0, removed.header.label());
    }
    // Narrow the columns whose header is wider than their cells first, so that headers wrap before
    // cells do.
    Comparator<Column> spare =
        Comparator.comparing((Column column) -> column.width > column.cellWidth)
            .thenComparingInt(column -> column.width - column.minWidth);
    for (int excess = total(column -> column.width) - width; excess > 0; excess--) {
      columns.stream()
          .filter(column -> column.width > column.minWidth)
          .max(spare)
          .ifPresent(column -> column.width--);
    }
    return omitted;
  }

  private int total(ToIntFunction<Column> width) {
    return columns.stream().mapToInt(width).sum() + GAP.length() * (columns.size() - 1);
  }

  /** Formats the header and the rows. Numbers are aligned right. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (int row = 0; row <= columns.get(0).cells.size(); row++) {
      int index = row;
      List<List<String>> cells = columns.stream().map(column -> column.lines(index)).toList();
      int height = Collections.max(cells, Comparator.comparingInt(List::size)).size();
      for (int line = 0; line < height; line++) {
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < columns.size(); i++) {
          text.append(columns.get(i).pad(line < cells.get(i).size() ? cells.get(i).get(line) : ""));
        }
        lines.add(text.toString().stripTrailing());
      }
    }
    return lines;
  }

  /**
   * Wraps a text at spaces, without splitting a value such as "1 d 2 h" or a word that is longer
   * than the width.
   */
  static List<String> wrap(String text, int width) {
    List<String> lines = new ArrayList<>();
    for (String word : text.split("(?<!\\d)(?!(?<=\\d [dh]) \\d) ", -1)) {
      int last = lines.size() - 1;
      if (last >= 0 && length(lines.get(last)) + length(word) < width) {
        lines.set(last, lines.get(last) + " " + word);
      } else {
        lines.add(word);
      }
    }
    return lines;
  }

  /**
   * Returns whether a column is left out of the text output. The hidden columns are links, a {@code
   * verdict} column whose cells are all empty, and each {@code X_trend} column together with its
   * {@code X_counts} and {@code X_verdict}.
   */
  private static boolean isHidden(ResultTable table, int column) {
    String name = table.columns().get(column).name();
    String trend = name.replaceFirst("_(counts|verdict)$", "_trend");
    return name.matches("link|.*_link")
        || (trend.endsWith("_trend")
            && table.columns().stream().anyMatch(other -> other.name().equals(trend)))
        || (name.equals("verdict")
            && table.rows().stream().allMatch(row -> row.get(column).text().isEmpty()));
  }

  private static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  private static int longest(List<String> texts) {
    return texts.stream().mapToInt(TextTable::length).max().orElse(0);
  }

  private static final class Column {
    final ResultTable.Column header;
    final List<String> cells;
    final int cellWidth;
    final int minWidth;
    int width;

    Column(ResultTable.Column header, List<String> cells) {
      this.header = header;
      this.cells = cells;
      cellWidth = longest(cells);
      width = Math.max(cellWidth, length(header.label()));
      minWidth = Math.max(minCellWidth(), longest(wrap(header.label(), 1)));
    }

    boolean isTitle() {
      return header.name().equals("title");
    }

    private int minCellWidth() {
      if (header.unit() != null || header.name().equals("trend")) {
        return cellWidth;
      }
      return isTitle()
          ? Math.min(cellWidth, MIN_TITLE_WIDTH)
          : longest(cells.stream().flatMap(cell -> wrap(cell, MIN_TEXT_WIDTH).stream()).toList());
    }

    /** Returns the lines of a cell. Row 0 is the header. */
    List<String> lines(int row) {
      String text = row == 0 ? header.label() : cells.get(row - 1);
      return isTitle() && length(text) > width
          ? List.of(text.substring(0, text.offsetByCodePoints(0, width - 1)) + "…")
          : wrap(text, width);
    }

    String pad(String text) {
      String padding = " ".repeat(width - length(text));
      return (header.unit() == null ? text + padding : padding + text) + GAP;
    }
  }
}
