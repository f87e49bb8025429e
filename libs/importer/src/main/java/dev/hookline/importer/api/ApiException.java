package dev.hookline.importer.api;

/** A request to a provider got no usable response. Other requests may still work. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean permanent;

  private ApiException(String message, boolean permanent) {
    super(message);
    this.permanent = permanent;
  }

  /** Creates a permanent failure: the resource is forbidden, deleted or disabled. */
  public static ApiException permanent(String message) {
    return new ApiException(message, true);
  }

  /** Creates a transient failure: the provider is down, too slow, or sent an invalid response. */
  public static ApiException retryable(String message) {
    return new ApiException(message, false);
  }

  /** Whether the same request would fail again. */
  public boolean isPermanent() {
    return permanent;
  }
}
