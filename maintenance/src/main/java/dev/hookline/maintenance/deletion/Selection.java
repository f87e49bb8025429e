package dev.hookline.maintenance.deletion;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.NearestName;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.provider.custom.RowIds;
import dev.hookline.schema.DeletedRows;
import dev.hookline.schema.DeletedRows.Columns;
import dev.hookline.schema.Deletion.Kind;
import dev.hookline.schema.SharedIdSql;
import dev.hookline.schema.objects.ObjectTable;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The events of an organisation that a user wants to delete. All given parts must match.
 *
 * @param source with or without {@code custom-}
 * @param before a day in UTC
 * @param where an SQL condition on {@code normalized_events}
 * @param duplicates whether to select only the rows that an event has after its first
 */
public record Selection(
    String org,
    Optional<String> source,
    Optional<String> type,
    List<String> ids,
    Optional<LocalDate> before,
    Optional<String> where,
    boolean duplicates) {

  /** Selects whole events. */
  public Selection(
      String org,
      Optional<String> source,
      Optional<String> type,
      List<String> ids,
      Optional<LocalDate> before,
      Optional<String> where) {
    this(org, source, type, ids, before, where, /* duplicates= */ false);
  }

  /** A name stays known after its deletion, so that the same command can run again. */
  private static final String NAMES =
      """
      SELECT DISTINCT ${name} FROM (
          SELECT DISTINCT org, source, event_type FROM events_by_hour
          UNION ALL SELECT DISTINCT org, source, event_type FROM rejected_events
          UNION ALL SELECT org, source, '' FROM deletions)
      WHERE ${name} != '' AND ${scope} ORDER BY 1""";

  /** Selects everything in an organisation. */
  public static Selection of(String org) {
    return new Selection(
        org, Optional.empty(), Optional.empty(), List.of(), Optional.empty(), Optional.empty());
  }

  Kind kind() {
    if (duplicates) {
      return Kind.DUPLICATES;
    }
    if (type.isPresent() || !ids.isEmpty() || where.isPresent()) {
      return Kind.CHOSEN;
    }
    return before.isPresent() ? Kind.BEFORE : Kind.ALL;
  }

  Optional<Instant> cutOff() {
    return before.map(day -> day.atStartOfDay(ZoneOffset.UTC).toInstant());
  }

  /**
   * Returns the selection with the source's stored name.
   *
   * @throws HooklineException if the organisation or the source is unknown
   */
  Selection resolve(ClickHouseClient client) {
    require("organisation", org, names(client, "org", "true"));
    List<String> sources = names(client, "source", "org = " + Literals.of(org));
    Optional<String> stored =
        source.map(
            name ->
                !sources.contains(name) && sources.contains(CustomSources.PREFIX + name)
                    ? CustomSources.PREFIX + name
                    : name);
    stored.ifPresent(name -> require("source of " + org, name, sources));
    return new Selection(org, stored, type, ids, before, where, duplicates);
  }

  /** Returns the event types that the organisation or the source has. */
  List<String> knownTypes(ClickHouseClient client) {
    return names(client, "event_type", scope());
  }

  /**
   * Returns a query for the rows of {@code deleted_events} that choose single events. A reject is
   * chosen by its position, because a conflict shares its identity with an event that may stay.
   */
  Sql chosen() {
    // The exact mode reads far more than an index selects, and only a user's condition may differ
    // between the copies of a row: see views/v_events.sql.
    String settings = where.isEmpty() ? " SETTINGS use_skip_indexes_if_final_exact_mode = 0" : "";
    String events =
        "SELECT %s FROM (SELECT * FROM normalized_events FINAL WHERE %s%s)"
            .formatted(Columns.EVENTS.hashesOfEachId(), filter("event_time"), settings);
    // Outside the subquery, no parenthesis in the user's condition can widen the selection.
    return Sql.of(
        where
            .map(condition -> "%s WHERE (%s\n)".formatted(events, condition))
            .orElse(
                "%s UNION ALL SELECT %s FROM rejected_events WHERE %s"
                    .formatted(events, DeletedRows.REJECT_POSITION, filter("received_at"))));
  }

  /**
   * Returns a query for the rows of {@code deleted_events} that choose all but each event's first
   * row. Of a delivery under two ids, the shared one stays, because other subscriptions have it
   * too.
   */
  Sql laterRows() {
    String rows = "normalized_events FINAL WHERE " + scope();
    return Sql.of(
        """
        SELECT %s FROM (
            SELECT org, source, event_id, received_at, min(received_at) OVER (PARTITION BY source, event_id) AS first
            FROM %s AND sipHash64(source, event_id) IN (
                SELECT sipHash64(source, event_id) AS event FROM %2$s GROUP BY event HAVING count() > 1
                SETTINGS max_bytes_before_external_group_by = 500000000))
        WHERE received_at > first
        UNION ALL SELECT %1$s FROM (
            SELECT org, source, own.1 AS event_id, own.2 AS received_at FROM (
                SELECT org, source, anyIf((event_id, received_at), %3$s) AS own %4$s
                SETTINGS max_bytes_before_external_group_by = 500000000))"""
            .formatted(
                Columns.EVENTS.rowHashes(),
                rows,
                SharedIdSql.IS_OWN,
                SharedIdSql.storedTwice(scope())));
  }

  /**
   * Returns queries for the hashes of the events that have objects, which includes events that a
   * cut-off has removed. It leaves out the events that were received from a time on.
   */
  List<String> eventsOfObjects(ClickHouseClient client, Instant until) {
    String query =
        "SELECT %1$s FROM %2$s WHERE %3$s AND (%1$s) NOT IN (SELECT %1$s FROM normalized_events WHERE %3$s AND received_at >= %4$s)";
    return ObjectTable.all(client).values().stream()
        .map(
            table ->
                query.formatted(Columns.EVENTS.hashes(), table.name(), scope(), Literals.of(until)))
        .toList();
  }

  String scope() {
    return "org = "
        + Literals.of(org)
        + source.map(name -> " AND source = " + Literals.of(name)).orElse("");
  }

  /**
   * An id may also be given as {@code send} prints it, with its organisation and source. The id of
   * an export's row also selects its revisions.
   */
  String filter(String time) {
    StringJoiner all = new StringJoiner(" AND ").add(scope());
    type.ifPresent(name -> all.add("event_type = " + Literals.of(name)));
    cutOff().ifPresent(day -> all.add(time + " < " + Literals.of(day)));
    if (!ids.isEmpty()) {
      // This comparison is there only because it can use the index by_row_id.
      List<String> indexed =
          ids.stream()
              .flatMap(id -> Stream.of(id, id.replaceFirst("^[^:]*:[^:]*:", "")))
              .map(id -> id.split("@revision-", 2)[0])
              .toList();
      all.add("replaceRegexpOne(event_id, '@revision-.*', '') IN " + Literals.of(indexed));
      String rowId = "replaceRegexpOne(event_id, " + Literals.of(RowIds.REVISION) + ", '')";
      String matches = "%1$s IN %2$s OR concat(org, ':', source, ':', %1$s) IN %2$s";
      all.add(
          Stream.of("event_id", rowId)
              .map(id -> matches.formatted(id, Literals.of(ids)))
              .collect(Collectors.joining(" OR ", "(", ")")));
    }
    return all.toString();
  }

  private static List<String> names(ClickHouseClient client, String column, String scope) {
    return client.strings(Sql.of(NAMES).with("name", column).with("scope", scope));
  }

  private static void require(String what, String name, List<String> known) {
    if (!known.contains(name)) {
      throw HooklineException.error(
          "nothing was deleted, because no %s is named '%s'%s"
              .formatted(
                  what,
                  name,
                  NearestName.of(name, known)
                      .map(other -> "; did you mean " + other + "?")
                      .orElse("")));
    }
  }
}
