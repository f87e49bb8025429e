package dev.hookline.worker.rule;

import dev.hookline.alerts.RuleQuery;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What the result of a rule depends on. A rule is not run again while its inputs are equal.
 *
 * @param tableVersions of the tables that the rule reads
 * @param clockTick stands for {@code now()}, and for any source that has no parts
 */
record RuleInputs(Map<String, String> tableVersions, long clockTick) {

  private static final long MAX_TICK_SECONDS = 60;

  /** A cause that only the clock reveals must be found long before it expires. */
  private static final long MIN_TICKS_BEFORE_EXPIRY = 12;

  /** Each insert, mutation and truncation changes the names of a table's parts. */
  private static final Sql TABLE_VERSIONS =
      Sql.of(
          """
      SELECT table, toString(sum(cityHash64(name, modification_time))) AS version FROM system.parts
      WHERE database = currentDatabase() AND active GROUP BY table""");

  /** Returns a version of each table. Read the versions before the rule runs. */
  static Map<String, String> tableVersions(ClickHouseClient clickHouse) {
    record Row(String table, String version) {}
    return clickHouse.list(TABLE_VERSIONS, Row.class).stream()
        .collect(Collectors.toMap(Row::table, Row::version));
  }

  static RuleInputs of(RuleQuery query, Map<String, String> allVersions, Instant until) {
    Map<String, String> versions = new HashMap<>(allVersions);
    versions.keySet().removeIf(table -> !query.mayRead(table));
    long tickSeconds =
        Math.min(MAX_TICK_SECONDS, query.rule().expire().toSeconds() / MIN_TICKS_BEFORE_EXPIRY);
    return new RuleInputs(versions, until.getEpochSecond() / tickSeconds);
  }
}
