package dev.hookline.standalone.supervisor;

import dev.hookline.cli.HooklineMain;
import dev.hookline.standalone.servers.process.ChildProcess;
import dev.hookline.standalone.servers.process.Jvm;
import dev.hookline.standalone.servers.process.ProcessService;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A program of ours as a process of its own, from the same main and file that a container uses. */
public final class ServerProcess extends ProcessService {

  private static final Duration START_LIMIT = Duration.ofSeconds(90);
  private static final Duration PROBE_LIMIT = Duration.ofSeconds(2);

  private final Launch launch;
  private final List<String> command;
  private final HttpClient http = HttpClient.newBuilder().connectTimeout(PROBE_LIMIT).build();

  private ServerProcess(Launch launch, String main, String heap, String... arguments) {
    super(launch.name());
    this.command = new ArrayList<>(Jvm.command(heap, launch.lib(), main));
    command.addAll(List.of(arguments));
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
   * @param admin where it answers {@code /readyz}; empty if it serves nothing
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
    ServerProcess gateway = new ServerProcess(launch, "dev.hookline.gateway.GatewayMain", "512m");
    gateway.begin();
    return gateway;
  }

  /** Starts the console and waits until it answers. */
  static ServerProcess startConsole(Launch launch) {
    ServerProcess console = new ServerProcess(launch, "dev.hookline.console.ConsoleMain", "96m");
    console.begin();
    return console;
  }

  /** Starts the dispatcher and waits until it reaches PostgreSQL. */
  static ServerProcess startDispatcher(Launch launch) {
    ServerProcess dispatcher = new ServerProcess(launch, "dev.hookline.worker.WorkerMain", "512m");
    dispatcher.begin();
    return dispatcher;
  }

  /** Starts {@code reconcile github}, to run every ten minutes. */
  static ServerProcess startReconciler(Launch launch) {
    ServerProcess reconciler =
        new ServerProcess(
            launch, HooklineMain.class.getName(), "1g", "reconcile", "github", "--every=10");
    reconciler.begin();
    return reconciler;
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
        "a 200 of " + launch.admin() + "/readyz",
        () -> launch.admin().isEmpty() || isReady(),
        START_LIMIT);
  }

  private boolean isReady() {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(launch.admin() + "/readyz")).timeout(PROBE_LIMIT).build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == 200;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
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
