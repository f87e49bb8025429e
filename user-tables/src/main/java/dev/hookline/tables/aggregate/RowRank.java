package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.tables.typed.TypedColumn;
import dev.hookline.tables.typed.TypedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.stream.Stream;

/** The SQL that orders the rows of one object, by the rules in docs/read/typed-tables.md. */
final class RowRank {
  /**
   * The parts of the rank that every table has are packed into one number, which merges compare
   * faster.
   */
  private static final String RANKED_ROWS =
      """
      SELECT *, ${outlives_deletions} AS _is_alive, ${deletes} OR NOT _is_alive AS _clears,
          ${time} * 2 + _clears AS _time,
          bitShiftLeft(toUInt128(${time_and_type}), 60)
              + toUInt64(toUnixTimestamp64Milli(received_at)) * 65536 + batch_position AS _order
      FROM (SELECT * FROM ${table} FINAL ${selection} AND ${types} AND ${has_key}) AS _rows ${deletions}""";

  private static final String TIME_FIRST = "_time * 65536 + ${type_position}";

  /** The times of two actions may come from different fields, so they cannot order one version. */
  private static final String ACTION_FIRST =
      "if(isNull(%s), " + TIME_FIRST + ", bitShiftLeft(toUInt64(${type_position}), 46) + _time)";

  /**
   * A deleting event often has only the id. Without a version it cannot be ranked among the other
   * rows, so it removes all rows up to its time. For an action that is the time of receipt, because
   * its event time is that of an earlier change.
   */
  private static final String DELETIONS =
      """
      LEFT JOIN (
          SELECT ${key}, max(${deletion_time}) AS _deleted_at FROM ${table} FINAL
          WHERE ${deletes_without_version} AND ${objects} GROUP BY ALL) AS _deletions USING (${key})""";

  /** A strict bound must be a DateTime64: see docs/read/views.md#filters-on-a-time. */
  private static final String IN_CHUNK =
      """
      event_time >= toDateTime64({first:UInt32}, 3) AND event_time < toDateTime64({last:UInt32} + 60, 3)
      AND (payload_time = 0 OR payload_time BETWEEN toDateTime({first:UInt32}) AND toDateTime({last:UInt32} + 60))""";

  private static final String OBJECTS_OF = "(${key}) IN (SELECT ${key} FROM ${table} WHERE %s)";

  /** Such a deletion changes the ranks of all rows of its object, so they are all added again. */
  private static final String ROWS_OF_DELETED =
      " UNION ALL SELECT ${row_key} FROM ${table} WHERE "
          + OBJECTS_OF.formatted("${in_chunk} AND ${new_rows} AND ${deletes_without_version}");

  private final String database;
  private final TypedTable table;
  private final Optional<TypedColumn> version;
  private final boolean hasDeletionsWithoutVersion;
  private final boolean isActionFirst;

  RowRank(String database, TypedTable table) {
    this.database = database;
    this.table = table;
    this.version =
        Optional.of(table.state().version())
            .filter(name -> !name.isEmpty())
            .map(table::shownColumn);
    this.hasDeletionsWithoutVersion = version.isPresent() && !table.state().deletedBy().isEmpty();
    this.isActionFirst = version.isPresent() && table.byAction();
  }

  /** Returns the stored columns that identify an object, starting with {@code org}. */
  List<String> key() {
    return Stream.concat(
            Stream.of("org"),
            table.state().key().stream().map(name -> table.shownColumn(name).storedName()))
        .toList();
  }

  /** Returns the parts of the rank, the most important first. No two rows have the same rank. */
  List<String> parts() {
    List<String> parts = versionParts();
    parts.add("_order");
    parts.add(id());
    return parts;
  }

  /** Returns whether the rank fits into the UInt256 of {@link #number}. */
  boolean fitsNumber() {
    return version.filter(column -> !column.type().matches("U?Int.*|Date.*")).isEmpty();
  }

  /**
   * Returns the rank as one number: 46 bits for deletions without a version, 67 for the version,
   * 122 for {@code _order}, and 21 for the id. An id is too long for that, so the rows that tie are
   * numbered instead. The highest id thus gets the number of these rows, which can only grow.
   */
  String number() {
    List<String> parts = versionParts();
    StringJoiner number = new StringJoiner(" + ");
    if (hasDeletionsWithoutVersion) {
      number.add("bitShiftLeft(toUInt256(%s), 210)".formatted(parts.remove(0)));
    }
    version.ifPresent(
        column -> {
          String value =
              (column.type().startsWith("DateTime") ? "toUnixTimestamp64Micro(%s)" : "%s")
                  .formatted(parts.get(1));
          number.add("bitShiftLeft(toUInt256(%s), 208)".formatted(parts.get(0)));
          number.add(
              "bitShiftLeft(toUInt256(toInt128(%s) + 9223372036854775808), 143)".formatted(value));
        });
    return number
        .add("bitShiftLeft(toUInt256(_order), 21)")
        .add(
            "row_number() OVER (PARTITION BY _order, %s ORDER BY %s)"
                .formatted(String.join(", ", key()), id()))
        .toString();
  }

