package dev.hookline.provider;

import java.time.Instant;
import java.util.Objects;

/**
 * A webhook request that has been read but not yet verified.
 *
 * @param org the organisation in the URL
 * @param source the provider's name in the URL
 * @param body the bytes as received; must not be modified
 * @param receivedAt when its headers arrived, in whole milliseconds
 */
public record Delivery(
    String org, String source, RequestHeaders headers, byte[] body, Instant receivedAt) {

  public Delivery {
    Objects.requireNonNull(org, "org");
    Objects.requireNonNull(source, "source");
    Objects.requireNonNull(headers, "headers");
    Objects.requireNonNull(body, "body");
    Objects.requireNonNull(receivedAt, "receivedAt");
  }
}
