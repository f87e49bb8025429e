package dev.hookline.standalone.supervisor;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.hookline.cli.LocalInstallation.LocalProcess;
import java.util.List;
import java.util.Locale;

/**
 * The content of {@code state.json}, through which a supervisor reports the state of its stack to
 * other commands.
 *
 * @param message the current step, the reason why the start failed, or the reason why a ready
 *     stack's job is not running; may be empty
 * @param supervisor the process that owns the stack; when it exits, the kernel kills the stack's
 *     other processes
 * @param dist the directory of the distribution that the stack runs from
 * @param gatewayConfig the gateway's configuration file
 * @param processes the stack's processes with their states; empty early in the start, and after an
 *     orderly stop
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

  /** Returns whether the supervisor is still running. */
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
