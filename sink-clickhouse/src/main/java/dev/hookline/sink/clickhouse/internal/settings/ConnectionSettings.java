package dev.hookline.sink.clickhouse.internal.settings;

import java.io.Serializable;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How to connect to one server, or to the replicas of one shard.
 *
 * @param replicas each with http or https, host and port; at least one
 * @param requestTimeout the timeout of a whole request: connect, send and response
 * @param serverSettings sent with every insert, in addition to the reserved ones
 * @param caCertificate path of a PEM file with the only certificate to trust; empty to use the
 *     JVM's trust store
 */
public record ConnectionSettings(
    List<URI> replicas,
    String user,
    HiddenPassword password,
    Duration requestTimeout,
    Map<String, String> serverSettings,
    String caCertificate)
    implements Serializable {
  /** Rejects values that cannot work, and server settings that would break the guarantee. */
  public ConnectionSettings {
    Objects.requireNonNull(user, "user is missing");

    Objects.requireNonNull(requestTimeout, "requestTimeout");
    Objects.requireNonNull(caCertificate, "caCertificate");
    replicas = List.copyOf(replicas);
    replicas.forEach(endpoint -> validate(endpoint, caCertificate));
    if (requestTimeout.toMillis() < 1 || requestTimeout.toMillis() > Integer.MAX_VALUE) {
      throw new IllegalArgumentException(
          "requestTimeout is " + requestTimeout + " and must be between 1 ms and 24 days");
    }
    ReservedSettings.check(serverSettings);
    serverSettings = Map.copyOf(serverSettings);
  }

  private static void validate(URI endpoint, String caCertificate) {
    if (endpoint.getUserInfo() != null) {
      throw new IllegalArgumentException(
          "endpoint must not contain a user or password: use user() and password()");
    }
    boolean https = "https".equals(endpoint.getScheme());
    if (!(https || "http".equals(endpoint.getScheme()))
        || endpoint.getHost() == null
        || endpoint.getPort() < 1) {
      throw new IllegalArgumentException(
          "endpoint '" + endpoint + "' must be like http://host:8123 or https://host:8443");
    }
    if (!caCertificate.isEmpty() && !https) {
      throw new IllegalArgumentException(
          "caCertificate() needs an https endpoint, and endpoint is '" + endpoint + "'");
    }
  }

  /**
   * Splits a list of URLs, in which semicolons separate shards and commas separate replicas.
   *
   * @throws IllegalArgumentException if a URL is malformed or listed twice
   */
  public static List<List<URI>> parseShards(String urls) {
    Objects.requireNonNull(urls, "endpoint is missing: such as http://127.0.0.1:8123");
    List<List<URI>> shards =
        Stream.of(urls.split(";", -1))
            .map(
                shard ->
                    Stream.of(shard.split(",", -1)).map(String::strip).map(URI::create).toList())
            .toList();
    List<URI> all = shards.stream().flatMap(List::stream).toList();
    if (Set.copyOf(all).size() < all.size()) {
      throw new IllegalArgumentException("endpoint lists a server twice");
    }
    return shards;
  }

  /** The URLs of the replicas, separated by commas. */
  public String addresses() {
    return replicas.stream().map(URI::toString).collect(Collectors.joining(","));
  }

  @Override
  public String toString() {
    return "ConnectionSettings[endpoint=%s, user=%s, password=%s, serverSettings=%s]"
        .formatted(addresses(), user, password, new TreeMap<>(serverSettings));
  }
}
