package dev.hookline.gateway.claim;

import java.time.Duration;

/**
 * The time to live of each claim state.
 *
 * @param pending longer than a request, but short, so that the claims of a crashed gateway expire
 *     soon
 * @param done longer than any provider's redelivery period; GitHub's is 3 days
 */
public record ClaimTtls(Duration pending, Duration done) {

  /** 30 s for a pending claim, and 7 days for a completed one. */
  public static final ClaimTtls DEFAULT = new ClaimTtls(Duration.ofSeconds(30), Duration.ofDays(7));
}
