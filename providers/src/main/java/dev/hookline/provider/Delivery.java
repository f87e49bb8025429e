package dev.hookline.provider;

import java.time.Instant;

/**
 * A webhook request that has been read but not yet verified.
 *
 * @param org the organisation in the URL
 * @param source the provider's name in the URL
 * @param body the bytes as received; must not be modified
 * @param receivedAt when its headers arrived, in whole milliseconds
 * @param urlEventType the event type that the URL names; empty for URLs under {@code /webhooks}
 */
public record Delivery(
    String org,
    String source,
    RequestHeaders headers,
    byte[] body,
    Instant receivedAt,
    String urlEventType) {
  /** Creates a delivery whose URL names no event type. */
  public Delivery(
      String org, String source, RequestHeaders headers, byte[] body, Instant receivedAt) {
    this(org, source, headers, body, receivedAt, "");
  }

  /** Returns whether the headers declare the body as compressed with gzip. */
  public boolean isGzip() {
    return headers.first("Content-Encoding").filter("gzip"::equalsIgnoreCase).isPresent();
  }

  /** Returns a copy with a different body, such as the decoded body or one element of a batch. */
  public Delivery withBody(byte[] newBody) {
    return new Delivery(org, source, headers, newBody, receivedAt, urlEventType);
  }
}
