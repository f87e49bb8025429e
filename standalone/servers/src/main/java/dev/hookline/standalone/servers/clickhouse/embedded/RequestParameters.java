package dev.hookline.standalone.servers.clickhouse.embedded;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/**
 * URL parameters and headers of a request, as in ClickHouse's HTTP interface
 * (https://clickhouse.com/docs/interfaces/http).
 */
final class RequestParameters {
  /** Parameters of the protocol. All others are settings. */
  private static final Set<String> PROTOCOL =
      Set.of(
          "query",
          "database",
          "default_format",
          "query_id",
          "session_id",
          "session_timeout",
          "compress",
          "decompress",
          "user",
          "password",
          "role",
          "quota_key",
          "wait_end_of_query",
          "buffer_size",
          "client_protocol_version",
          "enable_http_compression");

  private final Map<String, String> all = new LinkedHashMap<>();
  private final Headers headers;

  private RequestParameters(Headers headers) {
    this.headers = headers;
  }

  static RequestParameters of(HttpExchange exchange) throws EngineException {
    RequestParameters parameters = new RequestParameters(exchange.getRequestHeaders());
    String query = exchange.getRequestURI().getRawQuery();
    for (String pair : query == null ? new String[0] : query.split("&", -1)) {
      if (!pair.isEmpty()) {
        String[] parts = pair.split("=", 2);
        parameters.all.put(decoded(parts[0]), parts.length == 1 ? "" : decoded(parts[1]));
      }
    }
    return parameters;
  }

  String query() {
    return all.getOrDefault("query", "");
  }

  Optional<String> database() {
    return parameter("database").or(() -> header("X-ClickHouse-Database"));
  }

  /** The format of results or rows if the statement has none. */
  Optional<String> defaultFormat() {
    return header("X-ClickHouse-Format").or(() -> parameter("default_format"));
  }

  String queryId() {
    return parameter("query_id").orElseGet(() -> UUID.randomUUID().toString());
  }

  /** Settings in the order of the request, including {@code param_x} for {@code {x:Type}}. */
  Map<String, String> settings() {
    Map<String, String> settings = new LinkedHashMap<>(all);
    settings.keySet().removeAll(PROTOCOL);
    return settings;
  }

  boolean flag(String name) {
    String value = all.getOrDefault(name, "0");
    return value.equals("1") || value.equalsIgnoreCase("true");
  }

  String contentEncoding() {
    return header("Content-Encoding").orElse("identity").strip().toLowerCase(Locale.ROOT);
  }

  /** The user by headers, by basic authentication, or by parameters. */
  Accounts.Account authenticate(Accounts accounts) throws EngineException {
    Optional<String> user = header("X-ClickHouse-User");
    if (user.isPresent()) {
      return accounts.authenticate(user.get(), header("X-ClickHouse-Key").orElse(""));
    }
    String authorization = header("Authorization").orElse("");
    if (authorization.regionMatches(true, 0, "Basic ", 0, 6)) {
      String[] pair = basic(authorization.substring(6).strip()).split(":", 2);
      return accounts.authenticate(pair[0], pair.length == 1 ? "" : pair[1]);
    }
    return accounts.authenticate(
        all.getOrDefault("user", "default"), all.getOrDefault("password", ""));
  }

  private static String basic(String base64) throws EngineException {
    try {
      return new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw EngineException.badArguments("Invalid Authorization header: not Base64");
    }
  }

  private static String decoded(String text) throws EngineException {
    try {
      return URLDecoder.decode(text, StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw EngineException.badArguments("Invalid URL encoding in a parameter: " + e.getMessage());
    }
  }

  private Optional<String> parameter(String name) {
    return Optional.ofNullable(all.get(name)).filter(value -> !value.isEmpty());
  }

  private Optional<String> header(String name) {
    return Optional.ofNullable(headers.getFirst(name)).filter(value -> !value.isEmpty());
  }
}
