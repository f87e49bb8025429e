package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.config.SettingException;
import dev.hookline.provider.json.PayloadPath;
import dev.hookline.provider.json.PayloadPath.Step;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The SQL that reads a typed column's value from the {@code payload} column. */
final class PayloadSql {
  /**
   * Each column converts each element, so one longer array could hold up its table for a minute.
   */
  private static final int MAX_ELEMENTS = 10_000;

  /** Group 1 is an escape to keep. Without it, the match is half a surrogate pair. */
  private static final String LONE_SURROGATE =
      "(?i)(\\\\ud[89ab]..\\\\ud[c-f]..|\\\\\\\\)|\\\\ud[89a-f]..";

  /** Finds each fraction or exponent that a double may change, and some that it does not. */
  private static final String MAY_BE_ROUNDED =
      "[:,\\[]\\s*-?([0-9]{8,}[.eE]|[0-9]+[.][0-9]{8}|[0-9.]+[eE][-+]?[0-9]{3})";

  /** A number that ClickHouse reads exactly, and the character after it. */
  private static final String SHORT_NUMBER =
      "-?(?:[0-9.]{1,16}|[0-9.]{1,15}[eE][-+]?[0-9]{1,2})[^-+.0-9eE]";

  /** Splits JSON into the long numbers and the text between them. */
  private static final String TOKEN =
      "(?:\"(?:[^\"\\\\]|\\\\.)*\"|" + SHORT_NUMBER + "|[^-\"0-9])+|[-0-9][-+.0-9eE]*";

  /**
   * The entries of a WITH clause that define {@code json}, the readable payload. ClickHouse reads
   * no field of a document that has half a surrogate pair or a number beyond 64 bits, and it rounds
   * fractions to a double. So the halves are removed, and long numbers are quoted.
   */
  static final String DEFINE_JSON =
      """
      ifNull(payload, '') AS original,
      NOT isValidJSON(original) OR match(original, %s) AS needs_repair,
      extractAll(replaceRegexpAll(toValidUTF8(if(needs_repair, original, '')), %s, '\\\\1'), %s) AS tokens,
      if(needs_repair, arrayStringConcat(arrayMap(t -> if(match(t, '^[-0-9]'), '"' || t || '"', t), tokens)), original) AS json"""
          .formatted(Literals.of(MAY_BE_ROUNDED), Literals.of(LONE_SURROGATE), Literals.of(TOKEN));

  /** ClickHouse counts from 1, and would take a number as the position of an object's member. */
  private static final String ELEMENT_OR_MEMBER =
      "arrayMap(j -> if(startsWith(j, '['), JSONExtractRaw(j, %s), JSONExtractRaw(j, '%s')), [JSONExtractRaw(%s)])[1]";

  private PayloadSql() {}

  /**
   * Returns SQL for a column's value, which needs {@link #DEFINE_JSON}.
   *
   * @param alias a name that the statement does not use yet
   * @param with gets the entries that the value needs in the WITH clause
   */
  static String valueOf(TypedTable table, TypedColumn column, String alias, StringJoiner with) {
    String value = sentValue(column, alias, with);
    // With if(…, NULL, …), assumeNotNull would still find the value. An array keeps its length, so
    // that it pairs up with the others.
    String masked =
        column.array()
            ? "arrayMap(sent -> arrayFilter(kept -> NOT (%s), [sent])[1], %s)"
            : "arrayFilter(kept -> NOT (%s), [%s])[1]";
    Optional<String> ofOtherOrg =
        Optional.of(column.selected().orgs())
            .filter(orgs -> !orgs.isEmpty())
            .map(orgs -> "org NOT IN " + Literals.of(orgs));
    return Stream.concat(ConfidentialFields.condition(table, column).stream(), ofOtherOrg.stream())
        .reduce((first, second) -> first + " OR " + second)
        .map(hidden -> masked.formatted(hidden, value))
        .orElse(value);
  }

  private static String sentValue(TypedColumn column, String alias, StringJoiner with) {
    if (column.array()) {
      return arrayOf(column);
    }
    List<String> texts = column.paths().stream().map(path -> textAt("json", steps(path))).toList();
    if (texts.size() > 1) {
      return firstValue(column, texts);
    }
    with.add(texts.get(0) + " AS " + alias);
    return ColumnTypes.convert(alias, column);
  }

