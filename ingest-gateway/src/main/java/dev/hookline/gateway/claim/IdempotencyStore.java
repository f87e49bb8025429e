package dev.hookline.gateway.claim;

import java.util.concurrent.CompletableFuture;

/**
 * Stores claims, which are the gateway's idempotency keys. A claim goes from absent to {@code
 * pending} (short-lived, with an owner) and then to {@code done} (long-lived). Each transition is
 * atomic. Thread-safe.
 *
 * <p>The returned futures do not fail if the store is unavailable. They complete within the store's
 * timeout, possibly on the store's own thread, so callbacks must not block. A claim that could not
 * be completed or released expires by itself.
 */
public interface IdempotencyStore extends AutoCloseable {

  /** Acquires the claim if it is free. */
  CompletableFuture<ClaimOutcome> claim(ClaimKey key);

  /** Records that the body with this hash is stored, regardless of who owns the claim. */
  CompletableFuture<Void> complete(ClaimKey key, String contentHash);

  /** Releases a claim if it is still pending and has the same owner. */
  CompletableFuture<Void> release(ClaimKey key, ClaimOutcome.Acquired claim);

  /** Closes the store's connections and threads. */
  @Override
  void close();
}
