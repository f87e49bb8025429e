package dev.hookline.gateway.publish;

import java.time.Duration;

/**
 * The producer's timeouts, derived from the timeout of an HTTP request. {@code maxBlock} and {@code
 * delivery} add up to less than that timeout, so the producer reports its outcome before the
 * request times out.
 *
 * @param maxBlock {@code max.block.ms}
 * @param delivery {@code delivery.timeout.ms}
 * @param request {@code request.timeout.ms}; two attempts fit into the delivery timeout
 */
public record PublishTimeouts(Duration maxBlock, Duration delivery, Duration request) {

  private static final Duration MAX_BLOCK = Duration.ofSeconds(1);

  /**
   * Derives the timeouts. The producer reports its outcome at least 1 s before the request times
   * out.
   *
   * @param requestTimeout the timeout of a whole HTTP request, at least 4 s
   */
  public static PublishTimeouts within(Duration requestTimeout) {
    Duration delivery = requestTimeout.minus(MAX_BLOCK).minusSeconds(1);
    return new PublishTimeouts(MAX_BLOCK, delivery, delivery.dividedBy(3));
  }
}
