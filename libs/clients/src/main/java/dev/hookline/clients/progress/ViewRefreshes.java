package dev.hookline.clients.progress;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.util.List;
import java.util.Map;

/**
 * Reads when ClickHouse last refreshed our refreshable views. It ignores views that users have
 * added, which may refresh once a day.
 *
 * @param views the names of our views
 */
public record ViewRefreshes(ClickHouseClient clickHouse, List<String> views) {

  private static final String SQL =
      """
      SELECT toUnixTimestamp(now()) AS now,
          min(ifNull(toUnixTimestamp(last_success_time), 0)) AS oldest,
          max(ifNull(dateDiff('second', last_success_time, now()), uptime())) AS age
      FROM system.view_refreshes
      WHERE database = currentDatabase() AND has(splitByChar(',', {views:String}), view)
      """;

  /**
   * One reading. The times are epoch seconds, on ClickHouse's clock.
   *
   * @param oldestStart the start of the oldest last refresh; 0 if a view has had none
   * @param ageSeconds its age; the server's uptime if a view has had none
   */
  public record Reading(long now, long oldestStart, long ageSeconds) {}

  /** Queries the server. */
  public Reading read() {
    JsonNode row = clickHouse.query(SQL, Map.of("views", String.join(",", views))).at("/data/0");
    return new Reading(
        row.path("now").asLong(), row.path("oldest").asLong(), row.path("age").asLong());
  }
}
