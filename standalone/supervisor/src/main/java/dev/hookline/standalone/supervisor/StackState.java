package dev.hookline.standalone.supervisor;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.hookline.cli.LocalInstallation.LocalProcess;
import java.util.List;
import java.util.Locale;

/**
 * What a supervisor reports about its stack to other commands.
 *
 * @param phase how far the stack is
 * @param message the current step, why the start failed, or why the job of a ready stack did not
 *     run; may be empty
 * @param supervisor the process that owns the stack; when it ends, the kernel kills all others
 * @param dist the distribution that it runs from
 * @param gatewayConfig the gateway's configuration file
 * @param processes in the order of their start; empty when the stack is down
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record StackState(
    Phase phase,
    String message,
    ProcessRef supervisor,
    String dist,
    String gatewayConfig,
    List<LocalProcess> processes) {
  public enum Phase {
    STARTING,
    READY,
    STOPPING,
    DOWN,
    FAILED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public StackState {
    processes = List.copyOf(processes);
  }

  /** Whether the supervisor runs. */
  public boolean supervised() {
    return supervisor.isAlive();
  }

  /** Whether the stack became ready without a running job. */
  public boolean startedWithoutJob() {
    return phase == Phase.READY && !message.isEmpty();
  }

  /** Whether the stack has a process of this name, such as {@code redis}. */
  public boolean has(String process) {
    return processes.stream().anyMatch(candidate -> candidate.name().equals(process));
  }

  StackState with(Phase newPhase, String newMessage) {
    return new StackState(newPhase, newMessage, supervisor, dist, gatewayConfig, processes);
  }

  StackState with(List<LocalProcess> newProcesses) {
    return new StackState(phase, message, supervisor, dist, gatewayConfig, newProcesses);
  }
}
