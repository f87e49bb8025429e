package dev.hookline.provider;

import dev.hookline.contract.settings.Secret;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * WebSub's signature, which GitHub and Jira Cloud use: {@code sha256=} and the HMAC-SHA256 of the
 * raw body in hex digits of either case. Other methods, such as SHA-1, are refused.
 *
 * @param header the header that carries it
 */
public record HubSignature(String header) {

  private static final Pattern VALUE = Pattern.compile("(?i)sha256=([0-9a-f]{64})");

  /**
   * Checks the header before the body is read.
   *
   * @param headers of the request
   * @return what is wrong with it, for the sender; empty when it holds a signature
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

  /**
   * Says whether the body was signed with one of the secrets.
   *
   * @param headers of the request
   * @param body the bytes as received
   * @param secrets the organisation's current ones
   * @return false for a header without a signature
   */
  public boolean matches(RequestHeaders headers, byte[] body, List<Secret> secrets) {
    Matcher value = VALUE.matcher(headers.first(header).orElse("").strip());
    return value.matches()
        && Hmac.matches(
            List.of(HexFormat.of().parseHex(value.group(1))),
            secrets.stream().map(Secret::bytes).toList(),
            body);
  }

  /**
   * Signs a body, as a provider does.
   *
   * @param body the bytes to send
   * @param secret what to sign with
   * @return the header's value, in lower-case hex
   */
  public static String sign(byte[] body, Secret secret) {
    return "sha256=" + HexFormat.of().formatHex(Hmac.sign(secret.bytes(), body));
  }
}
