package dev.hookline.provider;

import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes and verifies HMAC signatures (RFC 2104), by default with SHA-256. */
public final class Hmac {

  private static final String ALGORITHM = "HmacSHA256";

  /** Each thread's instances by algorithm, because a new one searches the security providers. */
  private static final ThreadLocal<Map<String, Mac>> MACS = ThreadLocal.withInitial(HashMap::new);

  private Hmac() {}

  /** Returns the 32-byte signature of the concatenated message parts. The key must not be empty. */
  public static byte[] sign(byte[] key, byte[]... message) {
    return sign(ALGORITHM, key, message);
  }

  /** Signs with {@code HmacSHA256} or {@code HmacSHA1}. */
  public static byte[] sign(String algorithm, byte[] key, byte[]... message) {
    try {
      Mac mac = MACS.get().get(algorithm);
      if (mac == null) {
        mac = Mac.getInstance(algorithm);
        MACS.get().put(algorithm, mac);
      }
      mac.init(new SecretKeySpec(key, algorithm));
      for (byte[] part : message) {
        mac.update(part);
      }
      return mac.doFinal();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has " + algorithm, e);
    }
  }

  /**
   * Returns whether any signature was made with any key. The comparison takes constant time.
   *
   * @param keys the current keys; more than one during a rotation
   * @param message the parts of the message, in order
   */
  public static boolean matches(List<byte[]> signatures, List<byte[]> keys, byte[]... message) {
    boolean matched = false;
    for (byte[] key : keys) {
      byte[] expected = sign(key, message);
      for (byte[] signature : signatures) {
        matched |= MessageDigest.isEqual(signature, expected);
      }
    }
    return matched;
  }
}
