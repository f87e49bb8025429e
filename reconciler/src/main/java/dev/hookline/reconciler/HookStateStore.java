package dev.hookline.reconciler;

import static dev.hookline.clients.JsonObjects.object;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Consumer;

/**
 * Stores one hook's reconciliation state in ClickHouse: the checked period and the missed
 * deliveries. The tables are append-only, so a reconciler may be killed at any point, and several
 * may run at once.
 */
record HookStateStore(ClickHouseClient writer, String org, String source, String hook) {

  /** A delivery as listed by GitHub's or GitLab's API. */
  interface Entry {
    String eventId();

    Instant deliveredAt();
  }

  /**
   * The period in which the provider's deliveries were compared with the stored events.
   *
   * @param completeUntil the time up to which no delivery is missing
   */
  record Check(Instant from, Instant until, Instant completeUntil) {}

  /**
   * Starts a run by recording which missed deliveries have arrived in the meantime. Returns the
   * previous run's {@link Check} to continue from, or empty on the first run. If that check ended
   * before {@code keptFrom}, the deliveries in between can no longer be listed, so it reports a
   * problem and returns empty.
   *
   * @param keptFrom the oldest time for which the provider still lists deliveries
   */
  Optional<Check> resume(Instant keptFrom, Consumer<String> problems) {
    recordArrivals();
    Optional<Check> lastCheck = lastCheck();
    if (lastCheck.isPresent() && lastCheck.get().until().isBefore(keptFrom)) {
      problems.accept(
          "hook %s was not checked since %s, and the provider no longer lists that time; backfill the gap (docs/connect/gaps.md#missed-deliveries)"
              .formatted(hook, lastCheck.get().until()));
      return Optional.empty();
    }
    return lastCheck;
  }

  private Optional<Check> lastCheck() {
    String sql =
        """
        SELECT complete_from AS `from`, checked_until AS until, complete_until FROM v_completeness
        WHERE org = {org:String} AND source = {source:String} AND hook = {hook:String}""";
    return writer.list(ofHook(sql), Check.class).stream().findFirst();
  }

  /**
   * Calls the consumer with the id of each event of this organisation and source that was received
   * since the given time. An id may repeat, because the query omits {@code FINAL} for speed.
   */
  void forEachReceivedSince(Instant since, Consumer<String> eventIds) {
    String received =
        """
        SELECT event_id FROM normalized_events
        WHERE org = {org:String} AND source = {source:String} AND received_at >= {since:DateTime64(3, 'UTC')}""";
    writer.forEach(ofHook(received).bind("since", since), String.class, eventIds);
  }

  /**
   * Returns the event ids of the deliveries since the given time that were recorded as missed and
   * have still not arrived, oldest first.
   */
  List<String> missingSince(Instant since) {
    return writer.strings(
        ofHook(
                """
            SELECT event_id FROM v_missed_deliveries
            WHERE org = {org:String} AND source = {source:String} AND hook = {hook:String} AND NOT arrived
                AND delivered_at >= {since:UInt32}
            ORDER BY delivered_at""")
            .bind("since", since.getEpochSecond()));
  }

  /**
   * Records the {@code arrived} state for each missed delivery whose event is now stored, so that
   * {@code v_missed_deliveries} no longer has to look that event up.
   */
  private void recordArrivals() {
    writer.execute(
        ofHook(
            """
            INSERT INTO missed_deliveries SELECT org, source, hook, event_id, 'arrived', delivered_at
            FROM v_missed_deliveries
            WHERE org = {org:String} AND source = {source:String} AND hook = {hook:String} AND arrived
                AND event_id NOT IN (
                    SELECT event_id FROM missed_deliveries
                    WHERE org = {org:String} AND source = {source:String} AND hook = {hook:String} AND step = 'arrived')"""));
  }

  /**
   * Records the state of missed deliveries: {@code found}, {@code redelivered} or {@code arrived}.
   */
  void add(String step, Collection<? extends Entry> deliveries) {
    StringJoiner rows = new StringJoiner("\n");
    for (Entry delivery : deliveries) {
      rows.add(
          newRow()
              .put("event_id", delivery.eventId())
              .put("step", step)
              .put("delivered_at", delivery.deliveredAt().getEpochSecond())
              .toString());
    }
    if (!deliveries.isEmpty()) {
      writer.insert("missed_deliveries", "JSONEachRow", rows.toString().getBytes(UTF_8));
    }
  }

  void addCheck(Instant from, Instant until, Instant keptFrom) {
    ObjectNode row =
        newRow()
            .put("checked_from", from.getEpochSecond())
            .put("checked_until", until.getEpochSecond())
            .put("kept_from", keptFrom.getEpochSecond());
    writer.insert("hook_checks", "JSONEachRow", row.toString().getBytes(UTF_8));
  }

  private ObjectNode newRow() {
    return object("org", org, "source", source, "hook", hook);
  }

  private Sql ofHook(String sql) {
    return Sql.of(sql).bind("org", org).bind("source", source).bind("hook", hook);
  }
}
