package dev.hookline.provider;

import dev.hookline.config.Secret;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The WebSub signature, used by GitHub and Jira Cloud: {@code sha256=} followed by the HMAC-SHA256
 * of the raw body, in upper-case or lower-case hex. Other algorithms, such as SHA-1, are rejected.
 *
 * @param header the name of the signature's header
 */
public record HubSignature(String header) {

  private static final Pattern VALUE = Pattern.compile("(?i)sha256=([0-9a-f]{64})");

  /**
   * Validates the header's format before the body is read.
   *
   * @return an error for the sender; empty if the header is valid
   */
  public Optional<String> validateHeader(RequestHeaders headers) {
    Optional<String> value = headers.first(header);
    if (value.isEmpty()) {
      return Optional.of("header " + header + " is missing; set a secret at the sender's webhook");
    }
    return VALUE.matcher(value.get().strip()).matches()
        ? Optional.empty()
        : Optional.of("header " + header + " must be sha256= and 64 hex digits");
  }

  /** Returns whether the body was signed with one of the secrets; false for a malformed header. */
  public boolean matches(RequestHeaders headers, byte[] body, List<Secret> secrets) {
    Matcher value = VALUE.matcher(headers.first(header).orElse("").strip());
    return value.matches()
        && Hmac.matches(
            List.of(HexFormat.of().parseHex(value.group(1))),
            secrets.stream().map(Secret::bytes).toList(),
            body);
  }

  /** Signs a body and returns the header's value, in lower-case hex. */
  public static String sign(byte[] body, Secret secret) {
    return "sha256=" + HexFormat.of().formatHex(Hmac.sign(secret.bytes(), body));
  }
}
