package dev.hookline.standalone.supervisor;

import dev.hookline.cli.CliContext;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.Migrations;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.flink.FlinkJob;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.servers.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * All parts of the stack as processes. They are started in the order of their dependencies and
 * stopped in reverse, so no part needs one that was stopped before it.
 *
 * <pre>
 *   kafka, redis, clickhouse ─► migrations ─► flink with the job ─► gateway ─► console ─► worker
 * </pre>
 */
final class LocalStack implements AutoCloseable {

  /** The name of Flink's JobManager among the processes. */
  static final String JOB_MANAGER = "flink-jobmanager";

  private final CliContext context;
  private final StackSettings settings;
  private final Consumer<String> step;
  private volatile ServerGroup parts;
  private volatile ServerProcess gateway;
  private volatile ServerProcess console;
  private volatile ServerProcess worker;

  /**
   * Starts nothing yet, so that what {@link #start} has started can be closed at any moment.
   *
   * @param settings with ports
   * @param step gets what is being started
   */
  LocalStack(CliContext context, StackSettings settings, Consumer<String> step) {
    this.context = context;
    this.settings = settings;
    this.step = step;
  }

  /**
   * Starts all parts and waits until each answers.
   *
   * @param target this stack, for the migrations
   * @throws RuntimeException naming the part that did not start; others are left running until
   *     {@link #close}
   */
  void start(Installation target) {
    List<ServerType> servers =
        new ArrayList<>(List.of(ServerType.KAFKA, ServerType.REDIS, ServerType.CLICKHOUSE));
    if (settings.has(StackSettings.OUTBOX)) {
      servers.add(ServerType.POSTGRES);
    }
    ServerGroup.Builder builder =
        ServerGroup.builder(context.home(), context.dist()).servers(servers).progress(step);
    for (ServerType part : ServerType.values()) {
      builder.port(part, settings.port(part.label()));
    }
    parts = builder.start();
    step.accept("Migrating ...");
    Migrations.apply(target);
    parts.startFlink(
        FlinkJob.of(settings.jobJar())
            .withArgs("--config", settings.jobConfig().toString())
            .withEnvironment(settings.environment()));
    step.accept("Starting gateway ...");
    gateway =
        ServerProcess.startGateway(
            new ServerProcess.Launch(
                "gateway",
                settings.lib("gateway"),
                settings.gatewayConfig(),
                settings.environment(),
                settings.gateway(),
                settings.admin(),
                new Home(context.home()).logs().resolve("gateway.log")));
    step.accept("Starting console ...");
    console =
        ServerProcess.startConsole(
            new ServerProcess.Launch(
                "console",
                settings.lib("console"),
                settings.consoleConfig(),
                settings.readerEnvironment(),
                settings.console(),
                settings.console(),
                new Home(context.home()).logs().resolve("console.log")));
    step.accept("Starting worker ...");
    worker =
        ServerProcess.startWorker(
            new ServerProcess.Launch(
                "worker",
                settings.lib("worker"),
                settings.workerConfig(),
                settings.readerEnvironment(),
                settings.worker(),
                settings.worker(),
                new Home(context.home()).logs().resolve("worker.log")));
  }

  /** ClickHouse, once it was started. */
  Service clickHouse() {
    return processes().stream()
        .filter(process -> process.name().equals(ServerType.CLICKHOUSE.label()))
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("ClickHouse was not started yet"));
  }

  /** Flink, once it was started. */
  FlinkCluster flink() {
    return parts.flink();
  }

  /** Every process that was started, in the order of their start; Flink's one by one. */
  List<Service> processes() {
    List<Service> processes = new ArrayList<>();
    if (parts != null) {
      for (Service service : parts.services()) {
        if (service instanceof FlinkCluster cluster) {
          processes.add(cluster.jobManager());
          processes.addAll(cluster.taskManagers());
        } else {
          processes.add(service);
        }
      }
    }
    Stream.of(gateway, console, worker).filter(Objects::nonNull).forEach(processes::add);
    return processes;
  }

  /** Stops all parts in reverse order; a part that fails to stop does not keep the others. */
  @Override
  public void close() {
    try {
      // It has no state.
      Stream.of(console).filter(Objects::nonNull).forEach(ServerProcess::kill);
      Stream.of(gateway, worker)
          .filter(Objects::nonNull)
          .forEach(
              server -> {
                step.accept("Stopping " + server.name() + " ...");
                server.close();
              });
    } catch (RuntimeException e) {
      try {
        closeParts();
      } catch (RuntimeException later) {
        e.addSuppressed(later);
      }
      throw e;
    }
    closeParts();
  }

  private void closeParts() {
    if (parts != null) {
      parts.close();
    }
  }
}
