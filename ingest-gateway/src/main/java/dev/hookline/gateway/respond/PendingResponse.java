package dev.hookline.gateway.respond;

import java.util.concurrent.CompletableFuture;

/**
 * The pending result of handling a delivery.
 *
 * @param response completes within the deadline
 * @param bodyReleased completes when nothing references the body any more, possibly after the
 *     response
 */
public record PendingResponse(
    CompletableFuture<WebhookResponse> response, CompletableFuture<Void> bodyReleased) {

  /** Creates a result that is already complete. */
  public static PendingResponse of(WebhookResponse response) {
    return new PendingResponse(
        CompletableFuture.completedFuture(response), CompletableFuture.completedFuture(null));
  }
}
