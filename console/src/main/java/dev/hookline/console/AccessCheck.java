package dev.hookline.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.config.Secret;
import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import io.javalin.http.UnauthorizedResponse;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Rejects requests from other origins, and requests without the password.
 *
 * @param password empty if the console is reached on loopback only
 */
record AccessCheck(Optional<Secret> password) {
  private static final Pattern LOOPBACK =
      Pattern.compile("(?i)(localhost|127(\\.\\d{1,3}){3}|\\[::1])(:\\d+)?");

  /** Whether a host, with or without a port, is this machine whatever DNS answers. */
  static boolean isLoopback(String host) {
    return LOOPBACK.matcher(host).matches();
  }

  /** Returns if the request may be answered. */
  void check(Context request) {
    String host = Objects.requireNonNullElse(request.host(), "");
    if (isFromOtherOrigin(request, host)) {
      throw new ForbiddenResponse("Pages of other origins may not read the console.");
    }
    // Another site can point its own name at 127.0.0.1 (DNS rebinding).
    if (password.isEmpty() && !isLoopback(host)) {
      throw new ForbiddenResponse(
          "Without a password the console answers only as localhost or 127.0.0.1. To use another name, set 'password' in its settings.");
    }
    if (password.isPresent()
        && !MessageDigest.isEqual(given(request).getBytes(UTF_8), password.get().bytes())) {
      request.header("WWW-Authenticate", "Basic realm=\"Hookline\", charset=\"UTF-8\"");
      throw new UnauthorizedResponse(
          "Give the console's password, with any user name or as a bearer token.");
    }
  }

  private static boolean isFromOtherOrigin(Context request, String host) {
    String site = request.header("Sec-Fetch-Site");
    if (site != null) {
      boolean followsLink = "document".equals(request.header("Sec-Fetch-Dest"));
      return !site.equals("same-origin") && !followsLink;
    }
    String origin = request.header("Origin");
    return origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host);
  }

  /** The password in a request; empty if it has none that can be read. */
  private static String given(Context request) {
    String[] header = Objects.requireNonNullElse(request.header("Authorization"), "").split(" ", 2);
    if (header.length < 2) {
      return "";
    }
    if (header[0].equalsIgnoreCase("Bearer")) {
      return header[1];
    }
    try {
      String credentials = new String(Base64.getDecoder().decode(header[1]), UTF_8);
      return credentials.substring(credentials.indexOf(':') + 1);
    } catch (IllegalArgumentException notBase64) {
      return "";
    }
  }
}
