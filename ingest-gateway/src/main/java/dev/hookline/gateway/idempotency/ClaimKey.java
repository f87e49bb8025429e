package dev.hookline.gateway.idempotency;

import dev.hookline.contract.EventIdentity;

/**
 * The key of a claim. It contains Kafka's topic id, because a recreated topic does not have the
 * events that were claimed before.
 */
public record ClaimKey(String topicId, EventIdentity identity) {

  /** Returns the key in Redis. */
  @Override
  public String toString() {
    return "hookline:claim:" + topicId + ":" + identity;
  }
}
