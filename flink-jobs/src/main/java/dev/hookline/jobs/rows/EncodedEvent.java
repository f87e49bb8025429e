package dev.hookline.jobs.rows;

import dev.hookline.contract.ContentType;
import dev.hookline.contract.EventIdentity;
import dev.hookline.jobs.metrics.Contribution;
import dev.hookline.provider.NormalizedEvent.Receipt;
import dev.hookline.provider.custom.CustomSources;
import dev.hookline.sink.clickhouse.RowWriter;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An event whose rows have been validated and encoded in RowBinary, together with the values that
 * later operators need. It is never kept in state. It must not be modified, because object reuse is
 * enabled.
 *
 * @param identity the deduplication key: {@code org:source:eventId}
 * @param payloadTime the time in the payload, in epoch millis; 0 if it has none
 * @param formerTime another time under which an earlier release stored such an event; 0 if none
 * @param month the partition of the row, such as 202511
 * @param row the row of {@code normalized_events}
 * @param contribution null if the hourly windows do not count the event
 * @param differingBody the body as received if it differs from the payload in the row, as it does
 *     for a form; otherwise null
 * @param bodySize the size of the body as received, in bytes
 */
public record EncodedEvent(
    String identity,
    Receipt receipt,
    long payloadTime,
    long formerTime,
    int month,
    byte[] row,
    List<ObjectRow> objects,
    @Nullable Contribution contribution,
    ContentType contentType,
    byte @Nullable [] differingBody,
    long bodySize) {

  /** A row of an object table. */
  public record ObjectRow(String table, byte[] row) {}

  /** Returns roughly how many bytes of memory the event takes. */
  public long size() {
    long size = row.length + (differingBody == null ? 0L : differingBody.length);
    for (ObjectRow object : objects) {
      size += object.row().length;
    }
    return size;
  }

  /** Returns this event under its {@link CustomSources#deliveryIdentity}, if it has one. */
  public Optional<EncodedEvent> asDelivery() {
    if (!identity.contains(CustomSources.SHARED_ID_PREFIX)) {
      return Optional.empty(); // spares most events the parsing
    }
    return CustomSources.deliveryIdentity(EventIdentity.parse(identity), receipt.deliveryId())
        .map(
            own ->
                new EncodedEvent(
                    own.toString(),
                    receipt,
                    payloadTime,
                    formerTime,
                    month,
                    row,
                    objects,
                    contribution,
                    contentType,
                    differingBody,
                    bodySize));
  }

  /** Passes the row of {@code normalized_events} to its sink. */
  public void write(RowWriter writer) {
    writer.encodedRow(row);
  }

  /** Returns the body as received. */
  public byte[] body() {
    return differingBody != null ? differingBody : EventRows.payloadOf(row, (int) bodySize);
  }
}
