package dev.hookline.provider;

import java.util.List;
import java.util.Optional;

/** The headers of one request. */
@FunctionalInterface
public interface RequestHeaders {
  /** The name under which the URL's parameter {@code token} is read. No header can have it. */
  String QUERY_TOKEN = "?token";

  /** Returns the first value of a header. The name is case-insensitive. */
  Optional<String> first(String name);

  /** Returns the names of all headers, for a format that has no fixed set of them. */
  default List<String> names() {
    return List.of();
  }
}
