package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.Literals;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.typed.EventWords;
import dev.hookline.tables.typed.TypedColumn;
import dev.hookline.tables.typed.TypedTable;
import java.util.List;
import java.util.function.Function;

/**
 * The SQL that orders a tie by what its events are called and what their rows show.
 *
 * <p>An event's result is in the columns that its name points to: {@code state} if that is {@code
 * closed} in a {@code ticket.closed}, or {@code labels} in a {@code ticket.labeled}. A row follows
 * another if it shows that row's result, but not the other way round, and if the two differ.
 *
 * <p>The last row is one that no other follows. Nor can it be outdated, which means that it has a
 * column with none of the results that the remaining rows have for it. Rows that show nothing about
 * each other keep their own order.
 */
final class ResultOrder {
  /** Each row is compared with its whole tie, so a larger tie would need too much memory. */
  private static final int MAX_TIE = 20;

  /** The type in snake_case, with an underscore before each word. */
  private static final String TYPE =
      "replaceRegexpOne(%s, '^(.*?)(_v[0-9]+)?$', '_\\\\1')"
          .formatted(snakeCase("replaceRegexpAll(event_type, '([a-z])([A-Z])', '\\\\1_\\\\2')"));

  private static final String IS_CREATION =
      "(match(%s, '_%s$') OR action IN ('create', 'created') OR action = 'opened' AND event_type != 'milestone')"
          .formatted(TYPE, EventWords.CREATION);

  /**
   * A number below 64 that is lowest for a creation. Of two creations the longer name is later,
   * because {@code ticket.comment.created} needs its ticket.
   */
  static final String STAGE = "if(%s, least(length(event_type), 62), 63)".formatted(IS_CREATION);

  /**
   * A row of a tie is added a second time with a higher rank, which keeps the costly part away from
   * the other rows. A new row can change the order within its tie, so the place starts with the
   * size of the tie, and the new ranks replace all stored ones. In a tie that is too large, all
   * rows get the same place, which leaves their own order.
   *
   * <p>The rows that take part rise to the highest own order of the earlier ones, so that an
   * unrelated row wins only if it beats them all. If every such row is followed, they form a
   * circle, and any of them can be the last. An outdated row cannot follow one that is not: it only
   * has a value that the object took again later.
   */
  private static final String ORDERED_ROWS =
      """
      ${without_ties}
      UNION ALL
      SELECT * EXCEPT (_peer_count, _is_large, _has_result, _followers, _followed, _is_outdated, _takes_part, _floor, _has_end),
          toUInt16(if(_is_large, 1023, _peer_count * 32 + row_number() OVER (PARTITION BY ${tie} ORDER BY
              greatest(_own_order, _floor * _takes_part), NOT _is_outdated,
              if(_has_end, (-_followers, _followed * (_followers > 0)), (0, 0)), _own_order, ${id}))) AS _place,
          max(_own_order) OVER (PARTITION BY ${tie}) AS _order
      FROM (
          SELECT *, _has_result OR _followed > 0 AS _takes_part,
              maxIf(_own_order, _is_outdated OR _followers > 0) OVER (PARTITION BY ${tie}) AS _floor,
              max(_takes_part AND NOT _is_outdated AND _followers = 0) OVER (PARTITION BY ${tie}) AS _has_end
          FROM (
              SELECT * EXCEPT (_bit, _follower_bits, _outdated), bitAnd(_outdated, _bit) > 0 AS _is_outdated,
                  bitCount(if(_is_outdated, _follower_bits, bitAnd(_follower_bits, bitNot(_outdated)))) AS _followers
              FROM (${outdated})))""";

  /**
   * Finds the outdated rows. They came before all others, so their results no longer count in the
   * next round, which may outdate more rows. An event can also change columns that it does not
   * name, so a round that would leave no row is ignored, and a row without a result is never
   * outdated.
   */
  private static final String OUTDATED =
      """
      SELECT * EXCEPT (_results, _met, _candidates), bitAnd(arrayReduce('groupBitOr', _results), bitNot(arrayFold(
          (remaining, round) -> arrayFirst(bits -> bits > 0, [arraySum(row -> bitAnd(row.1, remaining) * arrayAll(
              (results, met) -> bitAnd(results, remaining) = 0 OR bitAnd(met, remaining) > 0, _results, row.2), _candidates), remaining]),
          range(length(_candidates)), arraySum(_candidates.1)))) AS _outdated
      FROM (SELECT *, groupArrayIf((_bit, _met), NOT _is_large) OVER (PARTITION BY ${tie}) AS _candidates FROM (${comparisons}))""";

