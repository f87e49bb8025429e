package dev.hookline.gateway.claim;

/** The outcome of a claim. */
public sealed interface ClaimOutcome {
  /** Returns the metric label. */
  default String label() {
    return switch (this) {
      case Acquired _ -> "acquired";
      case InFlight _ -> "in_flight";
      case AlreadyPublished _ -> "already_published";
      case Unavailable _ -> "unavailable";
    };
  }

  /**
   * The claim was free. The caller owns it until it is completed, released or expired.
   *
   * @param owner the token that identifies the owner
   */
  record Acquired(String owner) implements ClaimOutcome {}

  /** Another attempt owns the claim and has not finished. That attempt may still fail. */
  record InFlight() implements ClaimOutcome {}

  /**
   * An event with this identity is already stored.
   *
   * @param contentHash the hash of the stored body
   */
  record AlreadyPublished(String contentHash) implements ClaimOutcome {}

  /** The state of the claim is unknown, for example because the store timed out. */
  record Unavailable() implements ClaimOutcome {}
}
