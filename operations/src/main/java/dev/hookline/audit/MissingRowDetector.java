package dev.hookline.audit;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.OffsetRanges.Range;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.contract.DecodeResult;
import dev.hookline.contract.EventIdentity;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Looks for Kafka records in the given offset ranges that have no row. It is cheap enough to run
 * every few seconds: it reads no payload from ClickHouse, and reads Kafka only if an offset has no
 * row. False positives are possible, because the job may be about to insert the row. Not
 * thread-safe.
 */
final class MissingRowDetector {

  private record Offset(int partition, long offset) {}

  private final ClickHouseClient clickHouse;

  /**
   * The offsets that are known to have no row because the job dropped them as duplicates. Only
   * offsets within the most recently checked ranges are kept.
   */
  private final Set<Offset> duplicates = new HashSet<>();

  MissingRowDetector(ClickHouseClient clickHouse) {
    this.clickHouse = clickHouse;
  }

  /**
   * Returns whether a record's row is missing. Rejected records and duplicates of stored events
   * need no row. One call examines at most {@link AuditQueries#MAX_EVENT_IDS} offsets without a
   * row.
   */
  boolean anyIn(WebhookLog log, OffsetRanges offsets) {
    duplicates.removeIf(known -> !offsets.contains(known.partition, known.offset));
    if (offsets.size() == 0) {
      return false;
    }
    AuditQueries queries = new AuditQueries(offsets);
    Set<Offset> absent = withoutRow(queries, offsets);
    if (absent.isEmpty()) {
      return false;
    }
    List<EventIdentity> identities = new ArrayList<>();
    log.read(
        around(absent),
        record -> {
          if (absent.contains(new Offset(record.partition(), record.offset()))
              && Audit.decode(record) instanceof DecodeResult.Decoded decoded) {
            identities.add(decoded.record().identity());
          }
        },
        read -> {});
    if (identities.size() < absent.size()) {
      return true;
    }
    Set<String> missing = new HashSet<>();
    identities.forEach(identity -> missing.add(identity.toString()));
    for (Sql lookup :
        queries.rowsWithIds(identities.stream().map(EventIdentity::eventId).toList())) {
      clickHouse.forEach(lookup, EventRow.class, row -> missing.remove(row.identity()));
    }
    if (missing.isEmpty()) {
      duplicates.addAll(absent);
    }
    return !missing.isEmpty();
  }

  /**
   * Returns up to {@link AuditQueries#MAX_EVENT_IDS} offsets that have neither a row nor a reject,
   * and are not known to be duplicates.
   */
  private Set<Offset> withoutRow(AuditQueries queries, OffsetRanges offsets) {
    Set<Offset> explained = new HashSet<>(duplicates);
    clickHouse.forEach(queries.storedOffsets(), Offset.class, explained::add);
    Set<Offset> absent = new HashSet<>();
    offsets
        .ranges()
        .forEach(
            (partition, range) -> {
              for (long at = range.from();
                  at < range.to() && absent.size() < AuditQueries.MAX_EVENT_IDS;
                  at++) {
                if (!explained.contains(new Offset(partition, at))) {
                  absent.add(new Offset(partition, at));
                }
              }
            });
    return absent;
  }

  private static OffsetRanges around(Set<Offset> offsets) {
    Map<Integer, Range> ranges = new HashMap<>();
    for (Offset record : offsets) {
      ranges.merge(
          record.partition,
          new Range(record.offset, record.offset + 1),
          (a, b) -> new Range(Math.min(a.from(), b.from()), Math.max(a.to(), b.to())));
    }
    return new OffsetRanges(ranges);
  }
}
