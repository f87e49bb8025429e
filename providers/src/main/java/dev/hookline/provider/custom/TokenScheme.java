package dev.hookline.provider.custom;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Secret;
import dev.hookline.provider.RequestHeaders;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Authenticates a custom source that sends its secret as a token instead of signing the body. The
 * token may be in the {@code Authorization} header or in the URL.
 */
final class TokenScheme {

  private static final Pattern BEARER = Pattern.compile("(?i)^Bearer +");
  private static final Pattern BASIC = Pattern.compile("(?i)Basic +([a-z0-9+/]+={0,2})");

  private TokenScheme() {}

  /** Returns an error message for the sender if the request has no token. */
  static Optional<String> validate(RequestHeaders headers) {
    return tokens(headers).isEmpty()
        ? Optional.of(
            "the token is missing; send 'Authorization: Bearer TOKEN', the token as the password of"
                + " Basic or as its user without a password, or ?token=TOKEN")
        : Optional.empty();
  }

  /**
   * Returns whether a token in the request equals the secret. The running time depends only on the
   * length of the presented token, so it reveals nothing about the secret.
   */
  static boolean matches(RequestHeaders headers, Secret secret) {
    return tokens(headers).stream()
        .anyMatch(token -> MessageDigest.isEqual(token.getBytes(UTF_8), secret.bytes()));
  }

  private static List<String> tokens(RequestHeaders headers) {
    List<String> tokens = new ArrayList<>();
    headers.first("Authorization").map(TokenScheme::tokenOf).ifPresent(tokens::add);
    headers.first(RequestHeaders.QUERY_TOKEN).ifPresent(tokens::add);
    return tokens;
  }

  private static String tokenOf(String authorization) {
    Matcher basic = BASIC.matcher(authorization);
    // Malformed Base64 can overflow a buffer in the JDK's decoder (CVE-2026-114938).
    if (basic.matches() && basic.group(1).length() % 4 == 0) {
      String userAndPassword = new String(Base64.getDecoder().decode(basic.group(1)), UTF_8);
      int colon = userAndPassword.indexOf(':');
      String password = userAndPassword.substring(colon + 1);
      return password.isEmpty() && colon > 0 ? userAndPassword.substring(0, colon) : password;
    }
    return BEARER.matcher(authorization).replaceFirst("");
  }
}
