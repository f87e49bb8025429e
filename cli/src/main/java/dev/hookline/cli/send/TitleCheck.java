package dev.hookline.cli.send;

import dev.hookline.clients.HooklineException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the real header below a title that fills every column. It is a row of names at the top that
 * stands above a column of only numbers, times or addresses.
 */
final class TitleCheck {
  private static final int MAX_TITLE_ROWS = 3;
  private static final Pattern NAME =
      Pattern.compile("(?i)(?!(n/?a|nan|none|null|unknown|tbd)$)[\\p{L}_#][^@]*");
  private static final Pattern VALUE = Pattern.compile("(?s)[^\\p{L}\\d]*\\d.*|[^@]+@.+");

  /** For each column, the number of values below the names, or -1 if it has other text. */
  private final long[] values;

  private boolean isHeader;
  private boolean isAtTop = true;
  private int rowsOfNames;
  private long lineOfNames;

  /** Takes whether the header is certain, because it has a column that the source needs. */
  TitleCheck(int columns, boolean isHeader) {
    this.values = new long[columns];
    this.isHeader = isHeader;
  }

  /** Takes the next row, which must have as many cells as the header. */
  void add(long line, List<String> cells) {
    if (isHeader) {
      return;
    }
    List<String> row = CsvColumns.namesIn(cells);
    isAtTop &= row.stream().allMatch(NAME.asMatchPredicate());
    if (isAtTop) {
      lineOfNames = line;
      isHeader = ++rowsOfNames > MAX_TITLE_ROWS;
    } else if (rowsOfNames == 0) {
      isHeader = true;
    } else {
      for (int i = 0; i < values.length; i++) {
        if (values[i] >= 0 && !row.get(i).isEmpty()) {
          values[i] = VALUE.matcher(row.get(i)).matches() ? values[i] + 1 : -1;
        }
      }
    }
  }

  /** Call it after the last row. */
  void requireNoTitle() {
    if (Arrays.stream(values).anyMatch(count -> count > rowsOfNames)) {
      throw HooklineException.checkFailed(
          "line %d looks like the header, so what is above it may be a title; delete the title, or if that line is data, move it to the end of the file"
              .formatted(lineOfNames));
    }
  }
}