  /**
   * The first array that has elements decides the length, so that columns over the same arrays
   * always pair up. Each element then gets the first value that the paths find in it.
   */
  private static String arrayOf(TypedColumn column) {
    return firstArray(
        column,
        (array, paths) -> {
          List<String> texts = paths.stream().map(steps -> textAt("e", steps)).toList();
          return texts.size() == 1
              ? convertAll(column, "arrayMap(e -> %s, %s)".formatted(texts.get(0), array))
              : "arrayMap(e -> %s, %s)".formatted(firstValue(column, texts), array);
        });
  }

  /** Takes a function from SQL for an array, and the paths within its elements, to a new array. */
  private static String firstArray(
      TypedColumn column, BiFunction<String, List<List<Step>>, String> mapElements) {
    Map<String, List<List<Step>>> pathsByArray = new LinkedHashMap<>();
    for (String path : column.paths()) {
      List<Step> steps = steps(path);
      int wildcard = stepsBeforeWildcard(path).size();
      pathsByArray
          .computeIfAbsent(selectedElements(column, path), any -> new ArrayList<>())
          .add(steps.subList(wildcard + 1, steps.size()));
    }
    List<String> arrays = new ArrayList<>();
    pathsByArray.forEach((array, paths) -> arrays.add(mapElements.apply(array, paths)));
    return arrays.size() == 1
        ? arrays.get(0)
        : "arrayFirst(a -> notEmpty(a), %s)".formatted(arrays);
  }

  private static String selectedElements(TypedColumn column, String path) {
    String array =
        "arrayResize(%s, if(length(%1$s) > %d, 0, length(%1$s)))"
            .formatted(elementsAt(path), MAX_ELEMENTS);
    return column.selected().where().stream()
        .map(PayloadSql::hasValues)
        .reduce((first, second) -> first + " OR " + second)
        .map(condition -> "arrayFilter(e -> %s, %s)".formatted(condition, array))
        .orElse(array);
  }

  private static String hasValues(Map<String, List<String>> valuesByPath) {
    StringJoiner all = new StringJoiner(" AND ", "(", ")");
    valuesByPath.forEach(
        (path, values) ->
            all.add(
                "has(arrayMap(w -> lower(w), %s), lower(ifNull(%s, 'null')))"
                    .formatted(Literals.of(values), textAt("e", steps(path)))));
    return all.toString();
  }

  private static String elementsAt(String path) {
    List<Step> steps = stepsBeforeWildcard(path);
    return hasCustomFields(path)
        ? JiraCustomFields.elements(arguments("json", steps.subList(0, steps.size() - 1)))
        : "JSONExtractArrayRaw(%s)".formatted(arguments("json", steps));
  }

  private static boolean hasCustomFields(String path) {
    return steps(path).stream().anyMatch(step -> step.key().equals(JiraCustomFields.STEP));
  }

  private static List<Step> stepsBeforeWildcard(String path) {
    return steps(path).stream().takeWhile(step -> !step.isWildcard()).toList();
  }

  /** Returns an SQL condition for a payload whose shape rules out a path, up to its {@code *}. */
  static String hasWrongParent(TypedColumn column) {
    Set<String> conditions = new LinkedHashSet<>(List.of("false"));
    for (String path : column.paths()) {
      List<Step> steps = steps(path);
      for (int i = 1; i < steps.size() && !steps.get(i - 1).isWildcard(); i++) {
        conditions.add(cannotHave(rawAt(steps.subList(0, i)), steps.get(i)));
      }
    }
    return String.join(" OR ", conditions);
  }

  /** Returns SQL for an array that says the same of each element of an array column. */
  static String wrongElements(TypedColumn column) {
    return firstArray(
        column,
        (array, paths) -> {
          Set<String> conditions = new LinkedHashSet<>(List.of("false"));
          for (List<Step> steps : paths) {
            for (int i = 0; i < steps.size(); i++) {
              String parent = "JSONExtractRaw(%s)".formatted(arguments("e", steps.subList(0, i)));
              conditions.add(cannotHave(parent, steps.get(i)));
            }
          }
          return "arrayMap(e -> %s, %s)".formatted(String.join(" OR ", conditions), array);
        });
  }

