package dev.hookline.gateway.respond;

import dev.hookline.provider.SignatureError;

/**
 * Ends a delivery before anything is published, with a refusal or the answer to a handshake. It has
 * no stack trace, because anyone can cause one.
 */
public final class EarlyResponse extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient WebhookResponse response;

  public EarlyResponse(Problem problem, String detail) {
    this(WebhookResponse.problem(problem, detail));
  }

  public EarlyResponse(WebhookResponse response) {
    super(response.label(), null, false, false);
    this.response = response;
  }

  /** The gateway has no permit or memory for this request. */
  public static EarlyResponse busy() {
    return new EarlyResponse(
        Problem.BUSY, "too many requests or bytes are in flight; send again later");
  }

  /** The signature is missing, malformed or stale. */
  public static EarlyResponse of(SignatureError error) {
    return new EarlyResponse(
        error.isStale() ? Problem.STALE_SIGNATURE : Problem.MISSING_SIGNATURE, error.message());
  }

  public WebhookResponse response() {
    return response;
  }
}
