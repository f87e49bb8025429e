package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the repositories of one organisation and provider that have new pushes or commits. */
public final class PushWatcher {
  private static final String REPOSITORIES =
      "SELECT DISTINCT repo_id FROM %s AND org = {org:String} AND source = {source:String}";

  private final ClickHouseClient clickHouse;
  private final String org;
  private final String source;
  private Position position = Position.START;

  /** Creates a watcher without sending a query. */
  public PushWatcher(ClickHouseClient clickHouse, String org, String source) {
    this.clickHouse = clickHouse;
    this.org = org;
    this.source = source;
  }

  /**
   * Returns the ids of the repositories with inserts since the last successful poll. All rows count
   * as new at first, and whenever rows may have vanished. Without inserts, it reads only metadata.
   */
  public Set<Long> poll() {
    Position next = new InsertLog(clickHouse).position();
    Position from = next.continues(position) ? position : Position.START;
    Set<Long> repoIds = new HashSet<>();
    for (String table : List.of("pushes", "commits")) {
      if (next.hasNewRows(from, table)) {
        Sql query = Conditions.format(REPOSITORIES, next.newRows(from, table));
        clickHouse.rows(
            query.bind("org", org).bind("source", source), row -> repoIds.add(row.get(0).asLong()));
      }
    }
    position = next;
    return repoIds;
  }
}
