package dev.hookline.standalone.supervisor;

import dev.hookline.cli.LocalInstallation.LocalProcess;
import dev.hookline.clients.HooklineException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Stops a running stack from another process by terminating its supervisor. */
public final class StackStopper {
  private static final Duration TERM_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(20);

  private StackStopper() {}

  /**
   * Stops the stack in a data directory, and does nothing if none is running.
   *
   * @param step receives a description of each step
   * @return the names of the stopped processes
   * @throws HooklineException when the supervisor cannot be ended
   */
  public static List<String> stop(StackDirectory home, Consumer<String> step) {
    Optional<StackState> state = home.state().filter(StackState::supervised);
    Optional<ProcessHandle> supervisor = state.flatMap(up -> up.supervisor().handle());
    if (supervisor.isEmpty()) {
      return List.of();
    }
    step.accept("waiting for the supervisor (pid " + supervisor.get().pid() + ")");
    supervisor.get().destroy();
    if (!awaitExit(supervisor.get(), TERM_TIMEOUT)) {
      step.accept(
          "killing the supervisor, which has not ended in " + TERM_TIMEOUT.toSeconds() + " s");
      // the kernel kills its processes with it
      supervisor.get().destroyForcibly();
      if (!awaitExit(supervisor.get(), KILL_TIMEOUT)) {
        throw HooklineException.error("process " + supervisor.get().pid() + " cannot be killed");
      }
    }
    List<String> stopped = new ArrayList<>(List.of("supervisor"));
    state.get().processes().stream().map(LocalProcess::name).forEach(stopped::add);
    return stopped;
  }

  private static boolean awaitExit(ProcessHandle process, Duration timeout) {
    return process
        .onExit()
        .thenApply(ended -> true)
        .completeOnTimeout(false, timeout.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
