package dev.hookline.chaos.stack;

import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.PrivateFile;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.supervisor.ServerProcess;
import dev.hookline.standalone.supervisor.ServerProcess.Launch;
import dev.hookline.standalone.supervisor.ServerProcess.Program;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Writes the settings of the gateways, the worker, the console and commands, and starts them. */
final class ServerLauncher {

  private static final String GATEWAY_SETTINGS =
      """
      listen: %s
      admin: %s
      kafka: {bootstrapServers: "%s"}
      redis: {url: "redis://%s", password: "${file:passwords/redis}"}
      organisations:
      """;

  /**
   * The worker's settings. They have no outbox, so the worker sends no alerts but runs its other
   * tasks.
   */
  private static final String WORKER_SETTINGS =
      """
      listen: %s
      kafka: {bootstrapServers: "%s"}
      clickhouse: {url: "%s", analystPassword: "%s", auditorPassword: "${file:passwords/auditor}", writerPassword: "%s"}
      flink: "%s"
      audit: {interval: 30s}
      """;

  private static final String CONSOLE_SETTINGS =
      """
      listen: %s
      clickhouse: {url: "%s", analystPassword: "%s", auditorPassword: "${file:passwords/auditor}"}
      admin: "%s"
      flink: "%s"
      worker: %s
      """;

  private static final String INSTALLATION =
      """
      gateway: "%1$s"
      admin: "%1$s"
      kafka: {bootstrapServers: "%2$s"}
      clickhouse: {url: "%3$s", analystPassword: "%4$s", writerPassword: "%5$s"}
      flink: "%6$s"
      erasure: {directory: "%7$s"}
      """;

  private final Path dist;
  private final DataDirectory directory;

  /** Kafka's bootstrap servers. */
  private final String kafka;

  /** The admin URL of each gateway that was started. */
  private final List<String> adminUrls = new ArrayList<>();

  ServerLauncher(Path dist, DataDirectory directory, String kafka) {
    this.dist = dist;
    this.directory = directory;
    this.kafka = kafka;
  }

  ServerProcess startGateway(String name, String redis) {
    String listen = address(name, name);
    String admin = address(name, name + "-admin");
    StringBuilder yaml = new StringBuilder(GATEWAY_SETTINGS.formatted(listen, admin, kafka, redis));
    for (String org : ChaosWorkload.ORGS) {
      yaml.append("  " + org + ":\n    secrets:\n");
      for (String source : ChaosWorkload.SOURCES) {
        yaml.append("      " + source + ": [" + StackPlan.secret(org, source) + "]\n");
      }
    }
    adminUrls.add(url(admin));
    return start(Program.GATEWAY, name, yaml.toString(), listen, admin);
  }

  ServerProcess startWorker(EmbeddedClickHouse clickHouse, String clickHouseUrl, String flinkUrl) {
    String name = "worker";
    String listen = address(name, name);
    String yaml =
        WORKER_SETTINGS.formatted(
            listen,
            kafka,
            clickHouseUrl,
            clickHouse.analystPassword(),
            clickHouse.writerPassword(),
            flinkUrl);
    return start(Program.WORKER, name, yaml, listen, listen);
  }

  /**
   * Starts the console, which connects to all components without a proxy. The gateways must already
   * be started.
   */
  ServerProcess startConsole(EmbeddedClickHouse clickHouse, String flinkUrl, String workerUrl) {
    String name = "console";
    String listen = address(name, name);
    String yaml =
        CONSOLE_SETTINGS.formatted(
            listen,
            clickHouse.httpUrl(),
            clickHouse.analystPassword(),
            String.join(",", adminUrls),
            flinkUrl,
            workerUrl);
    return start(Program.CONSOLE, name, yaml, listen, listen);
  }

  /** Starts a command that needs only ClickHouse. */
  ChildProcess startCommand(
      List<String> arguments, EmbeddedClickHouse clickHouse, String url, String flinkUrl) {
    Path file = directory.root().resolve("installation.yaml");
    PrivateFile.write(
        file,
        INSTALLATION.formatted(
            adminUrls.get(0),
            kafka,
            url,
            clickHouse.analystPassword(),
            clickHouse.writerPassword(),
            flinkUrl,
            directory.data("erasures")));
    List<Path> libs = new ArrayList<>(Program.WORKER.libs(dist));
    libs.set(0, dist.resolve("lib/standalone"));
    List<String> command =
        new ArrayList<>(Jvm.command("64m", "256m", libs, "dev.hookline.cli.HooklineMain"));
    command.addAll(arguments);
    command.add("--installation=" + file);
    return ChildProcess.builder("hookline", command).log(directory.log("command")).start();
  }

  private ServerProcess start(
      Program program, String name, String yaml, String listen, String admin) {
    Path settings = directory.root().resolve(name + ".yaml");
    PrivateFile.write(settings, yaml);
    List<Path> libs = program.libs(dist);
    return ServerProcess.start(
        program,
        new Launch(name, libs, settings, Map.of(), url(listen), url(admin), directory.log(name)),
        directory.host(name));
  }

  private String address(String process, String portName) {
    return directory.host(process).address() + ":" + directory.choosePort(portName, 0);
  }

  private static String url(String address) {
    return "http://" + address;
  }
}