  private String id() {
    return table.hasOtherSources()
        ? "concat(event_id, char(0), " + table.rowSource() + ")"
        : "event_id";
  }

  /** Returns the parts up to {@code _time}, whose lowest bit marks a deletion. */
  List<String> partsUpToTime() {
    List<String> parts = versionParts();
    if (isActionFirst) {
      parts.add("_order");
    }
    parts.add("_time");
    return parts;
  }

  private List<String> versionParts() {
    List<String> parts = new ArrayList<>();
    if (hasDeletionsWithoutVersion) {
      parts.add("_deleted_at * 2 + _is_alive");
    }
    version.ifPresent(
        column -> {
          String name = column.storedName();
          parts.add(
              "multiIf(isNull(%s), 0, %s, 1, 2)"
                  .formatted(name, column.type().startsWith("Date") ? isFuture(name) : "false"));
          parts.add("ifNull(%s, defaultValueOfArgumentType(assumeNotNull(%<s)))".formatted(name));
        });
    return parts;
  }

  /**
   * Returns the ranked rows that some new rows call for, which include those that may tie with
   * them. They are looked up with FINAL, because a new row may be a late duplicate, which does not
   * count.
   */
  Sql rowsToAdd(Sql newRows) {
    String keys =
        "SELECT ${row_key} FROM ${table} WHERE ${may_tie}"
            + (hasDeletionsWithoutVersion ? ROWS_OF_DELETED : "");
    return ranked(
            "PREWHERE (${row_key}) IN (" + keys + ") WHERE true",
            OBJECTS_OF.formatted("${may_tie}"))
        .with("new_rows", newRows);
  }

  /** Returns all ranked rows of a chunk. */
  Sql rowsOfChunk() {
    return ranked("WHERE ${in_chunk}", OBJECTS_OF.formatted("${in_chunk}"));
  }

  /** Returns all ranked rows of the objects that meet a condition on the {@link #key}. */
  Sql rowsOf(String objects) {
    return ranked("WHERE " + objects, objects);
  }

  /**
   * Returns the ranked rows whose row keys a query lists, and all rows of the objects that one of
   * them deletes without a version.
   *
   * @param deletions a condition for the deletions without a version that count
   */
  Sql rowsWithKey(String rowKeys, String deletions) {
    String ofDeleted =
        " UNION ALL SELECT ${row_key} FROM ${table} WHERE "
            + OBJECTS_OF.formatted(
                "(${row_key}) IN (" + rowKeys + ") AND ${deletes_without_version}");
    return ranked(
        "PREWHERE (${row_key}) IN (%s) WHERE true"
            .formatted(rowKeys + (hasDeletionsWithoutVersion ? ofDeleted : "")),
        deletions);
  }

  private Sql ranked(String selection, String objects) {
    // If the version is a time, it says when the state began, however late its event came.
    String began =
        version
            .filter(column -> column.type().startsWith("DateTime"))
            .map(
                column ->
                    "least(event_time, ifNull(%s, event_time))".formatted(column.storedName()))
            .orElse("event_time");
    String versionName = version.map(TypedColumn::storedName).orElse("");
    return Sql.of(RANKED_ROWS)
        .with("time_and_type", isActionFirst ? ACTION_FIRST.formatted(versionName) : TIME_FIRST)
        .with("selection", selection)
        .with("deletions", hasDeletionsWithoutVersion ? DELETIONS : "")
        .with("objects", objects)
        .with(
            "may_tie",
            "${in_chunk} AND received_at IN (SELECT received_at FROM ${table} WHERE ${in_chunk} AND ${new_rows})")
        .with("in_chunk", IN_CHUNK)
        .with(
            "outlives_deletions",
            hasDeletionsWithoutVersion ? rankOf(began) + " > _deleted_at" : "true")
        .with("deletes_without_version", "${deletes} AND isNull(" + versionName + ")")
        .with("deletion_time", rankOf(table.byAction() ? "received_at" : "event_time"))
        .with("time", rankOf("event_time"))
        .with("table", database + "." + table.storedName())
        .with("row_key", table.rowKey())
        .with("key", String.join(", ", key()))
        .with("has_key", String.join(" IS NOT NULL AND ", key()) + " IS NOT NULL")
        .with("deletes", table.deletionCondition())
        .with("type_position", table.typePosition())
        .with("types", table.typeCondition());
  }

  /** Maps the times from 1900 to 2100 to positive numbers of 45 bits, with future times lowest. */
  private static String rankOf(String time) {
    return "toUInt64(toUnixTimestamp64Milli(%s) + if(%s, 1, 3) * %d)"
        .formatted(time, isFuture(time), 1L << 43);
  }

  private static String isFuture(String time) {
    return "%s > addSeconds(received_at, %d)"
        .formatted(time, EventTimeSource.MAX_CLOCK_SKEW.toSeconds());
  }
}
