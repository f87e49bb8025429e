package dev.hookline.gateway.claim;

import dev.hookline.contract.EventIdentity;

/**
 * The key of a claim. It includes Kafka's topic id, so that old claims no longer apply after the
 * topic has been recreated and has lost its events.
 */
public record ClaimKey(String topicId, EventIdentity identity) {

  /** Returns the key in Redis. */
  @Override
  public String toString() {
    return "hookline:claim:" + topicId + ":" + identity;
  }
}
