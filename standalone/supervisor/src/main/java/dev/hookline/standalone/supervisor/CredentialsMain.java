package dev.hookline.standalone.supervisor;

import dev.hookline.config.ConnectionStore;
import dev.hookline.config.HashKeyStore;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Generates for Docker Compose what {@code hookline up} generates for itself: the missing
 * credentials, and the secret that replaces the demo's public ones. It also records the id of the
 * hash key.
 */
public final class CredentialsMain {
  private CredentialsMain() {}

  /** The one argument is the parent of the {@code credentials} and {@code connections} folders. */
  public static void main(String[] args) {
    Path home = Path.of(args[0]);
    new CredentialFiles(home.resolve("credentials")).prepare();
    ConnectionStore.in(home).replaceDemoSecrets();
    new HashKeyStore(Optional.of(ConnectionStore.in(home).directory()), System.getenv())
        .recordFirstKey();
  }
}