  /**
   * Compares each row with each other of its tie. A set of rows is a number with a bit for each.
   * For each column that has results, {@code _results} is the rows that have them, and {@code _met}
   * is those of them that this row does not contradict.
   */
  private static final String COMPARISONS =
      """
      SELECT * EXCEPT (_peers, _self, _shown, _directions, _bits), has(_self.3, 1) AS _has_result,
          _bits[indexOf(_peers.1, _self.1)] AS _bit, countEqual(_directions, 1) * NOT _self.6 AS _followed,
          arraySum((bit, is_creation, direction) -> bit * (direction = -1 AND NOT is_creation), _bits, _peers.6, _directions) AS _follower_bits,
          arrayFilter(bits -> bits > 0, ${with_result}) AS _results,
          arrayFilter((met, bits) -> bits > 0, ${not_contradicted}, ${with_result}) AS _met
      FROM (
          SELECT *, arrayFirst(peer -> peer.1 = (${id}), _peers) AS _self, arrayMap(peer -> ${self_shows_peer}, _peers) AS _shown,
              arrayMap((peer, shown) -> (peer.2 != _self.2) * (${shows_all} - ${is_all_shown}), _peers, _shown) AS _directions,
              arrayMap(n -> bitShiftLeft(toUInt64(1), n), arrayEnumerate(_peers)) AS _bits
          FROM (${peers}))""";

  /**
   * Describes each row of the tie: its id, the hashes of each column's values, which columns are
   * its result, whether a later row may have more or fewer elements in them, and whether it is a
   * creation.
   */
  private static final String PEERS =
      """
      SELECT * EXCEPT (_tie_rows, _names), arrayMap((row, name, word, removes) -> (row.1, row.2,
              arrayMap((words, state, hashes) -> NOT row.6 AND ${is_result}, ${words}, row.3, row.2),
              NOT removes AND NOT match(name, '_(changed?|updated?|set)$'), removes, row.6),
          _tie_rows, _names, arrayMap(name -> ${word}, _names),
          arrayMap(name -> match(name, '_(un[a-z]+|demilestoned|removed|disabled)$'), _names)) AS _peers
      FROM (
          SELECT *, arrayMap(row -> row.4 || if(row.5 = '', '', '_') || row.5, _tie_rows) AS _names
          FROM (
              SELECT *, _peer_count > ${max_tie} AS _is_large,
                  groupArrayIf((${id}, ${values}, ${states}, toString(${type}), toString(action), ${is_creation}),
                      NOT _is_large) OVER _same_time AS _tie_rows
              FROM (SELECT *, count() OVER (PARTITION BY ${tie}) AS _peer_count FROM (${rows})
                  WHERE ${is_tied})
              WHERE _peer_count > 1 WINDOW _same_time AS (PARTITION BY ${tie})))""";

  /**
   * The word that may name a field. In {@code ticket.status_updated} it is the noun, but the noun
   * of {@code ticket.updated} is the object itself.
   */
  private static final String WORD =
      "extract(replaceRegexpOne(name, '^_[^_]*_updated?$|_(changed?|updated?|set|added|removed|enabled|disabled)$', ''), '[^_]*$')";

  /** A hash of 0 stands for NULL, which only a removal leaves, and 1 for an absent field. */
  private static final String IS_RESULT =
      """
      (hasAny(words, [word, replaceRegexpOne(word, '^(un|de)', '')]) AND if(removes, hashes != [1], arrayMax(hashes) > 1)
          OR state != '' AND endsWith(name, '_' || %s) OR lower(state) IN ('open', 'opened') AND endsWith(name, 'opened'))"""
          .formatted(snakeCase("state"));

