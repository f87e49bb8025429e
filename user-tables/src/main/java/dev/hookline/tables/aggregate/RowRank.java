package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.provider.EventTimeSource;
import dev.hookline.tables.typed.TypedColumn;
import dev.hookline.tables.typed.TypedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The SQL that orders the rows of one object, by the rules in docs/reference/tables.md. */
final class RowRank {
  private static final String ROWS =
      """
      SELECT *, ${outlives_deletions} AS _is_alive, ${deletes} OR NOT _is_alive AS _clears,
          ${time} * 2 + _clears AS _time, ${order}
      FROM (SELECT * FROM ${table} FINAL ${selection} AND ${types} AND ${has_key}) AS _rows ${deletions}""";

  /**
   * The parts of the rank that every table has are packed into one number, which merges compare
   * faster.
   */
  private static final String ORDER = "bitShiftLeft(toUInt128(%s), 60) + ${receipt} AS _own_order";

  private static final String RECEIPT =
      "(toUInt64(toUnixTimestamp64Milli(received_at)) * 65536 + batch_position)";

  private static final String TIME_FIRST = "_time * 65536 + ${type_position}";

  /** The times of two actions may come from different fields, so they cannot order one version. */
  private static final String ACTION_FIRST =
      "if(isNull(%s), %s, bitShiftLeft(toUInt64(${type_position}), 46) + _time)";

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

  /**
   * A deletion that a restore has undone is left out. That lowers the highest rank of its object,
   * so the ranks start with the number of such events, which can only grow.
   */
  private static final String DELETIONS_AND_RESTORES =
      """
      LEFT JOIN (
          SELECT ${key}, _restore_receipt, _restore_time, count() AS _epoch,
              maxIf(${deletion_time}, ${deletes} AND NOT ${is_undone}) AS _deleted_at
          FROM (
              SELECT *, maxIf(${receipt}, ${restores}) OVER (PARTITION BY ${key}) AS _restore_receipt,
                  maxIf(${time_and_receipt}, ${restores}) OVER (PARTITION BY ${key}) AS _restore_time
              FROM ${table} FINAL WHERE ${starts_epoch} AND ${objects})
          GROUP BY ALL) AS _deletions USING (${key})
      WHERE NOT (${deletes} AND ${is_undone})""";

  /** A deletion without a time of its own can be compared with a restore only by their receipt. */
  private static final String IS_UNDONE =
      "if(${has_own_time}, ${time_and_receipt} < _restore_time, ${receipt} < _restore_receipt)";

  /** How many seconds an action's time, such as closed_at, may lie before its version. */
  private static final int MAX_LEAD = 2;

  private static final String TIE_TIME =
      "assumeNotNull(if(event_time BETWEEN subtractSeconds(%1$s, %2$d) AND %1$s, %1$s, event_time))";

  /** A strict bound must be a DateTime64: see views/v_events.sql. */
  private static final String IN_CHUNK =
      """
      event_time >= toDateTime64(${first}, 3) AND event_time < toDateTime64(${end}, 3)
      AND (payload_time = 0 OR payload_time BETWEEN toDateTime(${first}) AND toDateTime(${end}))""";

  private static final String OBJECTS_OF = "(${key}) IN (SELECT ${key} FROM ${table} WHERE %s)";

  /** A restore or such a deletion changes the ranks of all rows of its object. */
  private static final String ROWS_OF_DELETED =
      " UNION ALL SELECT ${row_key} FROM ${table} WHERE "
          + OBJECTS_OF.formatted("${in_chunk} AND ${new_rows} AND ${starts_epoch}");

  /** A row's rank depends on all rows of its object that have its time. */
  private static final String SAME_TIME =
      "(${key}, ${tie_time}) IN (SELECT ${key}, ${tie_time} FROM ${table} WHERE %s)";

  private static final String TIE_HASH = "cityHash64(${key}, ${tie_time})";

  private static final String TIES =
      "SELECT "
          + TIE_HASH
          + " AS _hash FROM ${table} WHERE %s AND ${has_key} GROUP BY _hash HAVING count() > 1";

  /** The first condition is there only because it can use the primary key. */
  private static final String ROWS_OF_TIES =
      " UNION ALL SELECT ${row_key} FROM ${table} WHERE (org, payload_time) IN (SELECT org, payload_time FROM ${table} WHERE %1$s) AND "
          + SAME_TIME.formatted("%1$s")
          + " AND ${objects}";

