package dev.hookline.jobs.dedup;

import dev.hookline.jobs.reject.Reject;
import dev.hookline.jobs.rows.EncodedEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Decides as {@link DeduplicationOperator} does, with a map in place of Flink's state. */
public final class InMemoryDeduplication {
  private final Map<String, FirstDelivery> firstDeliveries = new HashMap<>();

  /** Passes a new event on, rejects a conflict, and drops a duplicate. */
  public void process(EncodedEvent event, Consumer<EncodedEvent> out, Consumer<Reject> rejects) {
    FirstDelivery delivery = DropDuplicates.deliveryOf(event.receipt());
    FirstDelivery retried =
        event.asDelivery().map(own -> firstDeliveries.get(own.identity())).orElse(null);
    if (retried != null && !DropDuplicates.hasOtherContent(retried, event.receipt())) {
      return;
    }
    FirstDelivery first = firstDeliveries.putIfAbsent(event.identity(), delivery);
    if (first == null) {
      event.asDelivery().ifPresent(own -> firstDeliveries.putIfAbsent(own.identity(), delivery));
      out.accept(event);
    } else if (DropDuplicates.isConflict(first, event.receipt())) {
      rejects.accept(DropDuplicates.conflict(first, event));
    }
  }
}
