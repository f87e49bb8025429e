package dev.hookline.standalone.command;

import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.cli.installation.Installation;
import dev.hookline.standalone.supervisor.ProcessRef;
import dev.hookline.standalone.supervisor.StackState;
import dev.hookline.status.Component;
import dev.hookline.status.Health;
import dev.hookline.status.Status;
import dev.hookline.status.StatusReader;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks the health of each process of a running stack. Reading {@code state.json} is not enough,
 * because that file does not show a hanging process, and is not updated on a full disk.
 */
final class ProcessCheck {

  private final Installation installation;
  private final Status status;

  private ProcessCheck(Installation installation, Status status) {
    this.installation = installation;
    this.status = status;
  }

  /** Returns the name and the problem of each unhealthy process, such as {@code kafka (dead)}. */
  static List<String> problems(StackState state, Installation installation) {
    // The gateway reports on Kafka, Redis and PostgreSQL.
    StatusReader reader =
        new StatusReader(
            Optional.empty(),
            installation.admin(),
            Optional.empty(),
            installation.flink(),
            installation.auditor().withTimeout(Duration.ofSeconds(10)),
            Optional.empty());
    ProcessCheck check = new ProcessCheck(installation, reader.read());
    LocalProcess supervisor = new LocalProcess("supervisor", "up", state.supervisor().pid());
    return Stream.concat(Stream.of(supervisor), state.processes().stream())
        .flatMap(
            process ->
                check.problem(process).map(why -> process.name() + " (" + why + ")").stream())
        .toList();
  }

  private Optional<String> problem(LocalProcess process) {
    if (!process.state().equals("up")) {
      return Optional.of(process.state());
    }
    if (ProcessRef.of(process.pid()).isEmpty()) {
      return Optional.of("dead");
    }
    if (ProcessRef.isSuspended(process.pid())) {
      return Optional.of("suspended");
    }
    return health(process.name()).filter(health -> !health.isUp()).map(Health::problem);
  }

  /** Returns the health of a process, or empty if it is unknown. */
  private Optional<Health> health(String process) {
    return switch (process.replaceFirst("-\\d+$", "")) {
      case "supervisor" -> Optional.empty();
      case "console" -> installation.console().map(url -> Health.ofHttp(url, "/readyz"));
      // Not /readyz, which also fails if a task has an expired token.
      case "worker" -> installation.worker().map(url -> Health.ofHttp(url, "/livez"));
      case "gateway" -> health(Component.ADMIN);
      case "postgres" -> health(Component.OUTBOX);
      case "flink-jobmanager" -> health(Component.FLINK);
      case "flink-tm" -> health(Component.JOB);
      default -> health(Component.valueOf(process.toUpperCase(Locale.ROOT)));
    };
  }

  private Optional<Health> health(Component component) {
    return Optional.ofNullable(status.components().get(component));
  }
}