  private final String database;
  private final TypedTable table;
  private final Optional<TypedColumn> version;
  private final boolean hasDeletionsWithoutVersion;
  private final boolean hasRestores;

  /** Whether some rows change the ranks of all rows of their object. */
  private final boolean hasEpochs;

  private final boolean hasPreviousValues;
  private final boolean isActionFirst;

  RowRank(String database, TypedTable table) {
    this.database = database;
    this.table = table;
    this.version =
        Optional.of(table.state().version())
            .filter(name -> !name.isEmpty())
            .map(table::shownColumn);
    this.hasDeletionsWithoutVersion = version.isPresent() && !table.state().deletedBy().isEmpty();
    this.hasRestores = !table.state().restoredBy().isEmpty();
    this.hasEpochs = hasDeletionsWithoutVersion || hasRestores;
    this.hasPreviousValues = table.previousValues().isPresent();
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
    parts.addAll(List.of("_order", "_place", "_own_order", id()));
    return parts;
  }

  /** Returns whether the rank fits into the UInt256 of {@link #number}. */
  boolean fitsNumber() {
    return version.filter(column -> !column.type().matches("U?Int.*|Date.*")).isEmpty();
  }

  /**
   * Returns the rank as one number: 46 bits for the epoch, 67 for the version, 122 for {@code
   * _order}, 10 for {@code _place}, and 11 for the rest. That is too long, so the rows that tie are
   * numbered instead. The highest row thus gets the number of these rows, which can only grow.
   */
  String number() {
    List<String> parts = versionParts();
    StringJoiner number = new StringJoiner(" + ");
    if (hasEpochs) {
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
        .add("_place * 2048")
        .add(
            "row_number() OVER (PARTITION BY _order, _place, %s ORDER BY _own_order, %s)"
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
    if (hasEpochs) {
      parts.add((hasRestores ? "_epoch" : "_deleted_at") + " * 2 + _is_alive");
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
  Sql rowsToAdd(Sql newRows, Predicate<Sql> hasRows) {
    String keys =
        "SELECT ${row_key} FROM ${table} WHERE ${may_tie}" + (hasEpochs ? ROWS_OF_DELETED : "");
    String touched = hasEpochs ? "(${row_key}) IN (" + keys + ")" : "${may_tie}";
    return ranked(
            "PREWHERE (${row_key}) IN (" + keys + ") WHERE true",
            OBJECTS_OF.formatted("${may_tie}"),
            ties(touched, query -> hasRows.test(query.with("new_rows", newRows))))
        .with("new_rows", newRows);
  }

  /** Returns all ranked rows of a chunk. */
  Sql rowsOfChunk(Predicate<Sql> hasRows) {
    return ranked(
        "WHERE ${in_chunk}", OBJECTS_OF.formatted("${in_chunk}"), ties("${in_chunk}", hasRows));
  }

  /** Returns all ranked rows of the objects that meet a condition on the {@link #key}. */
  Sql rowsOf(String objects, Predicate<Sql> hasRows) {
    return ranked("WHERE " + objects, objects, ties(objects, hasRows));
  }

  /**
   * Returns the query for the ties among some rows, if there are any. A row that comes after this
   * check is added later, together with its tie.
   *
   * @param hasRows runs a query
   */
  private Optional<String> ties(String rows, Predicate<Sql> hasRows) {
    return Optional.of(TIES.formatted(rows)).filter(query -> hasRows.test(complete(Sql.of(query))));
  }

  /**
   * Returns the ranked rows whose row keys a query lists, the rows that tie with them, and all rows
   * of the objects that one of them restores or deletes without a version. The ranks leave out the
   * {@link ResultOrder}, so the stored ones may be higher.
   *
   * @param others a condition for the other rows that count for their ranks
   */
  Sql rowsWithKey(String rowKeys, String others) {
    String isListed = "(${row_key}) IN (" + rowKeys + ")";
    String ofDeleted =
        " UNION ALL SELECT ${row_key} FROM ${table} WHERE "
            + OBJECTS_OF.formatted(isListed + " AND ${starts_epoch}");
    String ofTies = hasPreviousValues ? ROWS_OF_TIES.formatted(isListed) : "";
    return ranked(
        "PREWHERE (${row_key}) IN (%s) WHERE true"
            .formatted(rowKeys + (hasEpochs ? ofDeleted : "") + ofTies),
        others,
        Optional.empty());
  }

  private Sql ranked(String selection, String objects, Optional<String> ties) {
    Sql rows = ordered(version.map(TypedColumn::storedName).orElse(""));
    String tie = tie(isActionFirst ? "_clears, ${tie_time}" : "_time");
    String deletions = hasDeletionsWithoutVersion ? DELETIONS : "";
    return complete(
        ties.map(query -> ResultOrder.of(table, rows, TIE_HASH + " IN (" + query + ")", tie, id()))
            .orElseGet(() -> ResultOrder.withoutTies(rows))
            .with("selection", selection)
            .with("deletions", hasRestores ? DELETIONS_AND_RESTORES : deletions)
            .with("objects", objects));
  }

  private Sql complete(Sql statement) {
    // If the version is a time, it says when the state began, however late its event came.
    String began =
        version
            .filter(column -> column.type().startsWith("DateTime"))
            .map(
                column ->
                    "least(event_time, ifNull(%s, event_time))".formatted(column.storedName()))
            .orElse("event_time");
    String versionName = version.map(TypedColumn::storedName).orElse("");
    // A tie that spans several seconds must be read as a whole, also at the edge of a chunk.
    boolean hasLead = isActionFirst && version.orElseThrow().type().startsWith("DateTime");
    int margin = hasLead ? MAX_LEAD : 0;
    return statement
        .with("may_tie", "${in_chunk} AND " + SAME_TIME.formatted("${in_chunk} AND ${new_rows}"))
        .with("tie_time", hasLead ? TIE_TIME.formatted(versionName, MAX_LEAD) : "event_time")
        .with("in_chunk", IN_CHUNK)
        .with("first", "greatest({first:UInt32} - %d, 0)".formatted(margin))
        .with("end", "{last:UInt32} + " + (60 + margin))
        .with(
            "outlives_deletions",
            hasDeletionsWithoutVersion ? rankOf(began) + " > _deleted_at" : "true")
        .with(
            "starts_epoch",
            "(${deletes_without_version}" + (hasRestores ? " OR ${restores})" : ")"))
        .with(
            "deletes_without_version",
            hasDeletionsWithoutVersion ? "${deletes} AND isNull(" + versionName + ")" : "false")
        .with("is_undone", IS_UNDONE)
        .with(
            "has_own_time",
            table.byAction() ? "false" : "payload_time != 0 OR " + TypedTable.HAS_UNREADABLE_TIME)
        .with("time_and_receipt", "bitShiftLeft(toUInt128(${time}), 60) + ${receipt}")
        .with("receipt", RECEIPT)
        .with("deletion_time", rankOf(table.byAction() ? "received_at" : "event_time"))
        .with("time", rankOf("event_time"))
        .with("table", database + "." + table.storedName())
        .with("row_key", table.rowKey())
        .with("key", String.join(", ", key()))
        .with("has_key", String.join(" IS NOT NULL AND ", key()) + " IS NOT NULL")
        .with("restores", table.restoreCondition())
        .with("deletes", table.deletionCondition())
        .with("type_position", "(%s * 64 + %s)".formatted(table.typePosition(), ResultOrder.STAGE))
        .with("types", table.typeCondition());
  }

  /**
   * Returns the rows with {@code _own_order}. Previous values decide before the position of a type.
   */
  private Sql ordered(String versionName) {
    String timeFirst = hasPreviousValues ? "_time * 65536" : TIME_FIRST;
    String first = isActionFirst ? ACTION_FIRST.formatted(versionName, timeFirst) : timeFirst;
    if (!hasPreviousValues) {
      return Sql.of(ROWS).with("order", ORDER.formatted(first));
    }
    return ChangeOrder.of(
        Sql.of(ROWS).with("order", first + " AS _tie"), tie("_tie"), "${receipt}, " + id());
  }

  /** Returns what the rows of a tie have in common: the object, the version, and the given time. */
  private String tie(String time) {
    return String.join(", ", key())
        + ", "
        + Stream.concat(versionParts().stream(), Stream.of(time)).collect(Collectors.joining(", "));
  }

  /**
   * Maps the times from 1900 to 2100 to positive numbers of 45 bits. Future times are lower, and
   * unreadable ones lowest.
   */
  private static String rankOf(String time) {
    return "toUInt64(toUnixTimestamp64Milli(%s) + multiIf(%s, 0, %s, 1, 3) * %d)"
        .formatted(time, TypedTable.HAS_UNREADABLE_TIME, isFuture(time), 1L << 43);
  }

  private static String isFuture(String time) {
    return "%s > addSeconds(received_at, %d)"
        .formatted(time, EventTimeSource.MAX_CLOCK_SKEW.toSeconds());
  }
}
