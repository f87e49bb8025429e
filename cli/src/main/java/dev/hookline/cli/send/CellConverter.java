package dev.hookline.cli.send;

import dev.hookline.cli.send.ColumnSurvey.Verdict;
import dev.hookline.clients.HooklineException;
import dev.hookline.provider.custom.CustomProvider;
import dev.hookline.provider.json.TimeFormat;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Removes the spaces around the cells of a CSV file, and converts the columns that hold amounts or
 * dates. It must {@link #survey} every row and then {@link #decide}, and converts nothing before
 * that.
 */
final class CellConverter {

  private final CustomProvider provider;
  private final CellNotation notation;
  private final List<String> textColumns;
  private final List<String> convertedColumns;
  private final DecimalMarkCheck decimalMark;
  private final Map<String, ColumnSurvey> surveys = new LinkedHashMap<>();
  private final DateSurvey dates;
  private final Set<String> normalizedColumns = new HashSet<>();
  private final Set<String> dateColumns = new HashSet<>();
  private final List<String> problems = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Set<String> timeColumns = new HashSet<>();
  private List<String> names = List.of();

  /** Takes the columns that the user has named with {@code --text} and {@code --convert}. */
  CellConverter(
      CustomProvider provider,
      CellNotation notation,
      List<String> textColumns,
      List<String> convertedColumns) {
    this.provider = provider;
    this.notation = notation;
    this.textColumns = textColumns;
    this.convertedColumns = convertedColumns;
    dates = new DateSurvey(provider.description().timeFormat().map(TimeFormat::new));
    decimalMark = new DecimalMarkCheck(notation);
  }

  /** Chooses the columns to survey, and fails if an option names one that it cannot apply to. */
  private void start() {
    for (String name : Stream.concat(textColumns.stream(), convertedColumns.stream()).toList()) {
      if (!names.contains(name)) {
        throw HooklineException.error(
            "the file has no column '%s'; --text and --convert each take one of %.300s"
                .formatted(name, names));
      } else if (textColumns.contains(name) && convertedColumns.contains(name)) {
        throw HooklineException.error("pass only one of --text and --convert for '" + name + "'");
      } else if (convertedColumns.contains(name) && isProtected(name)) {
        throw HooklineException.error(
            "the column '%s' is never converted, because the source's 'id', 'type', 'hash' or 'redact' names it; leave out its --convert"
                .formatted(name));
      }
    }
    for (String name : names) {
      if (provider.isTimeField(name)) {
        timeColumns.add(name);
      }
      if (!name.isEmpty() && !textColumns.contains(name) && !isProtected(name)) {
        boolean isConfirmed = timeColumns.contains(name) || convertedColumns.contains(name);
        surveys.put(name, new ColumnSurvey(name, notation, isConfirmed));
        dates.addColumn(name, isConfirmed);
      }
    }
  }

  /** The time is converted even if it is a part of the id, or the gateway could not read it. */
  private boolean isProtected(String name) {
    return (provider.isIdOrTypeField(name) && !provider.isTimeField(name))
        || provider.redaction().filter(redaction -> redaction.covers(name)).isPresent();
  }

  void survey(long line, List<String> header, List<String> cells) {
    if (names.isEmpty()) {
      names = header;
      start();
    }
    for (int i = 0; i < cells.size(); i++) {
      String name = names.get(i);
      ColumnSurvey survey = surveys.get(name);
      if (survey != null) {
        String cell = strip(cells.get(i));
        survey.add(line, cell);
        decimalMark.add(line, name, cell);
        dates.add(name, cell, timeColumns.contains(name));
      }
    }
  }

  void decide() {
    decimalMark.problem().ifPresent(problems::add);
    surveys.forEach(
        (name, survey) -> {
          Optional<String> date = dates.example(name);
          if (date.isPresent()) {
            dateColumns.add(name);
            notes.add(
                "the column '%s' is converted, such as '%s' to %s"
                    .formatted(name, date.get(), dates.toIso(date.get()).orElseThrow()));
            return;
          }
          switch (survey.verdict()) {
            case Verdict.Keep keep -> keep.note().ifPresent(notes::add);
            case Verdict.Refuse refuse -> problems.add(refuse.problem());
            case Verdict.Convert convert -> {
              normalizedColumns.add(name);
              notes.add(convert.note());
            }
          }
        });
  }

  /** Returns why the file cannot be loaded, each with a line. */
  List<String> problems() {
    return problems;
  }

  /** Returns what the user should know about the decisions. */
  List<String> notes() {
    return notes;
  }

  List<String> convert(List<String> cells) {
    return names.isEmpty()
        ? cells.stream().map(CellConverter::strip).toList()
        : map(cells, this::convert);
  }

  private String convert(String name, String padded) {
    String cell = textColumns.contains(name) ? padded : strip(padded);
    return dateColumns.contains(name)
        ? dates.toIso(cell).orElseGet(() -> notation.normalize(cell))
        : normalize(name, cell);
  }

  private String normalize(String name, String cell) {
    return normalizedColumns.contains(name) ? notation.normalize(cell) : cell;
  }

  private List<String> map(List<String> cells, BinaryOperator<String> byName) {
    return IntStream.range(0, names.size())
        .mapToObj(i -> byName.apply(names.get(i), cells.get(i)))
        .toList();
  }

  /** Also removes no-break spaces, but no line breaks. */
  private static String strip(String cell) {
    int start = 0;
    int end = cell.length();
    while (start < end && isSpace(cell.charAt(start))) {
      start++;
    }
    while (start < end && isSpace(cell.charAt(end - 1))) {
      end--;
    }
    return cell.substring(start, end);
  }

  private static boolean isSpace(char c) {
    return c == '\t' || Character.isSpaceChar(c);
  }

  /**
   * Returns the other spellings under which an earlier release, which kept all spaces and converted
   * either every cell or whole columns, may have loaded a row. It needed a decimal option for more
   * files, so without one, each is tried.
   */
  List<List<String>> formerSpellings(List<String> cells) {
    List<String> current = convert(cells);
    Stream<List<String>> byCell =
        Stream.of(CellNotation.values())
            .filter(former -> notation == CellNotation.UNKNOWN || former == notation)
            .map(former -> cells.stream().map(former::normalize).toList());
    return Stream.concat(byCell, Stream.of(map(cells, this::normalize)))
        .filter(spelling -> !spelling.equals(current))
        .distinct()
        .toList();
  }
}
