package dev.hookline.standalone.servers;

import java.nio.file.Path;
import java.util.Map;

/** The directory for downloads, shared by all checkouts of a user. */
public final class CacheDirectory {
  private static final String VARIABLE = "HOOKLINE_CACHE";

  private CacheDirectory() {}

  /** {@code $HOOKLINE_CACHE}, or else {@code ~/.cache/hookline}. */
  public static Path path() {
    return path(System.getenv(), Path.of(System.getProperty("user.home")));
  }

  static Path path(Map<String, String> environment, Path home) {
    String chosen = environment.getOrDefault(VARIABLE, "");
    return chosen.isBlank()
        ? home.resolve(".cache").resolve("hookline")
        : Path.of(chosen).toAbsolutePath();
  }
}
