package dev.hookline.gateway.limit;

import dev.hookline.secrets.OrganisationConfig.RateLimit;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/** The token bucket that enforces one organisation's rate limit. Thread-safe. */
public final class TokenBucket {

  private static final double NANOS = 1e9;

  private final RateLimit limit;
  private final LongSupplier nanoTime;
  private double tokens;
  private long filledAt;

  public TokenBucket(RateLimit limit, LongSupplier nanoTime) {
    this.limit = limit;
    this.nanoTime = nanoTime;
    this.tokens = limit.burst();
    this.filledAt = nanoTime.getAsLong();
  }

  /**
   * Takes tokens even if the balance becomes negative. Later requests are then refused until the
   * bucket has refilled.
   */
  public synchronized void charge(int count) {
    tokens -= count;
  }

  /** Takes a token. Returns empty if there was one, otherwise the time until the next one. */
  public synchronized Optional<Duration> take() {
    long now = nanoTime.getAsLong();
    tokens = Math.min(limit.burst(), tokens + (now - filledAt) / NANOS * limit.perSecond());
    filledAt = now;
    if (tokens >= 1) {
      tokens -= 1;
      return Optional.empty();
    }
    return Optional.of(Duration.ofNanos((long) ((1 - tokens) / limit.perSecond() * NANOS) + 1));
  }
}
