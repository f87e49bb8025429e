package dev.hookline.provider;

import java.util.Optional;

/** The headers of one request. */
@FunctionalInterface
public interface RequestHeaders {

  /** Returns the first value of a header. The name is case-insensitive. */
  Optional<String> first(String name);
}
