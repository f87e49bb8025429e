package dev.hookline.gateway.idempotency;

import java.util.function.Function;

/** The outcome of a claim. */
public sealed interface ClaimOutcome {

  /** Calls the function for this outcome and returns its result. */
  <T> T match(
      Function<Acquired, T> acquired,
      Function<InFlight, T> inFlight,
      Function<AlreadyPublished, T> published,
      Function<Unavailable, T> unavailable);

  /** Returns the metric label. */
  default String label() {
    return match(a -> "acquired", i -> "in_flight", p -> "already_published", u -> "unavailable");
  }

  /**
   * The claim was free. The caller owns it until it is completed, released or expired.
   *
   * @param owner the token that identifies the owner
   */
  record Acquired(String owner) implements ClaimOutcome {
    @Override
    public <T> T match(
        Function<Acquired, T> acquired,
        Function<InFlight, T> inFlight,
        Function<AlreadyPublished, T> published,
        Function<Unavailable, T> unavailable) {
      return acquired.apply(this);
    }
  }

  /** Another attempt owns the claim and has not finished. It may still fail. */
  record InFlight() implements ClaimOutcome {
    @Override
    public <T> T match(
        Function<Acquired, T> acquired,
        Function<InFlight, T> inFlight,
        Function<AlreadyPublished, T> published,
        Function<Unavailable, T> unavailable) {
      return inFlight.apply(this);
    }
  }

  /**
   * An event with this identity is already stored.
   *
   * @param contentHash the hash of the stored body
   */
  record AlreadyPublished(String contentHash) implements ClaimOutcome {
    @Override
    public <T> T match(
        Function<Acquired, T> acquired,
        Function<InFlight, T> inFlight,
        Function<AlreadyPublished, T> published,
        Function<Unavailable, T> unavailable) {
      return published.apply(this);
    }
  }

  /**
   * The state of the claim is unknown, for example because the store timed out.
   *
   * @param reason the cause, which is logged
   */
  record Unavailable(String reason) implements ClaimOutcome {
    @Override
    public <T> T match(
        Function<Acquired, T> acquired,
        Function<InFlight, T> inFlight,
        Function<AlreadyPublished, T> published,
        Function<Unavailable, T> unavailable) {
      return unavailable.apply(this);
    }
  }
}
