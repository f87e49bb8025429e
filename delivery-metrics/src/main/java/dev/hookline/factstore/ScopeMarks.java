package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.factstore.Backlog.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state in which an update finds its scopes in ClickHouse, and the version that it will write.
 * It must be read before the scopes' objects.
 *
 * @param byScope the mark of each scope, which is its row in {@code fact_scopes}
 * @param version the version for the update's rows: the current time in microseconds, raised above
 *     all stored versions if necessary
 * @param tablesWithRows the tables that contain rows of these scopes
 */
record ScopeMarks(Map<Scope, Mark> byScope, long version, Set<String> tablesWithRows) {

  static final String TABLE = "fact_scopes";

  /** All tables that an update writes. */
  static final List<String> FACT_TABLES =
      Stream.concat(Stream.of(TABLE), FactTable.ALL.stream().map(FactTable::name)).toList();

  /**
   * A scope's row in {@code fact_scopes}.
   *
   * @param state {@code writing}, {@code written} or {@code failed}
   * @param checksum the checksum of the scope's fact rows, which {@link FactReadGuard} verifies
   */
  record Mark(String state, String error, long checksum) {
    static final Mark WRITING = new Mark("writing", "", 0);
    static final Mark EMPTY = written(0);

    private static final int MAX_ERROR_LENGTH = 1_000;

    static Mark written(long checksum) {
      return new Mark("written", "", checksum);
    }

    static Mark failed(String error, long checksum) {
      return new Mark(
          "failed", error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH)), checksum);
    }

    boolean isWritten() {
      return state.equals("written");
    }
  }

  private record MaxVersion(String table, long maxVersion) {}

  private record Row(String org, String scope, String state, String error, long checksum) {}

  private static final Sql NOW =
      Sql.of("SELECT 'now' AS table, toUInt64(toUnixTimestamp64Micro(now64(6))) AS max_version");

  static ScopeMarks read(ClickHouseClient clickHouse, List<Task> tasks) {
    Sql condition = condition(tasks.stream().map(Task::scope).toList());
    // The new version must exceed the stored ones even if the clock was set back. Once a scope has
    // been compared in full, its mark has the highest version, so an incremental update reads only
    // one row per fact table, to learn whether the table has any.
    boolean wereCompared = tasks.stream().allMatch(task -> task.ids().isComplete());
    List<Sql> maxima = new ArrayList<>(List.of(NOW));
    for (String table : FACT_TABLES) {
      String limit =
          wereCompared && !table.equals(TABLE) ? "LIMIT 1 SETTINGS max_block_size = 1" : "";
      String query =
          "SELECT '%s' AS table, max(version) AS max_version FROM (SELECT version FROM %s WHERE %s %s)";
      maxima.add(Conditions.format(query, table, table, condition, limit));
    }
    Map<String, Long> versions = new HashMap<>();
    clickHouse.forEach(
        Conditions.union(maxima),
        MaxVersion.class,
        row -> versions.put(row.table(), row.maxVersion()));
    versions.values().removeIf(version -> version == 0);
    Map<Scope, Mark> marks = new HashMap<>();
    String select = "SELECT org, scope, state, error, checksum FROM fact_scopes FINAL WHERE %s";
    for (Row row : clickHouse.list(Conditions.format(select, condition), Row.class)) {
      marks.put(
          new Scope(row.org(), row.scope()), new Mark(row.state(), row.error(), row.checksum()));
    }
    return new ScopeMarks(marks, Collections.max(versions.values()) + 1, versions.keySet());
  }

  /**
   * Returns the SQL condition that selects the rows of the given scopes. The list must not be
   * empty, and all its scopes must belong to one organisation.
   */
  static Sql condition(List<Scope> scopes) {
    return Sql.of("org = {org:String} AND scope IN {scopes:Array(String)}")
        .bind("org", scopes.get(0).org())
        .bind("scopes", scopes.stream().map(Scope::name).toList());
  }

  Mark of(Scope scope) {
    return byScope.getOrDefault(scope, Mark.EMPTY);
  }
}
