package dev.hookline.provider;

/**
 * The reason why a delivery's signature headers or signed timestamp are refused. A signature that
 * does not match is reported by {@link Provider#verifySignature} instead.
 *
 * @param message the error message for the sender
 * @param isStale whether the signed time is too far from the gateway's clock; otherwise a header or
 *     field is missing or malformed
 */
public record SignatureError(String message, boolean isStale) {

  public static SignatureError malformed(String message) {
    return new SignatureError(message, false);
  }
}
