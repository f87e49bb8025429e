package dev.hookline.gateway.claim;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hookline.contract.EventIdentity;
import dev.hookline.gateway.limit.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Claims an event's identity before the event is published, which lets the gateway recognise
 * duplicates. The key includes the id of Kafka's log, so a recreated or truncated topic starts
 * without claims. While that id is unknown, every claim has the outcome {@code Unavailable}.
 *
 * @param store closed by the caller
 * @param logId supplies the id of Kafka's log, or empty while it is unknown; must not block
 */
public record ClaimService(IdempotencyStore store, Supplier<Optional<String>> logId) {

  /** Claims an event, or gives up after the timeout. The caller completes or releases the claim. */
  public CompletableFuture<Claim> claim(EventIdentity identity, Duration timeout) {
    Optional<ClaimKey> key = logId.get().map(id -> new ClaimKey(id, identity));
    ClaimOutcome unavailable = new ClaimOutcome.Unavailable();
    return key.map(known -> Deadline.in(timeout).limit(store.claim(known), unavailable))
        .orElseGet(() -> completedFuture(unavailable))
        .thenApply(outcome -> new Claim(store, key, outcome));
  }

  /** The claim of one event. It is safe to complete or release it whatever its outcome was. */
  public record Claim(IdempotencyStore store, Optional<ClaimKey> key, ClaimOutcome outcome) {

    /** Records that the body with this hash is stored. */
    public CompletableFuture<Void> complete(String contentHash) {
      return key.isPresent() ? store.complete(key.get(), contentHash) : completedFuture(null);
    }

    /** Releases the claim if this attempt owns it. */
    public CompletableFuture<Void> release() {
      return outcome instanceof ClaimOutcome.Acquired acquired
          ? store.release(key.orElseThrow(), acquired)
          : completedFuture(null);
    }
  }
}
