package dev.hookline.gateway.http;

import java.util.concurrent.CompletableFuture;

/**
 * A delivery that is being handled.
 *
 * @param answer completes with the response, within the deadline
 * @param bodyReleased completes when nothing refers to the body any more, possibly after the answer
 */
record Handling(CompletableFuture<Answer> answer, CompletableFuture<Void> bodyReleased) {

  /** A delivery that is already answered. */
  static Handling of(Answer answer) {
    return new Handling(
        CompletableFuture.completedFuture(answer), CompletableFuture.completedFuture(null));
  }
}
