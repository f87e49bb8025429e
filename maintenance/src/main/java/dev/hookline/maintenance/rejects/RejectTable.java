package dev.hookline.maintenance.rejects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.EventIdentity;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import dev.hookline.maintenance.erasure.ErasureFilter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Reads rejected events, and records whether an operator has replayed or dropped them. Failures are
 * thrown as {@link HooklineException}.
 */
public final class RejectTable {

  /** The state of a reject whose event was written to Kafka again, or is already stored. */
  static final String REPLAYED = "replayed";

  static final String DROPPED = "dropped";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String FIND =
      """
      SELECT kafka_partition, kafka_offset, state, reason, detail, org, source, event_id, event_type,
          delivery_id, hook_id, toUnixTimestamp64Milli(received_at) AS received_at_millis,
          content_hash, payload_size, topic_id, payload_expired, count() OVER () AS total
      FROM ${selected}""";

  private static final String COUNTED_HASHES =
      """
      SELECT concat(org, ':', source, ':', event_id) AS identity, content_hash FROM v_events
      WHERE event_id IN {event_ids:Array(String)}""";

  /** The number of event ids that fit into one query parameter, at up to 255 characters each. */
  private static final int MAX_IDS = 250;

  private static final String COUNTED_PAYLOAD =
      """
      SELECT payload FROM normalized_events
      PREWHERE org = {org:String} AND source = {source:String} AND event_id = {event_id:String}
      WHERE payload IS NOT NULL ORDER BY version DESC LIMIT 1""";

  private static final String PAYLOAD =
      """
      SELECT payload FROM v_rejected_events_with_payloads
      WHERE topic = {topic:String} AND topic_id = {topic_id:String} AND payload IS NOT NULL
          AND kafka_partition = {partition:Int64} AND kafka_offset = {offset:Int64}
      LIMIT 1""";

  private final ClickHouseClient clickHouse;
  private final Consumer<String> warnings;

  /**
   * Creates an instance for the rejects in the client's database.
   *
   * @param clickHouse needs write access only to drop or replay rejects
   */
  public RejectTable(ClickHouseClient clickHouse, Consumer<String> warnings) {
    this.clickHouse = clickHouse;
    this.warnings = warnings;
  }

  /**
   * Returns the selected rejects, and warns if there are more than the filter's limit. Fails if an
   * id in the filter matches no reject.
   */
  public List<RejectRow> find(RejectFilter filter) {
    List<RejectRow> rows = select(filter);
    Set<String> found = rows.stream().map(RejectRow::id).collect(Collectors.toSet());
    for (String id : filter.ids()) {
      if (!found.contains(id)) {
        throw HooklineException.error("no reject " + id + " matches: see 'hookline rejects list'");
      }
    }
    return rows;
  }

  /** Like {@link #find}, but ignores ids that match no reject. */
  List<RejectRow> select(RejectFilter filter) {
    List<RejectRow> rows = new ArrayList<>();
    AtomicLong total = new AtomicLong();
    clickHouse.forEachRow(
        filter.bindTo(FIND),
        row -> {
          total.set(row.remove("total").asLong());
          rows.add(JSON.convertValue(row, RejectRow.class));
        });
    if (filter.ids().isEmpty() && total.get() > rows.size()) {
      warnings.accept(
          "only %s of %s rejects: raise --limit, or narrow by --reason or --org"
              .formatted(rows.size(), total));
    }
    return rows;
  }

  /**
   * Returns the content hashes of the stored events with these identities, keyed by identity. An
   * identity without a stored event has no entry.
   */
  Map<String, String> countedHashes(Collection<String> identities) {
    record Row(String identity, String contentHash) {}
    // A damaged record can have any text as its id.
    List<String> ids =
        identities.stream()
            .map(identity -> identity.replaceFirst("[^:]*:[^:]*:", ""))
            .filter(EventIdentity::isEventId)
            .toList();
    Map<String, String> hashes = new HashMap<>();
    for (int start = 0; start < ids.size(); start += MAX_IDS) {
      clickHouse.forEach(
          Sql.of(COUNTED_HASHES)
              .bind("event_ids", ids.subList(start, Math.min(ids.size(), start + MAX_IDS))),
          Row.class,
          row -> hashes.put(row.identity(), row.contentHash()));
    }
    return hashes;
  }

  /** Returns the payload of the stored event with this identity; empty if none is stored. */
  Optional<String> countedPayload(EventIdentity identity) {
    Sql sql =
        Sql.of(COUNTED_PAYLOAD)
            .bind("org", identity.org())
            .bind("source", identity.source())
            .bind("event_id", identity.eventId());
    return clickHouse.strings(sql).stream().findFirst();
  }

  /**
   * Returns the reject's body from ClickHouse, or from Kafka if ClickHouse has none. Empty if
   * neither has it, if it contains an erased string, or if the worker's payload retention has
   * deleted it from ClickHouse.
   */
  public Optional<String> body(RejectRow reject, KafkaConfig kafka, ErasureFilter erasures) {
    if (reject.payloadExpired()) {
      return Optional.empty();
    }
    return payload(reject)
        .or(() -> bodyInKafka(reject, kafka))
        .filter(body -> !erasures.isErased(reject.source(), body));
  }

  private static Optional<String> bodyInKafka(RejectRow reject, KafkaConfig kafka) {
    try (WebhookLog log = new WebhookLog(kafka)) {
      return RejectedRecordFinder.find(log, reject)
          .map(WireRecord::value)
          .map(body -> new String(body, UTF_8));
    }
  }

  /** Returns the stored payload; empty if there is none. */
  Optional<String> payload(RejectRow reject) {

    Sql sql =
        Sql.of(PAYLOAD)
            .bind("topic", Topics.WEBHOOK_EVENTS)
            .bind("topic_id", reject.topicId())
            .bind("partition", reject.kafkaPartition())
            .bind("offset", reject.kafkaOffset());
    return clickHouse.strings(sql).stream().findFirst();
  }

  /**
   * Marks the selected rejects as dropped, except those already replayed, and returns the marked
   * ones.
   */
  public List<RejectRow> drop(RejectFilter filter) {
    List<RejectRow> rejects =
        find(filter).stream().filter(reject -> !reject.state().equals(REPLAYED)).toList();
    mark(rejects, DROPPED);
    return rejects;
  }

  /** Records the decision {@link #REPLAYED} or {@link #DROPPED} in one insert. It is idempotent. */
  void mark(List<RejectRow> rejects, String decision) {
    if (rejects.isEmpty()) {
      return;
    }
    StringBuilder rows = new StringBuilder();
    for (RejectRow reject : rejects) {
      ObjectNode row =
          JSON.createObjectNode()
              .put("topic", Topics.WEBHOOK_EVENTS)
              .put("topic_id", reject.topicId())
              .put("kafka_partition", reject.kafkaPartition())
              .put("kafka_offset", reject.kafkaOffset())
              .put("reason", reject.reason())
              .put("event_id", reject.eventId())
              .put("decision", decision);
      rows.append(row).append('\n');
    }
    clickHouse.insert("reject_decisions", "JSONEachRow", rows.toString().getBytes(UTF_8));
  }
}
