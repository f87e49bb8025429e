package dev.hookline.gateway.http;

import java.util.function.Function;

/** The result of reading a body. */
sealed interface BodyReadResult {

  <T> T match(Function<Complete, T> complete, Function<Rejected, T> rejected);

  /** The complete body, as received. */
  record Complete(byte[] bytes) implements BodyReadResult {
    @Override
    public <T> T match(Function<Complete, T> complete, Function<Rejected, T> rejected) {
      return complete.apply(this);
    }
  }

  /** The body was rejected with this response. */
  record Rejected(WebhookResponse response) implements BodyReadResult {
    @Override
    public <T> T match(Function<Complete, T> complete, Function<Rejected, T> rejected) {
      return rejected.apply(this);
    }
  }
}
