package dev.hookline.gateway.claim;

/** The outcome of a claim. */
public sealed interface ClaimOutcome {
  /** Returns the metric label. */
  String label();

  /**
   * The claim was free. The caller owns it until it is completed, released or expired.
   *
   * @param owner the token that identifies the owner
   */
  record Acquired(String owner) implements ClaimOutcome {
    @Override
    public String label() {
      return "acquired";
    }
  }

  /** Another attempt owns the claim and has not finished. That attempt may still fail. */
  record InFlight() implements ClaimOutcome {
    @Override
    public String label() {
      return "in_flight";
    }
  }

  /**
   * An event with this identity is already stored.
   *
   * @param contentHash the hash of the stored body
   */
  record AlreadyPublished(String contentHash) implements ClaimOutcome {
    @Override
    public String label() {
      return "already_published";
    }
  }

  /** The state of the claim is unknown, for example because the store timed out. */
  record Unavailable() implements ClaimOutcome {
    @Override
    public String label() {
      return "unavailable";
    }
  }
}
