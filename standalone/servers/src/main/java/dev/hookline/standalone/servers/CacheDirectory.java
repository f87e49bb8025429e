package dev.hookline.standalone.servers;

import java.nio.file.Path;
import java.util.Map;

/** The directory for downloads, shared by all of a user's copies of Hookline. */
public final class CacheDirectory {
  private static final String VARIABLE = "HOOKLINE_CACHE";

  private CacheDirectory() {}

  /** Returns {@code $HOOKLINE_CACHE} if it is set, and {@code ~/.cache/hookline} otherwise. */
  public static Path path() {
    Map<String, String> environment = System.getenv();
    // Prefer $HOME, because Java takes user.home from /etc/passwd, where a service account often
    // has no home directory.
    Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
    String configured = environment.getOrDefault(VARIABLE, "");
    return configured.isBlank()
        ? home.resolve(".cache").resolve("hookline").toAbsolutePath()
        : Path.of(configured).toAbsolutePath();
  }
}
