package dev.hookline.chaos.stack;

import dev.hookline.chaos.workload.ChaosWorkload;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The configuration of one of the gateways: its own ports, all organisations. */
final class GatewayFile {

  private GatewayFile() {}

  /**
   * Writes it.
   *
   * @param file where to
   * @param port for webhooks
   * @param admin for health and metrics
   * @param kafka as the gateway reaches it
   * @param redis as the gateway reaches it
   */
  static Path write(Path file, int port, int admin, String kafka, String redis) {
    StringBuilder yaml = new StringBuilder();
    yaml.append("listen: 127.0.0.1:").append(port).append("\n");
    yaml.append("admin: 127.0.0.1:").append(admin).append("\n");
    yaml.append("kafka: {bootstrapServers: \"").append(kafka).append("\"}\n");
    yaml.append("redis: {url: \"").append(redis).append("\"}\n");
    yaml.append("organisations:\n");
    for (String org : ChaosWorkload.ORGS) {
      yaml.append("  ").append(org).append(":\n    secrets:\n");
      for (String source : List.of("github", "jira", "pagerduty")) {
        yaml.append("      ").append(source).append(": [");
        yaml.append(StackPlan.secret(org, source)).append("]\n");
      }
    }
    try {
      Files.createDirectories(file.getParent());
      return Files.writeString(file, yaml);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }
}
