package dev.hookline.schema;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a statement for one server into one for all replicas of a shard. The files, and so their
 * checksums, are the same for both.
 */
public final class ClusterDdl {

  /** The UUID keeps the table that RESTORE stages apart from the live one. */
  private static final String KEEPER_ARGUMENTS = "'/clickhouse/tables/{uuid}', '{replica}'";

  /** A server forgets a token after one hour by default. Kafka keeps its records for 7 days. */
  private static final String WINDOW =
      "replicated_deduplication_window = $1, replicated_deduplication_window_seconds = 604800";

  private static final Pattern LEADING_COMMENTS = Pattern.compile("\\A(?:\\s*--.*\n)*\\s*");
  private static final Pattern NEEDS_NO_CLUSTER = Pattern.compile("(SELECT|INSERT)\\b");

  /** Matches a statement up to the place of ON CLUSTER. */
  private static final Pattern HEAD =
      Pattern.compile(
          "CREATE (?:DATABASE|TABLE|USER|VIEW|MATERIALIZED VIEW) IF NOT EXISTS [\\w.]+"
              + "|DROP (?:TABLE|VIEW) IF EXISTS [\\w.`]+"
              + "|ALTER (?:TABLE|USER) [\\w.]+"
              + "|CREATE OR REPLACE VIEW [\\w.]+"
              + "|GRANT|REVOKE");

  private static final Pattern ENGINE =
      Pattern.compile("\\bENGINE = (\\w*MergeTree)(?:\\(([^)]*)\\))?");

  private ClusterDdl() {}

  /**
   * Adds ON CLUSTER, and replaces the engine and its deduplication window.
   *
   * @param cluster its name, which needs no escaping
   * @throws IllegalArgumentException if the statement is of an unknown form
   */
  public static String rewrite(String statement, String cluster) {
    String sql = LEADING_COMMENTS.matcher(statement).replaceFirst("");
    if (NEEDS_NO_CLUSTER.matcher(sql).lookingAt()) {
      return sql;
    }
    Matcher head = HEAD.matcher(sql);
    if (!head.lookingAt() || (sql.startsWith("CREATE TABLE") && !ENGINE.matcher(sql).find())) {
      throw new IllegalArgumentException(
          "ClusterDdl cannot rewrite this statement for replicas: "
              + sql.lines().findFirst().get());
    }
    String rest =
        ENGINE
            .matcher(sql.substring(head.end()))
            .replaceFirst(
                engine ->
                    "ENGINE = Replicated$1("
                        + KEEPER_ARGUMENTS
                        + (engine.group(2) == null || engine.group(2).isEmpty() ? ")" : ", $2)"))
            .replaceAll("\\bnon_replicated_deduplication_window = (\\d+)", WINDOW);
    return "%s ON CLUSTER '%s'%s".formatted(head.group(), cluster, rest);
  }
}
