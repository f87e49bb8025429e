package dev.hookline.gateway.idempotency;

import dev.hookline.contract.EventIdentity;
import java.util.Objects;

/**
 * The key of a claim. It contains Kafka's topic id, because a recreated topic has none of the old
 * records.
 */
public record ClaimKey(String topicId, EventIdentity identity) {

  public ClaimKey {
    Objects.requireNonNull(topicId, "topicId");
    Objects.requireNonNull(identity, "identity");
  }

  /** The key as stored. */
  @Override
  public String toString() {
    return "hookline:claim:" + topicId + ":" + identity;
  }
}
