package dev.hookline.standalone.supervisor;

import dev.hookline.schema.ApplicationSchema;
import dev.hookline.standalone.servers.Host;
import dev.hookline.standalone.servers.launch.ClassArchive;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.servers.process.ProcessService;
import dev.hookline.status.Health;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Runs the gateway, the console or the worker as a child process, with the same main class as in a
 * container deployment.
 */
public final class ServerProcess extends ProcessService {

  /**
   * Hookline's server programs, each with its main class, its initial and maximum heap size, and
   * the path of its health check.
   */
  public enum Program {
    // With a small initial heap, garbage collection takes a third of the CPU under load.
    GATEWAY("dev.hookline.gateway.GatewayMain", "384m", "512m", "/readyz"),
    CONSOLE("dev.hookline.console.ConsoleMain", "64m", "256m", "/readyz"),
    // The worker loads a repository's whole history, and 100,000 pull requests take 1 GB. It is
    // checked with /livez, because a failing task, such as one with an expired token, fails /readyz
    // but must not fail the start.
    WORKER("dev.hookline.worker.WorkerMain", "64m", "2g", "/livez");

    private final String mainClass;
    private final String initialHeap;
    private final String maxHeap;
    private final String healthPath;

    Program(String mainClass, String initialHeap, String maxHeap, String healthPath) {
      this.mainClass = mainClass;
      this.initialHeap = initialHeap;
      this.maxHeap = maxHeap;
      this.healthPath = healthPath;
    }

    /**
     * Returns the program's name in lower case, which is also the name of its directory of jars.
     */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the directories with the program's jars. The worker and the console also get those of
     * the application, but only if this JVM has it too, because they need the tables that its
     * migration creates.
     */
    public List<Path> libs(Path dist) {
      Path own = dist.resolve("lib").resolve(label());
      return this == GATEWAY || ApplicationSchema.INSTALLED.isEmpty()
          ? List.of(own)
          : List.of(own, dist.resolve("lib/application"));
    }
  }

  /**
   * The options for launching one server process.
   *
   * @param libs the directories with its jars
   * @param environment the variables that the configuration file refers to
   * @param endpoint its URL, such as {@code http://127.0.0.1:8080}
   * @param admin the URL that serves its health check
   */
  public record Launch(
      String name,
      List<Path> libs,
      Path config,
      Map<String, String> environment,
      String endpoint,
      String admin,
      Path log) {
    public Launch {
      environment = Map.copyOf(environment);
    }
  }

  private final Program program;
  private final Launch launch;
  private final Host host;

  private ServerProcess(Program program, Launch launch, Host host) {
    super(launch.name(), launch.endpoint(), launch.log());
    this.program = program;
    this.launch = launch;
    this.host = host;
  }

  /** Starts a server and waits until its health check passes. */
  public static ServerProcess start(Program program, Launch launch, Host host) {
    ServerProcess server = new ServerProcess(program, launch, host);
    server.begin();
    return server;
  }

  /** Starts a server without waiting. {@link #awaitStart} must follow. */
  static ServerProcess startInBackground(Program program, Launch launch) {
    ServerProcess server = new ServerProcess(program, launch, Host.LOCAL);
    server.launchOnly();
    return server;
  }

  /** Waits until the health check passes, and kills the server if it does not. */
  void awaitStart() {
    awaitReadyOrKill();
  }

  @Override
  protected ChildProcess launch() {
    String configuredHeap =
        program == Program.WORKER
            ? launch.environment().getOrDefault("HOOKLINE_WORKER_HEAP", "")
            : "";
    String maxHeap = configuredHeap.isBlank() ? program.maxHeap : configuredHeap.strip();
    List<String> arguments = new ArrayList<>(ClassArchive.of(launch.libs().get(0)).options());
    Collections.addAll(arguments, program.mainClass, "--config", launch.config().toString());
    List<String> command =
        Jvm.command(program.initialHeap, maxHeap, launch.libs(), arguments.toArray(String[]::new));
    return ChildProcess.builder(name(), host.command(command))
        .environment(launch.environment())
        .log(log())
        .start();
  }

  @Override
  protected void awaitReady(ChildProcess started) {
    started.awaitReady(
        "status 200 from " + launch.admin() + program.healthPath,
        () -> Health.ofHttp(URI.create(launch.admin()), program.healthPath).isUp(),
        START_TIMEOUT);
  }
}
