package dev.hookline.provider;

/**
 * Why the signature of a delivery is refused before it is verified.
 *
 * @param message for the sender
 * @param isStale whether the signed time is too far from the gateway's clock; otherwise a header or
 *     field is missing or malformed
 */
public record SignatureError(String message, boolean isStale) {

  /** Reports a header or field that is missing or malformed. */
  public static SignatureError malformed(String message) {
    return new SignatureError(message, false);
  }
}
