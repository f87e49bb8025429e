package dev.hookline.maintenance.erasure;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The key of the hashes. Without it, a hash cannot be tested against a guessed name. Not
 * thread-safe.
 */
final class Key {

  private static final String ALGORITHM = "HmacSHA256";

  private final Mac mac;

  Key(String secret) {
    try {
      mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(secret.getBytes(UTF_8), ALGORITHM));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every JVM has " + ALGORITHM, e);
    }
  }

  String hash(String text) {
    return HexFormat.of().formatHex(mac.doFinal(text.getBytes(UTF_8)));
  }

  /** No term is empty, so this is the hash of none. */
  String id() {
    return hash("").substring(0, 16);
  }

  Erasure erasureOf(Term term) {
    return new Erasure(id(), hash(term.text()), term.text().length(), term.isWord());
  }
}
