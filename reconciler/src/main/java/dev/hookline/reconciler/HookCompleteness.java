package dev.hookline.reconciler;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.List;

/**
 * The period in which all deliveries of one hook have arrived. It is a row of the {@code
 * v_completeness} view, which documents the columns.
 */
public record HookCompleteness(
    String org,
    String source,
    String hook,
    Instant from,
    Instant until,
    long missing,
    long redelivered,
    long expired) {

  /** Reads the row of each hook that was ever reconciled. */
  public static List<HookCompleteness> read(ClickHouseClient clickHouse) {
    String sql =
        """
        SELECT org, source, hook, complete_from AS `from`, complete_until AS until, missing, redelivered, expired
        FROM v_completeness ORDER BY org, source, hook""";
    return clickHouse.list(Sql.of(sql), HookCompleteness.class);
  }

  public String text() {
    String line =
        "%s hook %s of %s: complete from %s until %s, %s missing, %s redelivered"
            .formatted(source, hook, org, from, until, missing, redelivered);
    if (expired == 0) {
      return line;
    }
    return "%s; %s before %s have expired, so only an import can recover them"
        .formatted(line, expired, from);
  }

  /** Formats the row as JSON, with the view's column names. */
  public JsonNode json() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("org", org)
        .put("source", source)
        .put("hook", hook)
        .put("complete_from", from.toString())
        .put("complete_until", until.toString())
        .put("missing", missing)
        .put("redelivered", redelivered)
        .put("expired", expired);
  }
}
