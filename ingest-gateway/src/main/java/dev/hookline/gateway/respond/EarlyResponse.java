package dev.hookline.gateway.respond;

/** Refuses a delivery while its body is being decoded, before anything has been published. */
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

  public WebhookResponse response() {
    return response;
  }
}
