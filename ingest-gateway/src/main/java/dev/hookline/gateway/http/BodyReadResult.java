package dev.hookline.gateway.http;

import dev.hookline.gateway.respond.WebhookResponse;

/** The result of reading a body. */
sealed interface BodyReadResult {
  /** The complete body, as received. */
  record Complete(byte[] bytes) implements BodyReadResult {}

  /** The body was rejected with this response. */
  record Rejected(WebhookResponse response) implements BodyReadResult {}
}
