package dev.hookline.importer.api;

/** A request to a provider has no usable answer. Other requests may still work. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final boolean refusal;

  private ApiException(String message, boolean refusal) {
    super(message);
    this.refusal = refusal;
  }

  /** The provider will not answer this: no permission, deleted, or switched off. */
  public static ApiException refused(String message) {
    return new ApiException(message, true);
  }

  /** The provider is down, too slow, or answers nonsense. */
  public static ApiException failed(String message) {
    return new ApiException(message, false);
  }

  /** Whether the same request would be refused again. */
  public boolean isRefusal() {
    return refusal;
  }
}
