package dev.hookline.contract;

import java.util.List;

/**
 * A delivery that a gateway has refused, as its {@code /refusals} lists it. It has no body.
 *
 * @param number counts the refusals of one run of a gateway, from 1
 * @param receivedAt ISO 8601 in UTC
 * @param org empty, like {@code source}, if the URL is not configured
 * @param type as the sender gave it, like {@code id}; empty if it is unknown
 * @param reason a constant, such as {@code signature-mismatch}
 * @param summary the reason in words
 * @param signed whether the signature was found valid. Otherwise anyone may have sent it
 */
public record RefusedDelivery(
    long number,
    String receivedAt,
    String org,
    String source,
    String type,
    String id,
    int status,
    String reason,
    String summary,
    boolean signed) {

  /**
   * The body of {@code /refusals}.
   *
   * @param run changes when the gateway restarts
   * @param total the number of the last refusal
   */
  public record Page(String run, long total, List<RefusedDelivery> refusals) {}
}
