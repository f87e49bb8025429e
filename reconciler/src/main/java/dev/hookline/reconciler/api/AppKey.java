package dev.hookline.reconciler.api;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.JsonObjects;
import dev.hookline.config.Secret;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;

/** Signs the JSON Web Tokens that authenticate a GitHub App. */
final class AppKey {
  /**
   * The DER bytes that precede an RSA key in PKCS#8: version 0 and the {@code rsaEncryption} id.
   */
  private static final byte[] RSA = HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");

  private final String appId;
  private final PrivateKey key;

  AppKey(String appId, Secret pem) {
    this.appId = appId;
    try {
      byte[] der = Base64.getMimeDecoder().decode(pem.reveal().replaceAll("-----[A-Z ]+-----", ""));
      key =
          KeyFactory.getInstance("RSA")
              .generatePrivate(
                  new PKCS8EncodedKeySpec(
                      pem.reveal().contains("RSA PRIVATE KEY") ? pkcs8(der) : der));
    } catch (GeneralSecurityException | IllegalArgumentException e) {
      throw HooklineException.error(
          "github.appKey is not an RSA key in PEM format; use the .pem file from the App's settings",
          e);
    }
  }

  /** Converts a key from PKCS#1, which GitHub issues, to PKCS#8, which Java can read. */
  private static byte[] pkcs8(byte[] pkcs1) {
    int length = RSA.length + 4 + pkcs1.length;
    return ByteBuffer.allocate(4 + length)
        .putShort((short) 0x3082)
        .putShort((short) length)
        .put(RSA)
        .putShort((short) 0x0482)
        .putShort((short) pkcs1.length)
        .put(pkcs1)
        .array();
  }

  String token(Instant now) {
    long seconds = now.getEpochSecond();
    JsonNode claims = JsonObjects.object("iss", appId, "iat", seconds - 60, "exp", seconds + 300);
    String signed =
        encode("{\"alg\":\"RS256\",\"typ\":\"JWT\"}".getBytes(UTF_8))
            + "."
            + encode(claims.toString().getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(key);
      signature.update(signed.getBytes(UTF_8));
      return signed + "." + encode(signature.sign());
    } catch (GeneralSecurityException e) {
      throw HooklineException.error("github.appKey cannot sign; create a new key", e);
    }
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