  /**
   * What the first row shows of the second row's result. Each column gets 0 if it is no part of the
   * result, 1 if it has another value, 2 if it is absent, and 3 if it has the result.
   */
  private static final String SHOWS =
      """
      arrayMap((is_result, value, result) -> is_result * multiIf(
              (%2$s.5 OR hasAll(value, result)) AND (%2$s.4 OR hasAll(result, value)), 3, value = [1], 2, 1),
          %2$s.3, %1$s.2, %2$s.2)""";

  private static final String SHOWS_ALL = "(has(%1$s, 3) AND NOT hasAny(%1$s, [1, 2]))";

  /** For each column, the rows for which {@link #SHOWS} is above a number. */
  private static final String PEERS_BY_COLUMN =
      "arrayReduce('sumForEach', arrayMap((shown, bit) -> arrayMap(n -> bit * (n > %d), shown), _shown, _bits))";

  private ResultOrder() {}

  /**
   * Adds {@code _order} and {@code _place} to rows that have {@code _own_order}. The three rank a
   * row, in this sequence. A row may be listed twice, and its higher rank counts.
   *
   * @param rows must have all rows of each tie
   * @param isTied a cheap condition that all rows of a tie meet
   * @param tie the columns that are equal within a tie
   * @param id tells the rows of a tie apart
   */
  static Sql of(TypedTable table, Sql rows, String isTied, String tie, String id) {
    List<TypedColumn> columns = EventWords.columnsOfObject(table);
    return Sql.of(ORDERED_ROWS)
        .with("without_ties", withoutTies(rows))
        .with("outdated", OUTDATED)
        .with("comparisons", COMPARISONS)
        .with("with_result", PEERS_BY_COLUMN.formatted(0))
        .with("not_contradicted", PEERS_BY_COLUMN.formatted(1))
        .with("peers", PEERS)
        .with("self_shows_peer", SHOWS.formatted("_self", "peer"))
        .with("shows_all", SHOWS_ALL.formatted("shown"))
        .with("is_all_shown", SHOWS_ALL.formatted(SHOWS.formatted("peer", "_self")))
        .with("is_result", IS_RESULT)
        .with("word", WORD)
        .with("type", TYPE)
        .with("is_creation", IS_CREATION)
        .with("values", array(columns, column -> hashes(table, column)))
        .with("states", array(columns, column -> state(table, column)))
        .with(
            "words",
            "CAST(%s AS Array(Array(String)))"
                .formatted(array(columns, column -> Literals.of(EventWords.naming(table, column)))))
        .with("max_tie", String.valueOf(MAX_TIE))
        .with("tie", tie)
        .with("id", id)
        .with("is_tied", isTied)
        .with("rows", rows);
  }

  /** Like {@link #of}, for rows that have no ties. ClickHouse plans it several times faster. */
  static Sql withoutTies(Sql rows) {
    return Sql.of("SELECT *, toUInt16(0) AS _place, _own_order AS _order FROM (${rows})")
        .with("rows", rows);
  }

  private static String hashes(TypedTable table, TypedColumn column) {
    String hashes =
        (column.array()
                ? "if(length(%1$s) > 100, [cityHash64(toString(%1$s))], arrayMap(v -> ifNull(cityHash64(v), 0), %1$s))"
                : "[ifNull(cityHash64(%s), 0)]")
            .formatted(column.storedName());
    return table.state().partial()
        ? "if(%s OR %s > 0, %s, [1])".formatted(column.presenceName(), column.valueCount(), hashes)
        : hashes;
  }

  private static String state(TypedTable table, TypedColumn column) {
    return EventWords.isState(table, column) && column.type().equals("String") && !column.array()
        ? "ifNull(left(%s, 100), '')".formatted(column.storedName())
        : "''";
  }

  private static String snakeCase(String text) {
    return "replaceRegexpAll(lower(%s), '[^a-z0-9]+', '_')".formatted(text);
  }

  private static String array(List<TypedColumn> columns, Function<TypedColumn, String> element) {
    return columns.stream().map(element).toList().toString();
  }
}
