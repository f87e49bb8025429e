package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.tables.LateEvents;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the objects that got an event after a deletion without a time, and still count as
 * deleted. That is right for a delayed update, but wrong for a restore that the file does not name.
 *
 * <p>It also follows the objects that are still shown, although their last event is a deletion,
 * because that has an older time or version than another event. Not thread-safe.
 */
final class LateEventTracker {

  private static final int MAX_OBJECTS = 100_000;

  /** The type is empty if the object is not such an object, or no longer. */
  private static final String OBJECTS =
      """
      WITH ${deletes} AS _deletes, (received_at, batch_position) AS _receipt,
          NOT _deletes AND NOT ifNull(${has_future_version}, false) AS _lives,
          if(${has_unreadable_time} OR ${has_future_time}, 0, toUnixTimestamp64Milli(event_time)) AS _time
      SELECT toString(sipHash64(toString((${key})))) AS id,
          if(maxIf(_receipt, NOT _deletes AND NOT ${restores}) > maxIf(_receipt, _deletes OR ${restores})
              AND countIf(_deletes AND payload_time = 0 AND NOT ${has_unreadable_time}) > 0
              AND maxIf(_receipt, _deletes) > maxIf(_receipt, ${restores})
              AND maxIf(${began}, NOT _deletes) <= maxIf(event_time, _deletes) AND NOT ifNull(${has_higher_version}, false),
              argMax(toString(event_type), _receipt), '') AS type,
          toBool(${deletion_loses}) AS deletion_loses
      FROM (${rows})
      GROUP BY ${key} ORDER BY type = '' AND NOT deletion_loses LIMIT {max_objects:UInt32}
      SETTINGS do_not_merge_across_partitions_select_final = 1, max_threads = 1, max_bytes_before_external_group_by = 100000000,
          max_bytes_before_external_sort = 100000000""";

  /**
   * A deletion is the last event by its receipt or by its own time. It is right that it loses to a
   * restore, or to a creation that follows an earlier life of the object.
   */
  private static final String DELETION_LOSES =
      """
      (maxIf(_receipt, _deletes) > maxIf(_receipt, NOT _deletes) OR maxIf(payload_time, _deletes) > maxIf(event_time, NOT _deletes))
          AND countIf(_lives AND ${wins}) > 0 AND countIf(${restores} AND ${wins}) = 0
          AND (countIf(_lives AND ${creates} AND ${wins}) = 0 OR countIf(_lives AND NOT ${wins}) = 0)""";

  /** Adds the highest values of an object's deletions to each of its rows. */
  private static final String ROWS =
      """
      SELECT *, maxIf(${rank}, _deletes AND ${has_version}) OVER (PARTITION BY ${key}) AS _deleted_rank,
          countIf(_deletes AND ${has_version}) OVER (PARTITION BY ${key}) AS _ranked_deletions,
          maxIf(${deletion_time}, _deletes AND NOT ${has_version}) OVER (PARTITION BY ${key}) AS _deleted_at
      FROM ${table} FINAL WHERE ${types} AND (${key}) IN (
          SELECT ${key} FROM ${table} WHERE NOT ${has_unreadable_time} AND ${deletes} AND ${objects})""";

  /** Whether a row ranks above all deletions of its object, which win a tie. */
  private static final String WINS =
      """
      ((_ranked_deletions = 0 OR ${has_version} AND ${rank} > _deleted_rank)
          AND (_deleted_at = 0 OR least(_time, toUnixTimestamp64Milli(${began})) > _deleted_at))""";

  private static final String CREATES =
      "(match(lower(event_type), '%s$') OR action IN ('create', 'created', 'opened'))"
          .formatted(EventWords.CREATION);

  private record LastEvent(String id, String type, boolean deletionLoses) {}

  private final ClickHouseClient client;
  private final TypedTable table;

  /** The type of each object's last event, by a hash of its key. */
  private final Map<String, String> lastTypes = new HashMap<>();

  private final Set<String> losingDeletions = new HashSet<>();

  LateEventTracker(ClickHouseClient client, TypedTable table) {
    this.client = client;
    this.table = table;
  }

  void readAll() {
    lastTypes.clear();
    losingDeletions.clear();
    read(Sql.of("true"));
  }

  /** Reads only the objects of the rows that meet an SQL condition. */
  void add(Sql newRows) {
    read(
        Sql.of("(${key}) IN (SELECT ${key} FROM ${table} WHERE ${new_rows})")
            .with("new_rows", newRows));
  }

  LateEvents result() {
    return new LateEvents(
        lastTypes.size(),
        lastTypes.values().stream().distinct().sorted().limit(10).toList(),
        losingDeletions.size());
  }

  private void read(Sql objects) {
    if (table.state().deletedBy().isEmpty()) {
      return;
    }
    Optional<TypedColumn> version =
        Optional.of(table.state().version())
            .filter(name -> !name.isEmpty())
            .map(table::shownColumn);
    // The times of two actions do not order one version.
    String rank = table.byAction() ? "tuple(assumeNotNull(%s))" : "(assumeNotNull(%s), _time)";
    Sql query =
        Sql.of(OBJECTS)
            .with("rows", ROWS)
            .with("deletion_loses", DELETION_LOSES)
            .with("wins", WINS)
            .with("creates", CREATES)
            .with(
                "rank", version.map(column -> rank.formatted(column.storedName())).orElse("_time"))
            .with(
                "has_version",
                version.map(column -> "isNotNull(" + column.storedName() + ")").orElse("true"))
            .with(
                "deletion_time", table.byAction() ? "toUnixTimestamp64Milli(received_at)" : "_time")
            .with("has_future_time", isFuture("event_time"))
            .with(
                "has_future_version",
                version
                    .filter(column -> column.type().startsWith("Date"))
                    .map(column -> isFuture(column.storedName()))
                    .orElse("false"))
            .with("objects", objects)
            .with("has_unreadable_time", TypedTable.HAS_UNREADABLE_TIME)
            .with("deletes", table.deletionCondition())
            .with("restores", table.restoreCondition())
            .with(
                "began",
                version
                    .filter(column -> column.type().startsWith("DateTime"))
                    .map(
                        column ->
                            "least(event_time, ifNull(%s, event_time))"
                                .formatted(column.storedName()))
                    .orElse("event_time"))
            .with(
                "has_higher_version",
                version
                    .map(
                        column ->
                            "maxIf(%s, NOT _deletes) > maxIf(%<s, _deletes)"
                                .formatted(column.storedName()))
                    .orElse("false"))
            .with(
                "key",
                table.state().key().stream()
                    .map(name -> table.shownColumn(name).storedName())
                    .collect(Collectors.joining(", ", "org, ", "")))
            .bind("max_objects", MAX_OBJECTS);
    for (LastEvent last : client.list(table.complete(query), LastEvent.class)) {
      // A type that a model lists is known to be no restore.
      if (last.type().isEmpty() || Models.find(table.source(), List.of(last.type())).isPresent()) {
        lastTypes.remove(last.id());
      } else if (lastTypes.size() < MAX_OBJECTS) {
        lastTypes.put(last.id(), last.type());
      }
      if (!last.deletionLoses()) {
        losingDeletions.remove(last.id());
      } else if (losingDeletions.size() < MAX_OBJECTS) {
        losingDeletions.add(last.id());
      }
    }
  }

  private static String isFuture(String time) {
    return "%s > addSeconds(received_at, %d)"
        .formatted(time, EventTimeSource.MAX_CLOCK_SKEW.toSeconds());
  }
}
