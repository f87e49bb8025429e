package dev.hookline.config;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.text.Normalizer;
import java.util.HexFormat;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Hashes the values at a source's {@code hash} paths. Stored hashes must stay joinable, so the
 * results must be the same in every release. Not thread-safe.
 */
public final class HashKey {
  /** The number of hex digits in a hash. */
  public static final int HASH_LENGTH = 64;

  private static final String ALGORITHM = "HmacSHA256";

  private final Mac mac;
  private final String id;

  public HashKey(Secret secret) {
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret.bytes(), ALGORITHM));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM has " + ALGORITHM, e);
    }
    // No value has this hash, because values are hashed in lower case.
    id = HexFormat.of().formatHex(mac.doFinal("KEY ID".getBytes(UTF_8)), 0, 4);
  }

  /** Returns eight hex digits that tell this key from others, and are not secret. */
  public String id() {
    return id;
  }

  /** Returns the HMAC-SHA256 of the trimmed, composed (NFC) and lower-cased text. */
  public String hash(String text) {
    String composed = Normalizer.normalize(text.strip(), Normalizer.Form.NFC);
    byte[] bytes = composed.toLowerCase(Locale.ROOT).getBytes(UTF_8);
    return hash(bytes, 0, bytes.length);
  }

  /** Returns the HMAC-SHA256 of a range of bytes. The end is exclusive. */
  public String hash(byte[] bytes, int start, int end) {
    mac.update(bytes, start, end - start);
    return HexFormat.of().formatHex(mac.doFinal());
  }
}
