package dev.hookline.jobs.bootstrap;

import dev.hookline.jobs.dedup.FirstDelivery;
import dev.hookline.jobs.metrics.PersonHour;
import java.io.Serializable;
import org.apache.flink.util.function.BiConsumerWithException;
import org.apache.flink.util.function.ThrowingConsumer;

/**
 * The state that the job would have after writing the stored events. With it, a job without a
 * checkpoint drops their duplicates and continues their hours, even if Kafka no longer has them.
 */
public interface StoredState extends Serializable {

  /** For a job that writes to no ClickHouse. */
  StoredState EMPTY =
      new StoredState() {
        private static final long serialVersionUID = 1L;

        @Override
        public void identities(BiConsumerWithException<String, FirstDelivery, Exception> each) {}

        @Override
        public void hours(ThrowingConsumer<PersonHour, Exception> each) {}
      };

  /** Passes the identity of each stored event that may still get a duplicate. */
  void identities(BiConsumerWithException<String, FirstDelivery, Exception> each) throws Exception;

  /** Passes the totals of each hour that may still get an event. */
  void hours(ThrowingConsumer<PersonHour, Exception> each) throws Exception;
}
