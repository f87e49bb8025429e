package dev.hookline.provider.json;

import dev.hookline.config.SettingException;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A {@code timeFormat}, such as {@code d/MMM/yy h:mm a}, in a subset of the letters of {@link
 * DateTimeFormatter}. It becomes a regular expression that is also valid in RE2, so that a typed
 * column reads in SQL exactly what a source reads in Java.
 */
public final class TimeFormat {

  /** A value in a time, which is one group of the {@link #regex}. */
  public enum Field {
    YEAR,
    MONTH,
    DAY,
    HOUR,
    MINUTE,
    SECOND,
    FRACTION,
    HALF_DAY,
    OFFSET
  }

  /** The first three letters of each month. */
  public static final List<String> MONTHS =
      List.of("jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec");

  /** A year of two digits is from 1970 to 2069. */
  public static final int FIRST_SHORT_YEAR = 70;

  private static final String MONTH_NAME =
      "jan(?:uary)?|feb(?:ruary)?|mar(?:ch)?|apr(?:il)?|may|june?|july?|aug(?:ust)?|sep(?:t|tember)?|oct(?:ober)?|nov(?:ember)?|dec(?:ember)?";
  private static final Pattern TOKEN = Pattern.compile("(?s)([A-Za-z])\\1*|'[^']+'|.");
  private static final Pattern ADJACENT_NUMBERS = Pattern.compile("([yMdHhms])(?!\\1)[yMdHhms]");
  private static final Instant SAMPLE = Instant.parse("2026-12-11T10:09:08Z");
  private static final int MAX_LENGTH = 100;

  private final List<Field> groups = new ArrayList<>();
  private final Pattern regex;

  /**
   * Parses the value of a {@code timeFormat} setting.
   *
   * @throws SettingException if it does not describe a whole date, or has an unknown letter
   */
  public TimeFormat(String format) {
    require(format.length() <= MAX_LENGTH, "has over " + MAX_LENGTH + " characters");
    String letters = format.replaceAll("'[^']+'", "'");
    boolean isFixedWidth = ADJACENT_NUMBERS.matcher(letters).find();
    StringBuilder text = new StringBuilder("(?i)^");
    int depth = 0;
    for (String token : TOKEN.matcher(format).results().map(MatchResult::group).toList()) {
      depth += token.equals("[") ? 1 : 0;
      depth -= token.equals("]") ? 1 : 0;
      require(depth >= 0, "has a ] without a [");
      require(depth == 0 || !token.matches("[yMd]+"), "has a part of the date in brackets");
      text.append(toRegex(token, isFixedWidth ? "\\d\\d" : "\\d\\d?"));
    }
    require(depth == 0, "has a [ without a ]");
    require(
        groups.containsAll(List.of(Field.YEAR, Field.MONTH, Field.DAY)),
        "needs a year (yyyy), a month (M, as mm is the minute) and a day (d)");
    require(letters.contains("h") == letters.contains("a"), "needs both h and a, or H for 0 to 23");
    require(
        groups.stream().allMatch(field -> field.compareTo(Field.HOUR) < 0)
            || groups.contains(Field.HOUR),
        "has a part of a time, but no hour");
    regex = Pattern.compile(text + "$");
    requireNoOtherReading(format);
  }

  private String toRegex(String token, String twoDigits) {
    return switch (token) {
      case "yyyy" -> group(Field.YEAR, "\\d{4}");
      case "yy" -> group(Field.YEAR, "\\d\\d");
      case "M", "MM" -> group(Field.MONTH, twoDigits);
      case "MMM", "MMMM" -> group(Field.MONTH, MONTH_NAME);
      case "d", "dd" -> group(Field.DAY, twoDigits);
      case "H", "HH", "h", "hh" -> group(Field.HOUR, twoDigits);
      case "m", "mm" -> group(Field.MINUTE, "\\d\\d");
      case "s", "ss" -> group(Field.SECOND, "\\d\\d");
      case "S", "SSS", "SSSSSS" -> group(Field.FRACTION, "\\d{1,9}");
      case "a" -> group(Field.HALF_DAY, "[ap]m");
      case "X", "XX", "XXX", "Z" -> group(Field.OFFSET, "z|[-+]\\d\\d(?::?\\d\\d)?");
      case "E", "EEE", "EEEE" -> "[a-z]{3,9}";
      case "[" -> "(?:";
      case "]" -> ")?";
      case " " -> "[ \\x{a0}\\x{202f}]{1,2}";
      default -> {
        require(!token.matches("[A-Za-z]+|'"), "has the unknown part " + token);
        StringBuilder literal = new StringBuilder();
        token.replace("'", "").codePoints().forEach(c -> literal.append("\\x{%x}".formatted(c)));
        yield literal.toString();
      }
    };
  }

