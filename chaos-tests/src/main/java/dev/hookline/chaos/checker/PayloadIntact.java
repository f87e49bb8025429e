package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.standalone.traffic.DeliverySpec;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Checks each row's content hash, payload, size and event type against what was sent. */
public final class PayloadIntact implements Checker {

  @Override
  public List<Violation> check(Observations observed) {
    Map<String, Set<String>> differences = new TreeMap<>();
    for (List<EventRow> rows : List.of(observed.tables().events(), observed.tables().physical())) {
      for (EventRow row : rows) {
        Set<String> texts = differences.computeIfAbsent(row.identity(), id -> new TreeSet<>());
        observed.history().spec(row.identity()).ifPresent(spec -> compare(spec, row, texts));
      }
    }
    return differences.entrySet().stream()
        .filter(entry -> !entry.getValue().isEmpty())
        .map(entry -> violation(entry.getKey(), String.join("; ", entry.getValue())))
        .toList();
  }

  private static void compare(DeliverySpec spec, EventRow row, Set<String> texts) {
    compare("content_hash", spec.bodyHash(), row.contentHash(), texts);
    compare("SHA-256 of payload", spec.payloadHash(), row.payloadHash(), texts);
    compare("payload_size", spec.payloadBytes(), row.payloadSize(), texts);
    compare("event_type", spec.eventType(), row.eventType(), texts);
  }

  private static void compare(String field, Object sent, Object stored, Set<String> texts) {
    if (!sent.equals(stored)) {
      texts.add(field + " was sent as '" + sent + "' and stored as '" + stored + "'");
    }
  }
}
