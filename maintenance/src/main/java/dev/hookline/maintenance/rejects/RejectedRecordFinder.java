package dev.hookline.maintenance.rejects;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.Headers;
import dev.hookline.contract.WireRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the original records of rejects in Kafka. */
final class RejectedRecordFinder {

  private RejectedRecordFinder() {}

  /**
   * Returns the Kafka record at the reject's offset. Empty if Kafka no longer has it, or if the
   * offset now holds a different record, as after the topic was recreated.
   *
   * @throws dev.hookline.clients.HooklineException if Kafka does not respond
   */
  static Optional<WireRecord> find(WebhookLog log, RejectRow reject) {
    if (!log.now().contains(reject.kafkaPartition(), reject.kafkaOffset())) {
      return Optional.empty();
    }
    List<WireRecord> found = new ArrayList<>();
    var range = new OffsetRanges.Range(reject.kafkaOffset(), reject.kafkaOffset() + 1);
    log.read(
        new OffsetRanges(Map.of(reject.kafkaPartition(), range)),
        record -> found.add(WebhookLog.toWireRecord(record)),
        progress -> {});
    return found.stream().filter(wire -> belongsTo(reject, wire)).findFirst();
  }

  private static boolean belongsTo(RejectRow reject, WireRecord wire) {
    String key = text(wire.key());
    String hash = text(wire.headers().get(Headers.CONTENT_HASH));
    // If the record's key did not match its headers, the row has the whole key as its event id.
    return (key.equals(reject.identity()) || key.equals(reject.eventId()))
        && (reject.contentHash().isEmpty() || hash.equals(reject.contentHash()));
  }

  private static String text(byte @Nullable [] bytes) {
    return bytes == null ? "" : new String(bytes, UTF_8);
  }
}
