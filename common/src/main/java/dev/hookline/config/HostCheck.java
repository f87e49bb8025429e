package dev.hookline.config;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Protects a server from other sites' web pages in a user's browser. It rejects cross-origin
 * requests, except for following a link. To prevent DNS rebinding, it also rejects an unknown name
 * in the {@code Host} header.
 *
 * <p>IP addresses and names without a dot are always allowed, because no other site can own them.
 * So {@code localhost}, Kubernetes probes and short service names need no configuration.
 *
 * @param allowedHosts the other names that the {@code Host} header may have, without a port
 */
public record HostCheck(List<String> allowedHosts) {

  private static final Pattern ALWAYS_ALLOWED =
      Pattern.compile("[\\w-]*|\\d{1,3}(\\.\\d{1,3}){3}|\\[[\\p{XDigit}:.]+]");

  /**
   * Validates the setting {@code allowedHosts}.
   *
   * @throws SettingException if an entry is not a host name
   */
  public static void validate(List<String> allowedHosts) {
    for (int i = 0; i < allowedHosts.size(); i++) {
      if (!allowedHosts.get(i).matches("[\\w.-]+")) {
        throw new SettingException(
            "allowedHosts[" + i + "]",
            "must be a host name such as hookline.example.org, without scheme, port or *");
      }
    }
  }

  /**
   * Returns why a request must get 403; empty if it may be answered.
   *
   * @param header looks up a request header by name, and returns null if it is absent
   */
  public Optional<String> error(Function<String, @Nullable String> header) {
    String host = Objects.requireNonNullElse(header.apply("Host"), "");
    String name = host.replaceFirst(":\\d*$", "");
    if (!ALWAYS_ALLOWED.matcher(name).matches()
        && allowedHosts.stream().noneMatch(name::equalsIgnoreCase)) {
      return Optional.of(
          "This server does not answer to the name in the Host header. Use its IP address,"
              + " or add the name to 'allowedHosts' in its settings.");
    }
    return isFromOtherOrigin(header, host)
        ? Optional.of("Pages of other origins may not read this server.")
        : Optional.empty();
  }

  private static boolean isFromOtherOrigin(Function<String, @Nullable String> header, String host) {
    String site = header.apply("Sec-Fetch-Site");
    if (site != null) {
      boolean followsLink = "document".equals(header.apply("Sec-Fetch-Dest"));
      return !site.equals("same-origin") && !followsLink;
    }
    String origin = header.apply("Origin");
    return origin != null && !origin.replaceFirst("^https?://", "").equalsIgnoreCase(host);
  }
}