  /**
   * Senders write an absent object or list as an empty value of any type. A plain text in place of
   * an object is its id, as in Stripe's fields that are not expanded.
   */
  private static String cannotHave(String parent, Step step) {
    String start;
    if (step.isWildcard()) {
      start = "[-0-9tf]|\"[^\"]|[{][^}]";
    } else if (isIndex(step)) {
      start = "[-0-9t]|\"[^\"]";
    } else {
      start = "[-0-9t]|\"(\\s|\\\\[nrt])*[{\\[]|\\[[^\\]]";
    }
    return "match(%s, %s)".formatted(parent, Literals.of("^(" + start + ")"));
  }

  /** Returns an SQL condition for a payload that is JSON, and has no array that is too long. */
  static String isReadable(List<TypedColumn> columns) {
    return columns.stream()
        .filter(TypedColumn::array)
        .flatMap(column -> column.paths().stream())
        .map(path -> " AND length(%s) <= %d".formatted(elementsAt(path), MAX_ELEMENTS))
        .distinct()
        .collect(Collectors.joining("", "isValidJSON(json)", ""));
  }

  /**
   * Returns an SQL condition for a partial update that sets or clears a column. It has the column's
   * path or array, even as a null, or else a null parent, or an array that ends before the index.
   */
  static String hasPath(TypedColumn column) {
    Set<String> conditions = new LinkedHashSet<>();
    if (!column.selected().completeIf().isEmpty()) {
      conditions.add(rawAt(steps(column.selected().completeIf())) + " != ''");
    }
    for (String path : column.paths()) {
      List<Step> steps = stepsBeforeWildcard(path);
      conditions.add(
          hasCustomFields(path)
              ? "notEmpty(%s)".formatted(selectedElements(column, path))
              : rawAt(steps) + " != ''");
      for (int i = 1; i < steps.size(); i++) {
        String parent = rawAt(steps.subList(0, i));
        conditions.add(parent + " = 'null'");
        if (isIndex(steps.get(i))) {
          conditions.add(
              "(startsWith(%s, '[') AND %s = '')"
                  .formatted(parent, rawAt(steps.subList(0, i + 1))));
        }
      }
    }
    return String.join(" OR ", conditions);
  }

  private static String rawAt(List<Step> steps) {
    return "JSONExtractRaw(%s)".formatted(arguments("json", steps));
  }

  private static String firstValue(TypedColumn column, List<String> texts) {
    return "arrayFirst(v -> isNotNull(v), %s)".formatted(convertAll(column, texts.toString()));
  }

  private static String convertAll(TypedColumn column, String texts) {
    return "arrayMap(t -> %s, %s)".formatted(ColumnTypes.convert("t", column), texts);
  }

  /** Returns the value at a path as a text, or NULL. An object or array stays JSON. */
  private static String textAt(String json, List<Step> steps) {
    return "JSONExtract(%s, 'Nullable(String)')".formatted(arguments(json, steps));
  }

  private static String arguments(String json, List<Step> steps) {
    String arguments = json;
    for (Step step : steps) {
      String key = step.key();
      arguments =
          isIndex(step)
              ? ELEMENT_OR_MEMBER.formatted(Integer.parseInt(key) + 1, key, arguments)
              : arguments + ", " + Literals.of(key);
    }
    return arguments;
  }

  private static boolean isIndex(Step step) {
    return step.key().matches("\\d{1,6}");
  }

  private static List<Step> steps(String path) {
    return PayloadPath.parse("path", path).steps();
  }

  /** Returns a path's keys with dots between them, and with {@code *} for each index. */
  static String withWildcards(String path) {
    return steps(path).stream()
        .map(step -> step.isWildcard() || isIndex(step) ? "*" : step.key())
        .collect(Collectors.joining("."));
  }

  static boolean isArray(String path) {
    return steps(path).stream().anyMatch(Step::isWildcard);
  }

  static void requirePath(String path) {
    if (steps(path).stream().filter(Step::isWildcard).count() > 1) {
      throw new SettingException(
          "path",
          "may have only one *; end the path before the second, and read that array as a String");
    }
    if (hasCustomFields(path)
        && !withWildcards(path).matches("[^*]*\\bcustomfield_\\*\\.\\*(\\..*)?")) {
      throw new SettingException(
          "path",
          "needs .* after customfield_*, which reads only arrays; or name the field's number");
    }
  }
}
