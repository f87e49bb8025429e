package dev.hookline.tables.aggregate;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.tables.typed.PreviousValues;

/**
 * The SQL that orders a tie, which is the rows of one object with the same version and time, by
 * their {@link PreviousValues}.
 *
 * <p>An update leads from one state of the object to another, and a creation leads to the first
 * state. The final state is therefore the one that is reached more often than it is left, whatever
 * the order of arrival. A state consists of the fields that some update of the tie has changed,
 * because senders change other fields, such as signed URLs, without saying so. If an update is
 * missing or an old value is redacted, several states look final. The later type then wins, and
 * within a type the state with the most final values.
 *
 * <p>A change that is reported twice makes its state look final too. Among such states, one that is
 * still final if each change counts once is therefore preferred.
 *
 * <p>Any other event takes part only if its whole object is what an update has replaced. A
 * cancellation that resets a field would otherwise seem to precede the update of that field.
 */
final class ChangeOrder {
  /** Each row gets the states of its whole tie, so a larger tie would need too much memory. */
  private static final int MAX_TIE = 100;

  /**
   * A new row can change the order within its tie. The size of the tie therefore comes first, so
   * that the new ranks replace all stored ones.
   */
  private static final String ORDERED_ROWS =
      """
      SELECT *, bitShiftLeft(toUInt128(_tie), 60) + bitShiftLeft(_tie_size, 30)
          + row_number() OVER (PARTITION BY ${tie} ORDER BY _may_be_last, ${type_position}, _is_likely_last, ${otherwise}) AS _own_order
      FROM (
          SELECT *, NOT (_is_update OR _is_creation OR _is_replaced) AS _is_unrelated,
              _is_unrelated OR _finality - _is_creation >= maxIf(_finality, _is_update) OVER (PARTITION BY ${tie}) AS _may_be_last,
              _is_unrelated OR _final_values - _is_creation >= maxIf(_final_values, _is_update) OVER (PARTITION BY ${tie}) AS _is_likely_last
          FROM (
              SELECT * EXCEPT (_after, _before, _balance, _steps, _replaced), has(_replaced, cityHash64(_after[1], _rest)) AS _is_replaced,
                  has(arrayFilter((value, n) -> n > 0, _balance.1, _balance.2) AS _final, _after[1])
                      * (1 + (countEqual(_steps.2, _after[1]) > countEqual(_steps.1, _after[1]))) AS _finality,
                  length(arrayIntersect(_final, _after)) AS _final_values
              FROM (${balances})))""";

  private static final String BALANCES =
      """
      SELECT *,
          sumMapIf(arrayConcat(_after, _before), arrayConcat(
                  arrayWithConstant(length(_after), toInt32(1)), arrayWithConstant(length(_before), -toInt32(_is_update))),
              _is_small AND (_is_update OR _is_creation)) OVER (PARTITION BY ${tie}) AS _balance,
          groupUniqArrayIf((_before[1] * _is_update, _after[1]), _is_small AND (_is_update OR _is_creation))
              OVER (PARTITION BY ${tie}) AS _steps,
          groupArrayIf(cityHash64(_before[1], _rest), _is_small AND _is_update) OVER (PARTITION BY ${tie}) AS _replaced
      FROM (
          SELECT * EXCEPT (${fields}, ${changes}, _changed), _tie_size <= ${max_tie} AS _is_small,
              notEmpty(${changes}) AS _is_update,
              endsWith(event_type, '.created') AND notEmpty(${fields}) AND NOT _is_update AS _is_creation,
              ${after} AS _after, ${before} AS _before,
              arraySum((k, v) -> intHash64(k) * v * NOT has(_changed, k), mapKeys(${fields}), mapValues(${fields})) AS _rest
          FROM (
              SELECT *, count() OVER (PARTITION BY ${tie}) AS _tie_size,
                  groupUniqArrayArray(256)(mapKeys(${changes})) OVER (PARTITION BY ${tie} ORDER BY ${otherwise}
                      ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING) AS _changed
              FROM (${rows})))""";

  /** A number for the state as a whole, and then one for the value of each of its fields. */
  private static final String STATE =
      "arrayMap(state -> arrayPushFront(state, cityHash64(state)), [arrayMap(k -> toUInt64(k) * 65536 + toUInt16(%s), _changed)])[1]";

  private ChangeOrder() {}

  /**
   * Adds the column {@code _own_order} to rows that have the column {@code _tie}.
   *
   * @param rows must have all rows of each tie
   * @param tie the columns that are equal within a tie
   * @param otherwise the order of the rows that neither the payloads nor the types tell apart
   * @return a query in which the caller fills in {@code type_position}
   */
  static Sql of(Sql rows, String tie, String otherwise) {
    return Sql.of(ORDERED_ROWS)
        .with("balances", BALANCES)
        .with("after", STATE.formatted("${fields}[k]"))
        .with("before", STATE.formatted("${fields}[k] + ${changes}[k]"))
        .with("fields", PreviousValues.FIELDS)
        .with("changes", PreviousValues.CHANGES)
        .with("max_tie", String.valueOf(MAX_TIE))
        .with("tie", tie)
        .with("otherwise", otherwise)
        .with("rows", rows);
  }
}
