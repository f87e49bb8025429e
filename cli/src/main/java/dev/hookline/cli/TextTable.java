package dev.hookline.cli;

import dev.hookline.reports.panel.Cell;
import dev.hookline.reports.panel.ResultTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats a table for a terminal. */
public final class TextTable {
  private static final int MAX_CELL_LENGTH = 60;

  private TextTable() {}

  /** Formats the header and the rows, without a final newline. Numbers are aligned right. */
  public static String of(ResultTable table) {
    List<StringBuilder> lines =
        Stream.generate(StringBuilder::new).limit(table.rows().size() + 1L).toList();
    for (int i = 0; i < table.columns().size(); i++) {
      ResultTable.Column column = table.columns().get(i);
      if (isHidden(table, i)) {
        continue;
      }
      List<String> texts = new ArrayList<>(List.of(column.label()));
      for (List<Cell> row : table.rows()) {
        // A payload may contain terminal control characters.
        String text = row.get(i).text().replaceAll("[\\p{Cc}\\p{Cf}]+", " ");
        texts.add(Set.of("url", "trend").contains(column.name()) ? text : truncate(text));
      }
      int width = texts.stream().mapToInt(TextTable::length).max().orElse(0);
      for (int line = 0; line < texts.size(); line++) {
        String text = texts.get(line);
        String padding = " ".repeat(width - length(text));
        lines
            .get(line)
            .append(column.unit() == null ? text + padding : padding + text)
            .append("  ");
      }
    }
    return lines.stream()
        .map(line -> line.toString().stripTrailing())
        .collect(Collectors.joining("\n"));
  }

  /** Hides links, and empty verdicts. Metrics side by side show only their values. */
  private static boolean isHidden(ResultTable table, int column) {
    String name = table.columns().get(column).name();
    String trend = name.replaceFirst("_(counts|verdict)$", "_trend");
    return name.matches("link|.*_link")
        || (trend.endsWith("_trend")
            && table.columns().stream().anyMatch(other -> other.name().equals(trend)))
        || (name.equals("verdict")
            && table.rows().stream().allMatch(row -> row.get(column).text().isEmpty()));
  }

  private static String truncate(String text) {
    return length(text) > MAX_CELL_LENGTH
        ? text.substring(0, text.offsetByCodePoints(0, MAX_CELL_LENGTH - 1)) + "…"
        : text;
  }

  private static int length(String text) {
    return text.codePointCount(0, text.length());
  }
}
