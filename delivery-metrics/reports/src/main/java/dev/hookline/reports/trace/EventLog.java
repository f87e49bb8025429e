package dev.hookline.reports.trace;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.reports.query.ResultRow;
import java.util.List;
import java.util.Optional;

/** Finds deliveries among the stored events and the rejects of one organisation. */
public record EventLog(ClickHouseClient clickhouse, String org) {

  /** What events.js shows: the stored event, then its rejects, and the objects that it is about. */
  public record EventPage(
      List<ResultRow> deliveries, List<ResultRow> objects, boolean showsPayloads) {}

  // LIMIT BY does what FINAL would do, but only for the rows that the skip indexes find.
  private static final String DELIVERIES =
      """
      SELECT *, concat(source, ':', event_id) AS key FROM (
          SELECT source, event_type, event_id, delivery_id, received_at, payload_size, payload_expired,
              'stored' AS outcome, NULL AS reason, '' AS detail, '' AS state, '' AS reject_id,
              action, entity_id, erased, if(event_time_source = 'received', NULL, payload_time) AS happened_at
          FROM internal_events_unmerged WHERE org = {org:String} AND (${condition})
          ORDER BY version DESC LIMIT 1 BY source, event_type, payload_time, event_id
          UNION ALL
          SELECT source, event_type, event_id, delivery_id, received_at, payload_size, payload_expired,
              if(reason = 'identity_conflict', 'conflict', 'rejected'), reason, if({details:Bool}, detail, ''), state,
              concat(toString(kafka_partition), '/', toString(kafka_offset)), '', '', false, NULL
          FROM v_rejected_events WHERE org = {org:String} AND (${condition}))
      ORDER BY outcome = 'stored' DESC, received_at DESC, key LIMIT {limit:UInt32}
      """;

  /** Returns the deliveries with this event id or delivery id: the stored first, then the rest. */
  public List<ResultRow> find(String id, int limit) {
    return deliveries("event_id = {id:String} OR delivery_id = {id:String}", id, limit, false);
  }

  /** Reads the page of the key {@code source:event_id}. A reject's detail may quote its payload. */
  Optional<EventPage> page(String key, boolean showsPayloads) {
    String condition =
        "event_id = substring({id:String}, position({id:String}, ':') + 1) AND source = splitByChar(':', {id:String})[1]";
    List<ResultRow> rows = deliveries(condition, key, FactQueries.MAX_LISTED, showsPayloads);
    return rows.stream()
        .findFirst()
        .map(new FactQueries(clickhouse, org)::objectsOf)
        .map(objects -> new EventPage(rows, objects, showsPayloads));
  }

  /** Says what became of a delivery. It quotes no payload. */
  private static String summary(ResultRow delivery) {
    String state = delivery.text("state");
    String decision = state.equals("open") ? "" : " The reject was " + state + ".";
    return switch (delivery.text("reason")) {
      case "" ->
          delivery.json().path("happened_at").isNull()
              ? "Stored once. It has no readable time, so the time of receipt counts."
              : "Stored once.";
      case "identity_conflict" ->
          "A conflict, so not stored: another body with this id arrived earlier, and that one counts."
              + decision;
      case "window_expired" -> "Stored, but missing from the hourly metrics." + decision;
      default -> "Rejected as " + delivery.text("reason") + "." + decision;
    };
  }

  private List<ResultRow> deliveries(String condition, String id, int limit, boolean details) {
    Sql select = Sql.of(DELIVERIES).with("condition", condition).bind("org", org).bind("id", id);
    List<ResultRow> rows =
        ResultRow.query(clickhouse, select.bind("limit", limit).bind("details", details));
    rows.forEach(row -> ((ObjectNode) row.json()).put("summary", summary(row)));
    return rows;
  }
}
