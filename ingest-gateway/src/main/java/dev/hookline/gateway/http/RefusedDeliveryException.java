package dev.hookline.gateway.http;

/** Refuses a delivery while its body is being decoded, before anything has been published. */
final class RefusedDeliveryException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient WebhookResponse response;

  RefusedDeliveryException(Problem problem, String detail) {
    this(WebhookResponse.problem(problem, detail));
  }

  RefusedDeliveryException(WebhookResponse response) {
    super(response.label(), null, false, false);
    this.response = response;
  }

  WebhookResponse response() {
    return response;
  }
}
