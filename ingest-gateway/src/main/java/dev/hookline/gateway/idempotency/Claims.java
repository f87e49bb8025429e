package dev.hookline.gateway.idempotency;

import dev.hookline.contract.EventIdentity;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Claims events. The key has the topic's id, so a recreated topic starts without claims. While the
 * id is unknown, nothing is claimed.
 */
public final class Claims {

  private final IdempotencyStore store;
  private final Supplier<Optional<String>> topicId;

  /**
   * Creates an instance that uses a store.
   *
   * @param store keeps the claims; closed by its owner
   * @param topicId Kafka's id of the topic; empty while it is unknown; must not block
   */
  public Claims(IdempotencyStore store, Supplier<Optional<String>> topicId) {
    this.store = store;
    this.topicId = topicId;
  }

  /**
   * Claims an event.
   *
   * @param identity the event
   * @return the claim, which the caller completes or releases
   */
  public CompletableFuture<Claim> claim(EventIdentity identity) {
    Optional<ClaimKey> key = topicId.get().map(id -> new ClaimKey(id, identity));
    return key.map(store::claim)
        .orElseGet(
            () ->
                CompletableFuture.completedFuture(
                    new ClaimOutcome.Unavailable("the topic's id is unknown")))
        .thenApply(outcome -> new Claim(key, outcome));
  }

  /** The claim of one event. It may be completed or released after any outcome. */
  public final class Claim {
    private final Optional<ClaimKey> key;
    private final ClaimOutcome outcome;

    private Claim(Optional<ClaimKey> key, ClaimOutcome outcome) {
      this.key = key;
      this.outcome = outcome;
    }

    /**
     * Returns the outcome of the claim.
     *
     * @return never null
     */
    public ClaimOutcome outcome() {
      return outcome;
    }

    /**
     * Records Kafka's confirmation.
     *
     * @param contentHash of the body that was confirmed
     * @return the store's result
     */
    public CompletableFuture<Transition> complete(String contentHash) {
      return key.map(k -> store.complete(k, contentHash))
          .orElseGet(() -> CompletableFuture.completedFuture(Transition.UNAVAILABLE));
    }

    /**
     * Releases the claim if this attempt owns it.
     *
     * @return the store's result
     */
    public CompletableFuture<Transition> release() {
      return outcome instanceof ClaimOutcome.Acquired acquired
          ? store.release(key.orElseThrow(), acquired)
          : CompletableFuture.completedFuture(Transition.NOT_OURS);
    }
  }
}