  private String group(Field field, String values) {
    require(!groups.contains(field), "has the same part twice; M is the month, and mm the minute");
    groups.add(field);
    return "(" + values + ")";
  }

  /** A format only makes more times readable, so adding one changes no stored event's time. */
  private void requireNoOtherReading(String format) {
    String sample;
    try {
      sample =
          DateTimeFormatter.ofPattern(format, Locale.US).withZone(ZoneOffset.UTC).format(SAMPLE);
    } catch (IllegalArgumentException e) {
      throw error("is not valid: " + e.getMessage());
    }
    Optional<Instant> known = parseKnown(sample);
    require(
        known.isEmpty() || known.equals(toIso(sample).flatMap(TimeFormat::parseKnown)),
        "gives times such as " + sample + ", which are read in another way without it");
  }

  private static Optional<Instant> parseKnown(String text) {
    return PayloadTime.parse(text, Optional.empty(), Optional.of(ZoneOffset.UTC), SAMPLE);
  }

  public String regex() {
    return regex.pattern();
  }

  /** Returns the number of a field's group in the {@link #regex}, or 0 if it has none. */
  public int groupOf(Field field) {
    return groups.indexOf(field) + 1;
  }

  /**
   * Returns a time in this format as ISO 8601 with a space, such as {@code 2026-05-04 00:10}. It is
   * empty for any other text, and for a day or hour that does not exist.
   */
  public Optional<String> toIso(String text) {
    Matcher time = regex.matcher(text);
    try {
      return time.matches() ? Optional.of(date(time) + timeOfDay(time)) : Optional.empty();
    } catch (DateTimeException e) {
      return Optional.empty();
    }
  }

  private LocalDate date(Matcher time) {
    int year = number(time, Field.YEAR);
    if (value(time, Field.YEAR).length() == 2) {
      year += year < FIRST_SHORT_YEAR ? 2000 : 1900;
    }
    String month = value(time, Field.MONTH).toLowerCase(Locale.ROOT);
    return LocalDate.of(
        year,
        month.length() > 2 ? MONTHS.indexOf(month.substring(0, 3)) + 1 : Integer.parseInt(month),
        number(time, Field.DAY));
  }

  private String timeOfDay(Matcher time) {
    if (value(time, Field.HOUR).isEmpty()) {
      return "";
    }
    int hour = number(time, Field.HOUR);
    String halfDay = value(time, Field.HALF_DAY);
    if (!halfDay.isEmpty()) {
      hour = (int) ChronoField.CLOCK_HOUR_OF_AMPM.checkValidValue(hour) % 12;
      hour += halfDay.equalsIgnoreCase("pm") ? 12 : 0;
    }
    String minutes = " " + LocalTime.of(hour, number(time, Field.MINUTE));
    String fraction = value(time, Field.FRACTION);
    String rest =
        (fraction.isEmpty() ? "" : "." + fraction)
            + value(time, Field.OFFSET).toUpperCase(Locale.ROOT);
    int second = ChronoField.SECOND_OF_MINUTE.checkValidIntValue(number(time, Field.SECOND));
    return value(time, Field.SECOND).isEmpty() && rest.isEmpty()
        ? minutes
        : minutes + (second < 10 ? ":0" : ":") + second + rest;
  }

  private int number(Matcher time, Field field) {
    return Integer.parseInt("0" + value(time, field));
  }

  private String value(Matcher time, Field field) {
    return groups.contains(field) ? Objects.toString(time.group(groupOf(field)), "") : "";
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw error(problem);
    }
  }

  private static SettingException error(String problem) {
    return new SettingException(
        "timeFormat",
        problem
            + "; write it like M/d/yyyy H:mm or dd/MMM/yy h:mm a (docs/reference/tables.md#time-formats)");
  }
}
