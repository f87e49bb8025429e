package dev.hookline.config;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The addresses of servers that stand in for each other. A setting separates them by commas.
 *
 * @param all at least one
 */
public record Urls(List<URI> all) {

  /** Copies the list. */
  public Urls {
    all = List.copyOf(all);
  }

  /** Returns these addresses. */
  public static Urls of(URI... urls) {
    return new Urls(List.of(urls));
  }

  /** Returns the addresses as a setting has them. */
  @Override
  public String toString() {
    return all.stream().map(URI::toString).collect(Collectors.joining(","));
  }
}
