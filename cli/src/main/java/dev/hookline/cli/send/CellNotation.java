package dev.hookline.cli.send;

import dev.hookline.cli.send.ExportReader.BadRow;
import java.util.EnumSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * How a CSV file spells its numbers. A stored row cannot be corrected, so a cell gets the spelling
 * that typed tables read before it is sent.
 */
enum CellNotation {
  /** The user has not said, so a cell that depends on it is refused. */
  UNKNOWN,
  DECIMAL_POINT,
  DECIMAL_COMMA;

  private static final String GROUPED = "[1-9]\\d{0,2}(%s\\d{3})+";
  private static final Pattern WITH_COMMA = number("[. \u00a0\u202f]", ",");
  private static final Pattern WITH_POINT = number(",", "\\.");

  /** With points, the day always comes first. */
  private static final Pattern DATE =
      Pattern.compile(
          "(0?[1-9]|[12]\\d|3[01])\\.(0?[1-9]|1[0-2])\\.((?:19|20)\\d\\d)(?:,? (\\d\\d?)(:\\d\\d(?::\\d\\d)?))?");

  private static Pattern number(String thousands, String decimals) {
    return Pattern.compile(
        "[-+]?(%s|0|[1-9]\\d*)(%s\\d+)?".formatted(GROUPED.formatted(thousands), decimals));
  }

  /** Returns a number with a decimal point and without groups, and a date in ISO 8601. */
  String normalize(String cell, String column) throws BadRow {
    Matcher date = DATE.matcher(cell);
    if (date.matches()) {
      String day = date.group(3) + "-" + pad(date.group(2)) + "-" + pad(date.group(1));
      return date.group(4) == null ? day : day + " " + pad(date.group(4)) + date.group(5);
    }
    Set<CellNotation> fitting = fitting(cell);
    boolean fitsComma = fitting.contains(DECIMAL_COMMA);
    boolean fitsPoint = fitting.contains(DECIMAL_POINT);
    if (this == DECIMAL_COMMA && fitsComma) {
      return cell.replaceAll("[.\\h]", "").replace(',', '.');
    } else if (this == DECIMAL_POINT && fitsPoint) {
      return cell.replace(",", "");
    }
    boolean mayGroupDigits = fitsComma && fitsPoint && cell.contains(".");
    if (this == UNKNOWN && (mayGroupDigits || (cell.contains(",") && (fitsComma || fitsPoint)))) {
      throw new BadRow(
          "'%s' in the column '%s' depends on the file's decimal mark; pass --decimal-comma if 1.250,5 means 1250.5, and otherwise --decimal-point"
              .formatted(cell, column));
    }
    return cell;
  }

  /** Returns the notations in which a cell is a number. */
  static Set<CellNotation> fitting(String cell) {
    Set<CellNotation> notations = EnumSet.noneOf(CellNotation.class);
    if (WITH_COMMA.matcher(cell).matches()) {
      notations.add(DECIMAL_COMMA);
    }
    if (WITH_POINT.matcher(cell).matches()) {
      notations.add(DECIMAL_POINT);
    }
    return notations;
  }

  private static String pad(String digits) {
    return digits.length() == 1 ? "0" + digits : digits;
  }
}
