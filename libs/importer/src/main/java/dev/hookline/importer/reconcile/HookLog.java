package dev.hookline.importer.reconcile;

import static dev.hookline.importer.Payloads.object;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads and writes one hook's reconciliation state. The tables are append-only. So a reconciler may
 * be killed at any point, and several may run at once.
 */
record HookLog(ClickHouseClient writer, String org, String hook) {

  /** Deliveries were compared from one time until another. */
  record Check(Instant from, Instant until, Instant completeUntil) {}

  Optional<Check> lastCheck() {
    List<Check> checks = new ArrayList<>();
    writer.rows(
        "SELECT toUInt32(complete_from), toUInt32(checked_until), toUInt32(complete_until) FROM v_completeness WHERE "
            + ofHook(),
        row ->
            checks.add(new Check(instant(row.get(0)), instant(row.get(1)), instant(row.get(2)))));
    return checks.stream().findFirst();
  }

  void forEachReceivedSince(Instant since, Consumer<String> eventIds) {
    writer.rows(
        "SELECT event_id FROM v_events WHERE org = '%s' AND source = 'github' AND received_at >= toDateTime(%s)"
            .formatted(org, since.getEpochSecond()),
        row -> eventIds.accept(row.get(0).asText()));
  }

  /** The ids of the missed deliveries that have not arrived, the oldest first. */
  List<String> missing() {
    List<String> ids = new ArrayList<>();
    writer.rows(
        "SELECT event_id FROM v_missed_deliveries WHERE NOT arrived AND "
            + ofHook()
            + " ORDER BY delivered_at",
        row -> ids.add(row.get(0).asText()));
    return ids;
  }

  /**
   * Records the missed deliveries that have arrived, so that the views no longer search the events
   * for them.
   */
  void recordArrivals() {
    writer.text(
        """
        INSERT INTO missed_deliveries SELECT org, source, hook, event_id, 'arrived', delivered_at
        FROM v_missed_deliveries WHERE arrived AND %1$s
            AND event_id NOT IN (SELECT event_id FROM missed_deliveries WHERE step = 'arrived' AND %1$s)
        """
            .formatted(ofHook()),
        "TSV");
  }

  /** Adds a step of missed deliveries: found, redelivered or arrived. */
  void add(String step, Collection<ListedDelivery> deliveries) {
    insert(
        "missed_deliveries",
        deliveries.stream()
            .map(
                delivery ->
                    object(
                        "event_id",
                        delivery.guid(),
                        "step",
                        step,
                        "delivered_at",
                        delivery.first().getEpochSecond()))
            .toList());
  }

  void addCheck(Instant from, Instant until, Instant keptFrom) {
    insert(
        "hook_checks",
        List.of(
            object(
                "checked_from",
                from.getEpochSecond(),
                "checked_until",
                until.getEpochSecond(),
                "kept_from",
                keptFrom.getEpochSecond())));
  }

  private void insert(String table, List<ObjectNode> rows) {
    if (!rows.isEmpty()) {
      String lines =
          rows.stream()
              .map(row -> row.put("org", org).put("source", "github").put("hook", hook).toString())
              .collect(Collectors.joining("\n"));
      writer.text(
          "INSERT INTO " + table + " SETTINGS async_insert = 0 FORMAT JSONEachRow\n" + lines,
          "TSV");
    }
  }

  private String ofHook() {
    return "org = '%s' AND source = 'github' AND hook = '%s'".formatted(org, hook);
  }

  private static Instant instant(JsonNode seconds) {
    return Instant.ofEpochSecond(seconds.asLong());
  }
}
