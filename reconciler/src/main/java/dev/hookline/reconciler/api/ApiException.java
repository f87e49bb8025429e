package dev.hookline.reconciler.api;

/** Thrown if a request to a provider gets no usable response. Other requests may still work. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean permanent;
  private final int status;

  ApiException(String message, boolean permanent, int status) {
    super(message);
    this.permanent = permanent;
    this.status = status;
  }

  /** Creates a permanent failure: the resource is forbidden, deleted, disabled or incomplete. */
  public static ApiException permanent(String message) {
    return new ApiException(message, true, 0);
  }

  /** Creates a transient failure: the provider is down, too slow, or sent an invalid response. */
  public static ApiException retryable(String message) {
    return new ApiException(message, false, 0);
  }

  /** Returns the HTTP status if the provider refused the request permanently; otherwise 0. */
  public int status() {
    return status;
  }

  /** Returns whether the same request would fail again. */
  public boolean isPermanent() {
    return permanent;
  }
}
