package dev.hookline.maintenance.deletion;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.config.NearestName;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.schema.DeletedRows.Columns;
import dev.hookline.schema.Deletion.Kind;
import dev.hookline.schema.objects.ObjectTable;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The events of an organisation that a user wants to delete. All given parts must match.
 *
 * @param source with or without {@code custom-}
 * @param before a day in UTC
 * @param where an SQL condition on {@code normalized_events}
 */
public record Selection(
    String org,
    Optional<String> source,
    Optional<String> type,
    List<String> ids,
    Optional<LocalDate> before,
    Optional<String> where) {

  static final Sql NO_HASHES = Sql.of("SELECT 0, 1 WHERE false");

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
    return new Selection(org, stored, type, ids, before, where);
  }

  /** Returns the event types that the organisation or the source has. */
  List<String> knownTypes(ClickHouseClient client) {
    return names(client, "event_type", scope());
  }

  /** Returns a query for the hashes of the chosen events, or of all objects' events. */
  Sql hashes(ClickHouseClient client) {
    String select = "SELECT " + Columns.EVENTS.hashes() + " FROM ";
    StringJoiner union = new StringJoiner(" UNION ALL ").setEmptyValue(NO_HASHES.text());
    if (kind() == Kind.ALL) {
      ObjectTable.all(client)
          .values()
          .forEach(table -> union.add(select + table.name() + " WHERE " + scope()));
    } else if (where.isPresent()) {
      // In the subquery, no parenthesis in the user's condition can widen the selection.
      union.add(
          "%s(SELECT * FROM normalized_events WHERE %s) WHERE (%s\n)"
              .formatted(select, filter("event_time"), where.get()));
    } else if (kind() == Kind.CHOSEN) {
      union.add(select + "normalized_events WHERE " + filter("event_time"));
      union.add(select + "rejected_events WHERE event_id != '' AND " + filter("received_at"));
    }
    return Sql.of(union.toString());
  }

  String scope() {
    return "org = "
        + Literals.of(org)
        + source.map(name -> " AND source = " + Literals.of(name)).orElse("");
  }

  /** An id may also be given as {@code send} prints it, with its organisation and source. */
  String filter(String time) {
    StringJoiner all = new StringJoiner(" AND ").add(scope());
    type.ifPresent(name -> all.add("event_type = " + Literals.of(name)));
    cutOff().ifPresent(day -> all.add(time + " < " + Literals.of(day)));
    if (!ids.isEmpty()) {
      // The first comparison is there only because it can use the index.
      List<String> bare = ids.stream().map(id -> id.replaceFirst("^[^:]*:[^:]*:", "")).toList();
      all.add("event_id IN " + Literals.of(Stream.concat(ids.stream(), bare.stream()).toList()));
      all.add(
          "(event_id IN %1$s OR concat(org, ':', source, ':', event_id) IN %1$s)"
              .formatted(Literals.of(ids)));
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
