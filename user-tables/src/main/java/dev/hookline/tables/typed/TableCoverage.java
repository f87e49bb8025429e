package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds which of the stored events and fields the typed tables and the models cover. */
public final class TableCoverage {

  /** How long a field counts as new. */
  public static final int NEW_DAYS = 30;

  private static final int MAX_NEW_FIELDS = 20;

  private static final String TYPES =
      """
      SELECT source, event_type AS type, action, count() AS events, toBool(${is_covered}) AS is_covered FROM v_events
      WHERE {source:String} IN ('', source) GROUP BY source, event_type, action
      ORDER BY events DESC, source, type, action LIMIT 10000""";

  /**
   * The stored events of one type and action.
   *
   * @param isCovered whether a table that analysts see has a row for them
   */
  public record StoredType(
      String source, String type, String action, long events, boolean isCovered) {

    /** Returns the entry of a file's {@code types} that selects exactly these events. */
    public String name() {
      return action.isEmpty() || !TypedTableFile.SOURCES_WITH_ACTIONS.contains(source)
          ? type
          : type + "." + action;
    }
  }

  private final ClickHouseClient auditor;
  private final List<TypedTable> tables;
  private final List<StoredType> types;

  /** Counts the events of one source, or of all. */
  public TableCoverage(ClickHouseClient auditor, Optional<String> source) {
    this.auditor = auditor;
    List<String> shown = TypedViewInstaller.shown(auditor);
    this.tables =
        TypedTables.list(auditor).stream()
            .filter(table -> shown.contains(table.name()))
            .filter(table -> source.map(table.sources()::contains).orElse(true))
            .toList();
    Sql isCovered = Sql.of("false");
    for (TypedTable table : tables) {
      isCovered =
          Sql.of("${others} OR (${table})")
              .with("others", isCovered)
              .with("table", eventsOf(table));
    }
    this.types =
        auditor.list(
            Sql.of(TYPES).with("is_covered", isCovered).bind("source", source.orElse("")),
            StoredType.class);
  }

  /** Returns the stored types, the most frequent first. */
  public List<StoredType> types() {
    return types;
  }

  /** Returns the tables that analysts see. */
  public List<TypedTable> tables() {
    return tables;
  }

  /** Returns how many stored events a model's table would have. */
  public long eventsOf(Model model) {
    return types.stream()
        .filter(type -> type.source().equals(model.source()))
        .filter(
            type ->
                model.allTypes().contains(type.name()) || model.allTypes().contains(type.type()))
        .mapToLong(StoredType::events)
        .sum();
  }

  /**
   * Returns the paths without a column that the table's latest payloads have, and its latest ones
   * from before {@link #NEW_DAYS} lack. Without such older payloads, no field is new.
   */
  public List<String> newFields(TypedTable table) {
    Set<String> known = paths(table, "<").stream().collect(Collectors.toSet());
    if (known.isEmpty()) {
      return List.of();
    }
    tables.stream()
        .filter(other -> other.sources().stream().anyMatch(table.sources()::contains))
        .flatMap(other -> other.shownColumns().stream())
        .forEach(column -> known.addAll(column.paths()));
    return paths(table, ">=").stream()
        .filter(path -> !known.contains(path))
        .limit(MAX_NEW_FIELDS)
        .toList();
  }

  private List<String> paths(TypedTable table, String comparison) {
    Sql events =
        Sql.of(
                "${events} AND received_at %s now64() - toIntervalDay(%d)"
                    .formatted(comparison, NEW_DAYS))
            .with("events", eventsOf(table));
    return PayloadSample.read(auditor, events, SourceHints.NONE).fields().stream()
        .map(field -> field.path)
        .toList();
  }

  private static Sql eventsOf(TypedTable table) {
    return table.complete(Sql.of("${sources} AND ${types}"));
  }
}
