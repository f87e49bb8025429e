package dev.hookline.console;

import dev.hookline.panels.PeopleVisibility;
import io.javalin.http.Context;
import io.javalin.http.ForbiddenResponse;
import java.net.InetAddress;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.util.InetAddressSet;

/** Authenticates requests by the user and group headers that a trusted reverse proxy has set. */
final class ProxySignOn {
  private final SignOnConfig config;
  private final InetAddressSet proxies = new InetAddressSet();

  ProxySignOn(SignOnConfig config) {
    this.config = config;
    proxies.addAll(config.proxies());
  }

  /**
   * Returns whether the signed-on user may see personal data. Returns empty if the peer is not a
   * trusted proxy or the request has no user header.
   */
  Optional<PeopleVisibility> check(InetAddress peer, Context request) {
    if (!proxies.test(peer) || header(request, config.userHeader()).isBlank()) {
      return Optional.empty();
    }
    boolean isMember =
        Arrays.stream(header(request, config.groupsHeader()).split(","))
            .anyMatch(group -> config.peopleGroup().equals(Optional.of(group.strip())));
    return Optional.of(isMember ? PeopleVisibility.VISIBLE : PeopleVisibility.HIDDEN);
  }

  /**
   * Returns a header's value. Rejects a repeated header, because the client may have forged one.
   */
  private static String header(Context request, String name) {
    List<String> values = Collections.list(request.req().getHeaders(name));
    if (values.size() > 1) {
      throw new ForbiddenResponse(
          "The header " + name + " occurs twice. The proxy must replace it, not add to it.");
    }
    return values.isEmpty() ? "" : values.get(0);
  }
}
