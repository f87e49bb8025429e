package dev.hookline.clients.status;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.ClickHouseException;
import dev.hookline.clients.clickhouse.Sql;
import java.util.List;

/** Warns of own tables whose last refresh failed, if the user may read the refreshes. */
final class OwnTablesProbe {

  /** Selects only the name of each error, because its message can quote a payload. */
  private static final String FAILED_REFRESHES =
      """
      SELECT database || '.' || view AS name, extract(exception, '(?s).*[(]([A-Z_]{4,})[)]') AS error
      FROM system.view_refreshes
      WHERE database = currentDatabase() || '_own' AND exception != '' AND NOT startsWith(view, '_new_')
      ORDER BY name""";

  private record Failure(String name, String error) {}

  private OwnTablesProbe() {}

  static List<String> warnings(ClickHouseClient clickHouse) {
    try {
      return clickHouse.list(Sql.of(FAILED_REFRESHES), Failure.class).stream()
          .map(
              failure ->
                  "the table %s is out of date, because its refresh failed (%s); 'hookline migrate' repairs it or prints the error"
                      .formatted(failure.name(), failure.error()))
          .toList();
    } catch (ClickHouseException e) {
      return List.of();
    }
  }
}
