package dev.hookline.chaos.stack;

import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.PrivateFile;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.supervisor.ServerProcess;
import dev.hookline.standalone.supervisor.ServerProcess.Launch;
import dev.hookline.standalone.supervisor.ServerProcess.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the settings of the gateways, the worker and the console, and starts them. */
final class ServerLauncher {

  private static final String GATEWAY_SETTINGS =
      """
      listen: 127.0.0.1:%d
      admin: 127.0.0.1:%d
      kafka: {bootstrapServers: "%s"}
      redis: {url: "redis://127.0.0.1:%d", password: "${file:passwords/redis}"}
      organisations:
      """;

  /** Without an outbox the worker sends no alerts, and runs its other tasks. */
  private static final String WORKER_SETTINGS =
      """
      listen: 127.0.0.1:%d
      kafka: {bootstrapServers: "%s"}
      clickhouse: {url: "%s", analystPassword: "%s", auditorPassword: "${file:passwords/auditor}", writerPassword: "%s"}
      flink: %s
      audit: {interval: 30s}
      """;

  private static final String CONSOLE_SETTINGS =
      """
      listen: 127.0.0.1:%d
      clickhouse: {url: "%s", analystPassword: "%s", auditorPassword: "${file:passwords/auditor}"}
      admin: %s
      flink: %s
      worker: %s
      """;

  private final Path dist;
  private final DataDirectory directory;

  /** The bootstrap servers. */
  private final String kafka;

  /** The admin port of each gateway that was started. */
  private final List<String> adminUrls = new ArrayList<>();

  ServerLauncher(Path dist, DataDirectory directory, String kafka) {
    this.dist = dist;
    this.directory = directory;
    this.kafka = kafka;
  }

  ServerProcess startGateway(String name, int redisPort) {
    int port = directory.choosePort(name, 0);
    int adminPort = directory.choosePort(name + "-admin", 0);
    StringBuilder yaml =
        new StringBuilder(GATEWAY_SETTINGS.formatted(port, adminPort, kafka, redisPort));
    for (String org : ChaosWorkload.ORGS) {
      yaml.append("  " + org + ":\n    secrets:\n");
      for (String source : ChaosWorkload.SOURCES) {
        yaml.append("      " + source + ": [" + StackPlan.secret(org, source) + "]\n");
      }
    }
    adminUrls.add(url(adminPort));
    return start(Program.GATEWAY, name, yaml.toString(), port, adminPort);
  }

  ServerProcess startWorker(EmbeddedClickHouse clickHouse, String clickHouseUrl, String flinkUrl) {
    String name = "worker";
    int port = directory.choosePort(name, 0);
    String yaml =
        WORKER_SETTINGS.formatted(
            port,
            kafka,
            clickHouseUrl,
            clickHouse.analystPassword(),
            clickHouse.writerPassword(),
            flinkUrl);
    return start(Program.WORKER, name, yaml, port, port);
  }

  /** Starts the console, which reads the status through no proxy. The gateways must be started. */
  ServerProcess startConsole(EmbeddedClickHouse clickHouse, String flinkUrl, String workerUrl) {
    String name = "console";
    int port = directory.choosePort(name, 0);
    String yaml =
        CONSOLE_SETTINGS.formatted(
            port,
            clickHouse.httpUrl(),
            clickHouse.analystPassword(),
            String.join(",", adminUrls),
            flinkUrl,
            workerUrl);
    return start(Program.CONSOLE, name, yaml, port, port);
  }

  private ServerProcess start(Program program, String name, String yaml, int port, int adminPort) {
    Path settings = directory.root().resolve(name + ".yaml");
    PrivateFile.write(settings, yaml);
    Path lib = dist.resolve("lib").resolve(program.label());
    return ServerProcess.start(
        program,
        new Launch(name, lib, settings, Map.of(), url(port), url(adminPort), directory.log(name)));
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }
}
