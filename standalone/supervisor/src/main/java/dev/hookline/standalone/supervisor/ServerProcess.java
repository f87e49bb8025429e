package dev.hookline.standalone.supervisor;

import dev.hookline.clients.status.Health;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.servers.process.ProcessService;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A program of ours as a process of its own, from the same main and file that a container uses. */
public final class ServerProcess extends ProcessService {

  private static final Duration START_LIMIT = Duration.ofSeconds(90);

  private final Launch launch;
  private final String healthPath;
  private final List<String> command;

  private ServerProcess(Launch launch, String main, String heap, String healthPath) {
    super(launch.name());
    this.command = new ArrayList<>(Jvm.command(heap, launch.lib(), main));
    this.healthPath = healthPath;
    command.addAll(List.of("--config", launch.config().toString()));
    this.launch = launch;
  }

  /**
   * What a server is started with.
   *
   * @param name among the processes, such as {@code gateway}
   * @param lib the folder of its jars
   * @param config its configuration file
   * @param environment the variables that the file refers to
   * @param endpoint where it serves, such as {@code http://127.0.0.1:8080}
   * @param admin where it answers {@code /readyz}
   * @param log what it prints
   */
  public record Launch(
      String name,
      Path lib,
      Path config,
      Map<String, String> environment,
      String endpoint,
      String admin,
      Path log) {

    /** Copies the map. */
    public Launch {
      environment = Map.copyOf(environment);
    }
  }

  /**
   * Starts a gateway and waits until it can publish.
   *
   * @param launch what to start
   * @return the running gateway
   * @throws dev.hookline.standalone.servers.StandaloneException with the log's end when it does not
   *     come up
   */
  public static ServerProcess startGateway(Launch launch) {
    ServerProcess gateway =
        new ServerProcess(launch, "dev.hookline.gateway.GatewayMain", "512m", "/readyz");
    gateway.begin();
    return gateway;
  }

  /** Starts the console and waits until it answers. */
  static ServerProcess startConsole(Launch launch) {
    ServerProcess console =
        new ServerProcess(launch, "dev.hookline.console.ConsoleMain", "96m", "/readyz");
    console.begin();
    return console;
  }

  /**
   * Starts the worker. A failing task, such as one with an expired token, does not fail the start.
   */
  static ServerProcess startWorker(Launch launch) {
    ServerProcess worker =
        new ServerProcess(launch, "dev.hookline.worker.WorkerMain", "1g", "/healthz");
    worker.begin();
    return worker;
  }

  @Override
  protected ChildProcess launch() {
    return ChildProcess.builder(name(), command)
        .environment(launch.environment())
        .log(log())
        .start();
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady(
        "a 200 of " + launch.admin() + healthPath,
        () -> Health.ofHttp(URI.create(launch.admin()), healthPath).isUp(),
        START_LIMIT);
  }

  @Override
  public String endpoint() {
    return launch.endpoint();
  }

  @Override
  public Path log() {
    return launch.log();
  }
}
