package dev.hookline.contract;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes content hashes: SHA-256 (FIPS 180-4) as 64 lower-case hex digits. */
public final class ContentHash {
  private ContentHash() {}

  /** Hashes a body as it was received. */
  public static String of(byte[] body) {
    return HexFormat.of().formatHex(sha256().digest(body));
  }

  /**
   * Derives an event id by hashing the event type, a NUL byte and the body. This is for providers
   * that do not give an event the same id in every delivery.
   */
  public static String ofEvent(String eventType, byte[] body) {
    MessageDigest digest = sha256();
    digest.update(eventType.getBytes(StandardCharsets.UTF_8));
    digest.update((byte) 0);
    return HexFormat.of().formatHex(digest.digest(body));
  }

  /** Returns a new digest, for a caller that hashes many values. */
  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every Java runtime has SHA-256", e);
    }
  }
}
