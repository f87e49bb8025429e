package dev.hookline.jobs.bootstrap;

import dev.hookline.jobs.dedup.FirstDelivery;
import dev.hookline.jobs.metrics.PersonHour;
import dev.hookline.jobs.rows.EncodedEvent;
import java.io.Serializable;
import org.apache.flink.api.common.functions.FilterFunction;
import org.apache.flink.util.function.BiConsumerWithException;
import org.apache.flink.util.function.ThrowingConsumer;

/**
 * The job's state, derived from the events that are already stored. A job that starts without a
 * checkpoint loads it, so that it still drops duplicates of those events and continues their hourly
 * totals, even if Kafka has already deleted them.
 */
public interface StoredState extends Serializable {
  /** No state, for a job that does not write to ClickHouse. */
  StoredState EMPTY =
      new StoredState() {
        private static final long serialVersionUID = 1L;

        @Override
        public void forEachFirstDelivery(
            BiConsumerWithException<String, FirstDelivery, Exception> action) {}

        @Override
        public void forEachHour(ThrowingConsumer<PersonHour, Exception> action) {}
      };

  /**
   * Visits the identity and first delivery of each stored event for which a duplicate may still
   * arrive.
   */
  void forEachFirstDelivery(BiConsumerWithException<String, FirstDelivery, Exception> action)
      throws Exception;

  /** Visits the totals of each hour for which an event may still arrive. */
  void forEachHour(ThrowingConsumer<PersonHour, Exception> action) throws Exception;

  /**
   * Returns a filter that drops the events that are already stored, which a job reads again if its
   * checkpoint is not the newest. By default, it drops none.
   */
  default FilterFunction<EncodedEvent> skipStoredEvents() {
    return event -> true;
  }
}
