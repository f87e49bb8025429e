package dev.hookline.provider;

import dev.hookline.contract.WebhookRecord;
import java.io.Serializable;

/**
 * Converts a Kafka record to a row of {@code normalized_events}. It uses no clock and no state, so
 * a replay gives the same row.
 */
public interface Normalizer extends Serializable {

  /** Normalizes the record at a Kafka partition and offset. Never throws for an invalid body. */
  NormalizeResult normalize(WebhookRecord record, int partition, long offset);
}
