package dev.hookline.provider.custom;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Secret;
import dev.hookline.provider.Hmac;
import dev.hookline.provider.RequestHeaders;
import dev.hookline.provider.custom.SourceDescription.KeyFormat;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Computes and verifies the HMAC signature of a custom source, as configured in its {@link
 * SourceDescription}.
 */
final class SignatureScheme {

  private static final String SECRET_PREFIX = "whsec_";

  private final SourceDescription description;
  private final Selector signature;
  private final String beforeBody;
  private final String afterBody;

  /**
   * The values from which the signed text is built. The id and the timestamp may be empty if the
   * source does not sign them.
   */
  record Message(String id, String timestamp, byte[] body) {}

  SignatureScheme(SourceDescription description) {
    this.description = description;
    signature = Selector.parse("signature", description.signature().orElseThrow());
    int body = description.signed().indexOf(SourceDescription.BODY);
    beforeBody = description.signed().substring(0, body);
    afterBody = description.signed().substring(body + SourceDescription.BODY.length());
  }

  /** Returns an error message for the sender if the headers have no well-formed signature. */
  Optional<String> validate(RequestHeaders headers) {
    if (signature.header(headers).isEmpty()) {
      return Optional.of("header " + signature.name() + " is missing");
    }
    return signatures(headers).isEmpty()
        ? Optional.of(
            "%s must hold %d bytes in hex or base64%s"
                .formatted(
                    signature,
                    description.algorithm().bytes,
                    signature.entries(headers).isEmpty() ? ", but is missing" : ""))
        : Optional.empty();
  }

  /**
   * Returns whether one of the signatures in the headers matches the message and the secret.
   * Signatures are compared in constant time.
   */
  boolean matches(RequestHeaders headers, Message message, Secret secret) {
    byte[] expected = hmac(message, secret);
    boolean matched = false;
    for (byte[] given : signatures(headers)) {
      matched |= MessageDigest.isEqual(expected, given);
    }
    return matched;
  }

  /**
   * Adds the signature to the headers of an outgoing request. It is written in base64 if the source
   * has {@code key: base64}, and otherwise in hex.
   */
  void sign(Map<String, String> headers, Message message, Secret secret) {
    byte[] hmac = hmac(message, secret);
    signature.write(
        headers,
        description.key() == KeyFormat.BASE64
            ? Base64.getEncoder().encodeToString(hmac)
            : HexFormat.of().formatHex(hmac));
  }

  /**
   * Returns the HMAC key for a secret: its bytes, or its base64-decoded value if the source is
   * configured that way. Returns an empty array for invalid base64.
   */
  byte[] key(Secret secret) {
    if (description.key() == KeyFormat.TEXT) {
      return secret.bytes();
    }
    String text = secret.reveal();
    return base64(text.startsWith(SECRET_PREFIX) ? text.substring(SECRET_PREFIX.length()) : text);
  }

  private byte[] hmac(Message message, Secret secret) {
    return Hmac.sign(
        description.algorithm().algorithm,
        key(secret),
        fill(beforeBody, message),
        message.body(),
        fill(afterBody, message));
  }

  /**
   * Replaces the timestamp and id placeholders in a part of the signed text, and returns it as
   * UTF-8. The id is inserted last, because it could itself contain a placeholder.
   */
  private static byte[] fill(String template, Message message) {
    return template
        .replace(SourceDescription.TIMESTAMP, message.timestamp())
        .replace(SourceDescription.ID, message.id())
        .getBytes(UTF_8);
  }

  /**
   * Decodes the signatures in the header, as hex or base64 depending on their length. Entries of
   * any other length are ignored, because they may belong to other signature schemes.
   */
  private List<byte[]> signatures(RequestHeaders headers) {
    int size = description.algorithm().bytes;
    List<byte[]> signatures = new ArrayList<>();
    for (String entry : signature.entries(headers)) {
      boolean isHex = entry.length() == 2 * size && entry.chars().allMatch(HexFormat::isHexDigit);
      if (isHex) {
        signatures.add(HexFormat.of().parseHex(entry));
      } else if (entry.length() > size && entry.length() < 2 * size) {
        // Some other lengths overflow a buffer in the JDK's decoder (CVE-2026-114938).
        signatures.add(base64(entry));
      }
    }
    return signatures.stream().filter(decoded -> decoded.length == size).toList();
  }

  private static byte[] base64(String text) {
    try {
      return Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      return new byte[0];
    }
  }
}
