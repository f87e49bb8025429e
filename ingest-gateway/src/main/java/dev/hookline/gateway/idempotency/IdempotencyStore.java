package dev.hookline.gateway.idempotency;

import java.util.concurrent.CompletableFuture;

/**
 * Stores claims. A claim is first absent, then {@code pending} (short-lived, with an owner), then
 * {@code done} (long-lived). Each transition is atomic.
 *
 * <p>If the store is unavailable, no future fails. Each completes within the store's time budget,
 * possibly in the store's own thread, which must not be blocked. Thread-safe.
 */
public interface IdempotencyStore extends AutoCloseable {

  /**
   * Acquires the claim if it is free.
   *
   * @param key the event in its topic
   * @return the outcome
   */
  CompletableFuture<ClaimOutcome> claim(ClaimKey key);

  /**
   * Records that Kafka has confirmed the event, regardless of who owns the claim.
   *
   * @param key the event in its topic
   * @param contentHash of the body that was confirmed
   * @return {@link Transition#APPLIED} or {@link Transition#UNAVAILABLE}
   */
  CompletableFuture<Transition> complete(ClaimKey key, String contentHash);

  /**
   * Releases a claim if it is still pending and has the same owner.
   *
   * @param key the event in its topic
   * @param claim the result of {@link #claim}
   * @return the result
   */
  CompletableFuture<Transition> release(ClaimKey key, ClaimOutcome.Acquired claim);

  /** Closes the store's connections and threads. */
  @Override
  void close();
}
