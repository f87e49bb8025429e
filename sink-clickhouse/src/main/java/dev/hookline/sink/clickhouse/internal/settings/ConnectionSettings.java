package dev.hookline.sink.clickhouse.internal.settings;

import java.io.Serializable;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * How to connect to the server.
 *
 * @param endpoint http or https, host and port
 * @param requestTimeout the timeout of a whole request: connect, send and response
 * @param serverSettings sent with every insert, in addition to the reserved ones
 * @param caCertificate path of a PEM file with the only certificate to trust; empty to use the
 *     JVM's trust store
 */
public record ConnectionSettings(
    URI endpoint,
    String user,
    HiddenPassword password,
    Duration requestTimeout,
    Map<String, String> serverSettings,
    String caCertificate)
    implements Serializable {
  /** Rejects values that cannot work, and server settings that would break the guarantee. */
  public ConnectionSettings {
    Objects.requireNonNull(endpoint, "endpoint is missing: such as http://127.0.0.1:8123");
    Objects.requireNonNull(user, "user is missing");

    Objects.requireNonNull(requestTimeout, "requestTimeout");
    Objects.requireNonNull(caCertificate, "caCertificate");
    boolean https = "https".equals(endpoint.getScheme());
    if (!(https || "http".equals(endpoint.getScheme()))
        || endpoint.getHost() == null
        || endpoint.getPort() < 1) {
      throw new IllegalArgumentException(
          "endpoint '" + endpoint + "' must be like http://host:8123 or https://host:8443");
    }
    if (endpoint.getUserInfo() != null) {
      throw new IllegalArgumentException(
          "endpoint must not contain a user or password: use user() and password()");
    }
    if (requestTimeout.toMillis() < 1 || requestTimeout.toMillis() > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "requestTimeout is " + requestTimeout + " and must be between 1 ms and 24 days");
    }
    if (!caCertificate.isEmpty() && !https) {
      throw new IllegalArgumentException(
          "caCertificate() needs an https endpoint, and endpoint is '" + endpoint + "'");
    }
    ReservedSettings.check(serverSettings);
    serverSettings = Map.copyOf(serverSettings);
  }

  @Override
  public String toString() {
    return "ConnectionSettings[endpoint=%s, user=%s, password=%s, serverSettings=%s]"
        .formatted(endpoint, user, password, new TreeMap<>(serverSettings));
  }
}
