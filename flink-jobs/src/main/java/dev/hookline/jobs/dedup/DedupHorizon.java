package dev.hookline.jobs.dedup;

import java.io.Serializable;
import java.time.Duration;

/**
 * How long duplicates are detected, and the state TTL that this requires.
 *
 * <p>A duplicate is dropped if it was received within the horizon H after the first delivery. Kafka
 * deletes a record at most one retention plus one segment after it was received. The first delivery
 * is read no earlier than it was received. So the two are read at most H + retention + segment
 * apart, and state with that TTL still exists when the duplicate is read.
 *
 * @param horizon H
 * @param stateTtl how long the state is kept after it was written, in processing time
 */
public record DedupHorizon(Duration horizon, Duration stateTtl) implements Serializable {
  /**
   * Returns a horizon with the minimum sufficient state TTL.
   *
   * @param maxRecordAge the topic's retention plus one segment
   */
  public static DedupHorizon of(Duration horizon, Duration maxRecordAge) {
    return new DedupHorizon(horizon, horizon.plus(maxRecordAge));
  }
}
