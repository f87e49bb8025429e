package dev.hookline.sink.clickhouse.internal.check;

import com.clickhouse.client.api.query.GenericRecord;
import dev.hookline.sink.clickhouse.internal.client.QueryFailedException;
import dev.hookline.sink.clickhouse.internal.client.ServerConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Reads the query plan of a view's SELECT.
 *
 * <p>Plans are cached for a minute, because each takes the server about 30 ms and all tasks of a
 * starting job request the same ones. A cached plan can be stale only if the SELECT reads another
 * view that has changed.
 */
final class ViewPlan {
  /** The placeholder for the steps of a SELECT that the server rejects. */
  static final List<String> REJECTED = List.of("rejected");

  private static final Duration MAX_AGE = Duration.ofMinutes(1);
  private static final Map<String, ViewPlan> CACHE = new ConcurrentHashMap<>();

  private static final Pattern STEP = Pattern.compile("\"Node Type\": \"(\\w+)\"");

  /** Steps that process each row independently. An unknown step is assumed to combine rows. */
  private static final Pattern ROW_BY_ROW =
      Pattern.compile("Expression|Filter|ArrayJoin|ReadNothing|ReadFrom\\w*");

  private final List<String> combiningSteps;
  private final long readAtNanos = System.nanoTime();

  private ViewPlan(List<String> combiningSteps) {
    this.combiningSteps = combiningSteps;
  }

  /**
   * Returns the distinct steps that combine rows, such as {@code Aggregating} or {@code Limit}. If
   * there are none, the SELECT's result for a row does not depend on other rows.
   */
  static List<String> combiningSteps(ServerConnection server, String select)
      throws QueryFailedException, InterruptedException {
    CACHE.values().removeIf(ViewPlan::isExpired);
    String key = server.endpoint() + " " + select;
    ViewPlan cached = CACHE.get(key);
    if (cached == null) {
      cached = new ViewPlan(read(server, select));
      CACHE.put(key, cached);
    }
    return cached.combiningSteps;
  }

  private boolean isExpired() {
    return System.nanoTime() - readAtNanos > MAX_AGE.toNanos();
  }

  private static List<String> read(ServerConnection server, String select)
      throws QueryFailedException, InterruptedException {
    // Unoptimized, so that the plan does not depend on the table's current rows.
    StringBuilder plan = new StringBuilder();
    for (GenericRecord line : server.query("EXPLAIN json = 1, optimize = 0 " + select, Map.of())) {
      plan.append(line.getString("explain")).append('\n');
    }
    return STEP.matcher(plan)
        .results()
        .map(step -> step.group(1))
        .filter(step -> !ROW_BY_ROW.matcher(step).matches())
        .distinct()
        .toList();
  }
}
