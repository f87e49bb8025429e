package dev.hookline.gateway.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.provider.RequestHeaders;
import io.javalin.http.Context;
import java.net.URLDecoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.jetty.ee10.servlet.ServletContextRequest;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.server.Request;
import org.jspecify.annotations.Nullable;

/** The headers and the query of a request. They stay readable after its response. */
record JettyHeaders(HttpFields fields, @Nullable String query) implements RequestHeaders {

  static JettyHeaders of(Request request) {
    return new JettyHeaders(request.getHeaders().asImmutable(), request.getHttpURI().getQuery());
  }

  static JettyHeaders of(Context context) {
    return of(ServletContextRequest.getServletContextRequest(context.req()));
  }

  @Override
  public Optional<String> first(String name) {
    return name.equals(QUERY_TOKEN) ? parameter("token") : Optional.ofNullable(fields.get(name));
  }

  @Override
  public List<String> names() {
    return List.copyOf(fields.getFieldNamesCollection());
  }

  /**
   * Returns a decoded query parameter. A plus sign is not decoded to a space, because a token may
   * contain one. For a malformed value the result is empty, because an exception would write the
   * token to the log.
   */
  Optional<String> parameter(String name) {
    try {
      return Stream.ofNullable(query)
          .flatMap(text -> Stream.of(text.split("&")))
          .filter(parameter -> parameter.startsWith(name + "="))
          .findFirst()
          .map(parameter -> parameter.substring(name.length() + 1).replace("+", "%2B"))
          .map(value -> URLDecoder.decode(value, UTF_8));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
