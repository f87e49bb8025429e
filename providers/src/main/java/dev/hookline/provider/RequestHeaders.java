package dev.hookline.provider;

import java.util.List;
import java.util.Optional;

/** The headers of one request. */
@FunctionalInterface
public interface RequestHeaders {
  /**
   * The pseudo-header name under which {@link #first} returns the URL's {@code token} query
   * parameter. It is not a valid header name, so no real header collides with it.
   */
  String QUERY_TOKEN = "?token";

  /** Returns the first value of a header. The name is case-insensitive. */
  Optional<String> first(String name);

  /** Returns the names of all headers, for formats whose header names are not known in advance. */
  default List<String> names() {
    return List.of();
  }
}
