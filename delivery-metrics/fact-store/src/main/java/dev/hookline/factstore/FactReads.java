package dev.hookline.factstore;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;
import java.util.OptionalLong;

/**
 * Tells a reader whether it saw only whole updates, as an update is not atomic across tables. Call
 * {@link #begin}, run the query, and use its rows only if {@link #isConsistent}. The analyst's
 * client is enough.
 */
public final class FactReads {

  /** Every mark of a scope has a higher version than the one before. */
  private static final String MARKS =
      """
      SELECT countIf(state = 'writing') AS writing, toInt64(sum(version)) AS versions
      FROM fact_scopes FINAL WHERE org = {org:String}
      """;

  /** A paused writer's rows can arrive after the last mark of another writer. */
  private static final String MATCHES_MARKS =
      """
      SELECT sum(of_table) = (SELECT sum(checksum) FROM fact_scopes FINAL WHERE org = {org:String}) AS matches
      FROM (%s)""";

  private static final String CHECKSUM =
      "SELECT sum(bitXor(row_id, version)) AS of_table FROM %s FINAL WHERE org = {org:String}";

  private final ClickHouseClient clickHouse;

  /** Reads through this client. */
  public FactReads(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /** Returns the value for {@link #isConsistent}, or empty while an update is under way. */
  public OptionalLong begin(String org) {
    JsonNode marks = row(Sql.of(MARKS), org);
    return marks.path("writing").asLong() > 0
        ? OptionalLong.empty()
        : OptionalLong.of(marks.path("versions").asLong());
  }

  /** Returns whether the facts are those of finished updates, and the same as at {@link #begin}. */
  public boolean isConsistent(String org, long begin) {
    List<Sql> checksums =
        FactTable.ALL.stream().map(table -> Conditions.format(CHECKSUM, table.name())).toList();
    Sql query = Conditions.format(MATCHES_MARKS, Conditions.union(checksums));
    // In this order: a row that the query saw is either still there, or its repair has left a mark.
    return row(query, org).path("matches").asBoolean() && begin(org).equals(OptionalLong.of(begin));
  }

  private JsonNode row(Sql sql, String org) {
    return clickHouse.query(sql.bind("org", org)).at("/data/0");
  }
}
