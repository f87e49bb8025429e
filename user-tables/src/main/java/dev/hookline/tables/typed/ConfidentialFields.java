package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.Literals;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Fields with the texts of an issue, which no column gets while the issue is confidential.
 *
 * @param condition SQL for a payload whose issue is confidential
 */
record ConfidentialFields(String source, String condition, List<String> paths) {

  private static final String HAS_SECURITY_LEVEL =
      "JSONLength(json, 'issue', 'fields', 'security') > 0";

  private static final List<String> TEXTS = List.of("summary", "description", "labels");

  private static final String CHANGES_A_TEXT =
      "arrayExists(item -> lower(JSONExtractString(item, 'field')) IN %s, JSONExtractArrayRaw(json, 'changelog', 'items'))"
          .formatted(Literals.of(TEXTS));

  private static final List<ConfidentialFields> ALL =
      List.of(
          // The event of a comment or an emoji has the issue beside its own attributes.
          new ConfidentialFields(
              "gitlab",
              "arrayExists(issue -> JSONExtractBool(json, issue, 'confidential'), ['object_attributes', 'issue', 'work_item'])",
              Stream.of("", "object_attributes.", "changes.", "issue.", "work_item.")
                  .flatMap(
                      parent ->
                          Stream.of("title", "description", "labels", "note").map(parent::concat))
                  .toList()),
          new ConfidentialFields(
              "jira",
              HAS_SECURITY_LEVEL,
              Stream.of("summary", "description", "labels", "parent.fields.summary")
                  .map("issue.fields."::concat)
                  .toList()),
          new ConfidentialFields(
              "jira",
              HAS_SECURITY_LEVEL + " AND " + CHANGES_A_TEXT,
              List.of("changelog.items.*.fromString", "changelog.items.*.toString")));

  private static final ConfidentialFields PARENTS_TITLE =
      new ConfidentialFields("jira", "false", List.of("issue.fields.parent.fields.summary"));

  /** Returns the SQL condition for an event that gives the column no value; empty if none is. */
  static Optional<String> condition(TypedTable table, TypedColumn column) {
    return ALL.stream()
        .filter(fields -> table.sources().contains(fields.source))
        .filter(fields -> column.paths().stream().anyMatch(fields::overlaps))
        .filter(
            fields ->
                !fields.isChangelog() || !selectsOnly(column, field -> !TEXTS.contains(field)))
        .map(
            fields ->
                "(source = %s AND %s)".formatted(Literals.of(fields.source), fields.condition))
        .reduce((first, second) -> first + " OR " + second);
  }

  /** Returns whether a column has texts that every event about a confidential issue must lose. */
  static boolean hasOwnTexts(TypedTable table, TypedColumn column) {
    // The entries of a changelog are mostly statuses, which only their payload can tell from a
    // title.
    return ALL.stream()
        .anyMatch(
            fields ->
                (!fields.isChangelog() || selectsOnly(column, TEXTS::contains))
                    && fields.areIn(table, column));
  }

  private boolean isChangelog() {
    return condition.contains(CHANGES_A_TEXT);
  }

  /** Returns whether the column's {@code where} lists a changelog's fields, and only such ones. */
  private static boolean selectsOnly(TypedColumn column, Predicate<String> isWanted) {
    List<Map<String, List<String>>> where = column.selected().where();
    return !where.isEmpty()
        && where.stream().allMatch(values -> values.containsKey("field"))
        && where.stream()
            .flatMap(values -> values.get("field").stream())
            .allMatch(field -> isWanted.test(field.toLowerCase(Locale.ROOT)));
  }

  /** Returns whether a column has the title that Jira copies from an issue's parent. */
  static boolean hasParentsTitle(TypedTable table, TypedColumn column) {
    return PARENTS_TITLE.areIn(table, column);
  }

  private boolean areIn(TypedTable table, TypedColumn column) {
    return table.sources().contains(source)
        && TypedRowSearch.isText(column)
        && column.paths().stream().anyMatch(this::overlaps);
  }

  /** Returns whether a path leads to one of the fields, into it, or to an object that has it. */
  private boolean overlaps(String path) {
    String other = PayloadSql.withWildcards(path) + ".";
    return paths.stream()
        .map(field -> field + ".")
        .anyMatch(field -> field.startsWith(other) || other.startsWith(field));
  }
}
