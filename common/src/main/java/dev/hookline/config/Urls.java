package dev.hookline.config;

import java.net.URI;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The addresses of interchangeable servers, such as the JobManagers of one cluster. In a setting,
 * they are separated by commas.
 *
 * @param all at least one
 */
public record Urls(List<URI> all) {

  public Urls {
    all = List.copyOf(all);
  }

  public static Urls of(URI... urls) {
    return new Urls(List.of(urls));
  }

  /** Returns the addresses separated by commas, as in a setting. */
  @Override
  public String toString() {
    return all.stream().map(URI::toString).collect(Collectors.joining(","));
  }
}
