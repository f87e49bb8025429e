package dev.hookline.cli.rejects;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.contract.Topics;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads rejects and stores the decisions about them. Every method can throw {@link
 * HooklineException}.
 */
public final class RejectTable {

  /** The state of a reject whose event is in the log again, or has a row. */
  public static final String REPLAYED = "replayed";

  /** The state of a reject that was dropped. */
  public static final String DROPPED = "dropped";

  /** Within a partition this is the order of the log, which decides which duplicate counts. */
  private static final String ORDER_AND_LIMIT =
      " ORDER BY kafka_offset, kafka_partition, reason LIMIT ";

  private final ClickHouseClient clickHouse;

  private RejectTable(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /** Opens it as the auditor. */
  public static RejectTable forReading(Installation installation) {
    return new RejectTable(installation.auditor());
  }

  /** Opens it as the writer, who can also {@link #mark}. */
  public static RejectTable forWriting(Installation installation) {
    return new RejectTable(installation.requireWriter());
  }

  /** Returns the selected rejects. Fails if one of the filter's ids is not among them. */
  public List<RejectRow> find(RejectFilter filter) {
    List<RejectRow> rows = new ArrayList<>();
    clickHouse.rows(
        "SELECT " + RejectRow.COLUMNS + filter.sql() + ORDER_AND_LIMIT + filter.limit(),
        row -> rows.add(RejectRow.of(row)));
    Set<String> found = rows.stream().map(RejectRow::id).collect(Collectors.toSet());
    for (String id : filter.ids()) {
      if (!found.contains(id)) {
        throw HooklineException.error("no reject " + id + " matches: see 'hookline rejects list'");
      }
    }
    return rows;
  }

  /** Counts the rejects that match, also beyond the limit. */
  public long count(RejectFilter filter) {
    return Long.parseLong(clickHouse.text("SELECT count()" + filter.sql(), "TSV").strip());
  }

  /** Returns identity to content hash, for the selected rejects whose identity has a row. */
  Map<String, String> countedHashes(RejectFilter filter) {
    Map<String, String> hashes = new HashMap<>();
    clickHouse.rows(
        "SELECT concat(org, ':', source, ':', event_id), content_hash FROM v_events"
            + " WHERE (org, source, event_id) IN (SELECT org, source, event_id"
            + filter.sql()
            + ORDER_AND_LIMIT
            + filter.limit()
            + ")",
        row -> hashes.put(row.get(0).asText(), row.get(1).asText()));
    return hashes;
  }

  /** Returns the stored payload; empty if there is none, as for a body over 1 MiB. */
  public Optional<String> payload(RejectRow reject) {
    List<String> found = new ArrayList<>();
    clickHouse.forEachRow(
        "SELECT payload"
            + RejectFilter.of(reject.id()).sqlWithPayloads()
            + " AND topic_id = {topic:String} AND payload IS NOT NULL LIMIT 1",
        Map.of("topic", reject.topicId()),
        row -> found.add(row.path("payload").asText()));
    return found.stream().findFirst();
  }

  /** Stores {@link #REPLAYED} or {@link #DROPPED} in one insert. It is idempotent. */
  public void mark(List<RejectRow> rejects, String decision) {
    if (rejects.isEmpty()) {
      return;
    }
    StringBuilder insert =
        new StringBuilder(
            "INSERT INTO reject_decisions SETTINGS async_insert = 0 FORMAT JSONEachRow");
    for (RejectRow reject : rejects) {
      ObjectNode row =
          JsonNodeFactory.instance
              .objectNode()
              .put("topic", Topics.WEBHOOK_EVENTS)
              .put("topic_id", reject.topicId())
              .put("kafka_partition", reject.partition())
              .put("kafka_offset", reject.offset())
              .put("reason", reject.reason())
              .put("event_id", reject.eventId())
              .put("decision", decision);
      insert.append('\n').append(row);
    }
    clickHouse.text(insert.toString(), "TSV");
  }
}
