package dev.hookline.gateway.idempotency;

import java.time.Duration;

/**
 * The ttls of a claim's two states.
 *
 * @param pending longer than a request; short, so that the claims of a crashed gateway expire soon
 * @param done longer than any provider redelivers; GitHub's API does so for 3 days
 */
public record ClaimTtls(Duration pending, Duration done) {

  /** 30 s, and 7 days as in the job's default horizon. */
  public static final ClaimTtls DEFAULT = new ClaimTtls(Duration.ofSeconds(30), Duration.ofDays(7));

  /** Checks that both are above 0. */
  public ClaimTtls {
    if (pending.isNegative() || pending.isZero() || done.isNegative() || done.isZero()) {
      throw new IllegalArgumentException("ttls must be above 0");
    }
  }
}
