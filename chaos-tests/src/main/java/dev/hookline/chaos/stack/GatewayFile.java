package dev.hookline.chaos.stack;

import dev.hookline.chaos.workload.ChaosWorkload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Writes the configuration file of a gateway. It must be in the stack's directory. */
final class GatewayFile {

  private GatewayFile() {}

  static Path write(Path file, int port, int adminPort, String kafka, int redisPort) {
    StringBuilder yaml =
        new StringBuilder(
            """
            listen: 127.0.0.1:%d
            admin: 127.0.0.1:%d
            kafka: {bootstrapServers: "%s"}
            redis: {url: "redis://127.0.0.1:%d", password: "${file:passwords/redis}"}
            organisations:
            """
                .formatted(port, adminPort, kafka, redisPort));
    for (String org : ChaosWorkload.ORGS) {
      yaml.append("  " + org + ":\n    secrets:\n");
      for (String source : List.of("github", "jira", "pagerduty", "api")) {
        yaml.append("      " + source + ": [" + StackPlan.secret(org, source) + "]\n");
      }
    }
    try {
      return Files.writeString(file, yaml);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}
