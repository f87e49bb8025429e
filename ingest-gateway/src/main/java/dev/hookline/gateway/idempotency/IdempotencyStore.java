package dev.hookline.gateway.idempotency;

import java.util.concurrent.CompletableFuture;

/**
 * Stores claims, the gateway's idempotency keys. A claim is first absent, then {@code pending}
 * (short-lived, with an owner), then {@code done} (long-lived). Each transition is atomic.
 *
 * <p>If the store is unavailable, no future fails. Each completes within the store's timeout,
 * possibly in the store's own thread, which must not be blocked. Thread-safe.
 */
public interface IdempotencyStore extends AutoCloseable {

  /** Acquires the claim if it is free. */
  CompletableFuture<ClaimOutcome> claim(ClaimKey key);

  /**
   * Records that the body with this hash is stored, regardless of who owns the claim.
   *
   * @return {@link Transition#APPLIED} or {@link Transition#UNAVAILABLE}
   */
  CompletableFuture<Transition> complete(ClaimKey key, String contentHash);

  /** Releases a claim if it is still pending and has the same owner. */
  CompletableFuture<Transition> release(ClaimKey key, ClaimOutcome.Acquired claim);

  /** Closes the store's connections and threads. */
  @Override
  void close();
}
