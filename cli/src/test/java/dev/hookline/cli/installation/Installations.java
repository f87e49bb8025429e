package dev.hookline.cli.installation;

import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.util.Map;

/** Creates installations for tests from the shipped installation file. */
public final class Installations {

  /** The file for docker-compose, which takes every address from the environment. */
  public static final Path FILE = Checkout.root().resolve("conf/compose.yaml");

  private Installations() {}

  /**
   * Returns an installation with the addresses in these variables. All other addresses point to a
   * closed port.
   */
  public static Installation of(Map<String, String> environment) {
    Map<String, String> nowhere =
        new java.util.HashMap<>(
            Map.of(
                "HOOKLINE_GATEWAY", "http://127.0.0.1:1",
                "HOOKLINE_ADMIN", "http://127.0.0.1:1",
                "HOOKLINE_KAFKA", "127.0.0.1:1",
                "HOOKLINE_FLINK", "http://127.0.0.1:1",
                "HOOKLINE_ANALYST_PASSWORD", "unused",
                "HOOKLINE_CLICKHOUSE", "http://127.0.0.1:1"));
    nowhere.putAll(environment);
    return Installation.load(FILE, nowhere);
  }
}
