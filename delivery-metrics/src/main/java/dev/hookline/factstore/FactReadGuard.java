package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.OptionalLong;

/**
 * Detects whether a query on the fact tables saw a partly written update, which is possible because
 * updates are not atomic across tables. Call {@link #begin}, run the query, and use its rows only
 * if {@link #isConsistent} returns true. It needs only the read-only analyst user.
 */
public final class FactReadGuard {

  /**
   * Counts the scopes that are being written, and sums the versions of all scopes. Each write to a
   * scope raises its version, so the sum changes with every update.
   */
  private static final String MARKS =
      """
      SELECT countIf(state = 'writing') AS writing, toInt64(sum(version)) AS versions
      FROM fact_scopes FINAL WHERE org = {org:String}
      """;

  /**
   * Compares the checksum of the fact rows with the checksums in {@code fact_scopes}. This detects
   * late inserts, as from a worker that was paused while another worker updated the same scope.
   */
  private static final String MATCHES_MARKS =
      """
      SELECT sum(of_table) = (SELECT sum(checksum) FROM fact_scopes FINAL WHERE org = {org:String}) AS matches
      FROM (%s)""";

  private static final String CHECKSUM =
      "SELECT sum(bitXor(row_id, version)) AS of_table FROM %s FINAL WHERE org = {org:String}";

  private final ClickHouseClient clickHouse;

  public FactReadGuard(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /**
   * Returns a version of the organisation's facts to pass to {@link #isConsistent}, or empty while
   * an update is in progress.
   */
  public OptionalLong begin(String org) {
    JsonNode marks = row(Sql.of(MARKS), org);
    return marks.path("writing").asLong() > 0
        ? OptionalLong.empty()
        : OptionalLong.of(marks.path("versions").asLong());
  }

  /**
   * Returns whether the organisation's facts contain only finished updates, and have not changed
   * since the call of {@link #begin}.
   */
  public boolean isConsistent(String org, long begin) {
    List<Sql> checksums =
        FactTable.ALL.stream().map(table -> Conditions.format(CHECKSUM, table.name())).toList();
    Sql query = Conditions.format(MATCHES_MARKS, Conditions.union(checksums));
    // Check the checksums first and the versions last. A stray row that the query saw is then
    // either still there, or the update that removed it has changed a version.
    return row(query, org).path("matches").asBoolean() && begin(org).equals(OptionalLong.of(begin));
  }

  private JsonNode row(Sql sql, String org) {
    return clickHouse.query(sql.bind("org", org)).at("/data/0");
  }
}
