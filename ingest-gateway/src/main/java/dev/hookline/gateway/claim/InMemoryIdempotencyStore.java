package dev.hookline.gateway.claim;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps claims in the memory of this process, so they are not shared between gateways and are lost
 * on a restart.
 *
 * <p>When the store is full, the oldest claim is evicted. If that event is sent again, the gateway
 * publishes it, and the job drops the duplicate.
 */
public final class InMemoryIdempotencyStore implements IdempotencyStore {

  /** This many claims take about 40 MB. */
  private static final int DEFAULT_CAPACITY = 100_000;

  private final Clock clock;
  private final ClaimTtls ttls;
  private final int capacity;
  private final SequencedMap<ClaimKey, State> states = new LinkedHashMap<>();

  /** Creates an empty store. */
  public InMemoryIdempotencyStore(Clock clock, ClaimTtls ttls) {
    this(clock, ttls, DEFAULT_CAPACITY);
  }

  InMemoryIdempotencyStore(Clock clock, ClaimTtls ttls, int capacity) {
    this.clock = clock;
    this.ttls = ttls;
    this.capacity = capacity;
  }

  @Override
  public synchronized CompletableFuture<ClaimOutcome> claim(ClaimKey key) {
    State state = states.get(key);
    if (state != null && clock.instant().isBefore(state.expiresAt())) {
      return CompletableFuture.completedFuture(state.outcome());
    }
    ClaimOutcome.Acquired acquired = new ClaimOutcome.Acquired(UUID.randomUUID().toString());
    put(key, new ClaimOutcome.InFlight(), acquired.owner(), ttls.pending());
    return CompletableFuture.completedFuture(acquired);
  }

  @Override
  public synchronized CompletableFuture<Void> complete(ClaimKey key, String contentHash) {
    put(key, new ClaimOutcome.AlreadyPublished(contentHash), "", ttls.done());
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public synchronized CompletableFuture<Void> release(ClaimKey key, ClaimOutcome.Acquired claim) {
    State state = states.get(key);
    if (state != null && state.owner().equals(claim.owner())) {
      states.remove(key);
    }
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void close() {
    // nothing to close
  }

  private void put(ClaimKey key, ClaimOutcome outcome, String owner, Duration ttl) {
    states.putLast(key, new State(outcome, owner, clock.instant().plus(ttl)));
    if (states.size() > capacity) {
      states.pollFirstEntry();
    }
  }

  /** A stored claim. Until it expires, further attempts to claim the key get {@code outcome}. */
  private record State(ClaimOutcome outcome, String owner, Instant expiresAt) {}
}
