package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.FaultKind.Requirement;
import dev.hookline.chaos.nemesis.HostFault;
import dev.hookline.chaos.nemesis.PipelineFault;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The kinds of fault of the pipeline and of all plugins. */
public final class FaultKinds {

  /**
   * All kinds that run without hosts. Their order must stay, because it decides which schedule a
   * seed gives.
   */
  public static final List<FaultKind> ALL = load();

  /** The kinds of a run without {@code --faults}. Faults that lose data take too long. */
  public static final List<FaultKind> DEFAULTS =
      ALL.stream().filter(kind -> !kind.losesData()).toList();

  /**
   * All kinds that run on hosts. A savepoint is not among them, because with a standby the job does
   * not start again after a stop.
   */
  public static final List<FaultKind> ON_HOSTS =
      Stream.concat(Stream.of(HostFault.values()), ALL.stream())
          .filter(kind -> kind.requirement() != Requirement.ONE_BROKER)
          .filter(kind -> kind.requirement() != Requirement.SMALL_DISK)
          .filter(kind -> kind != PipelineFault.SAVEPOINT)
          .toList();

  private FaultKinds() {}

  /** Returns the kinds of a run without {@code --faults}. */
  public static List<FaultKind> defaults(boolean hosts) {
    return hosts ? ON_HOSTS.stream().filter(kind -> !kind.losesData()).toList() : DEFAULTS;
  }

  private static List<FaultKind> load() {
    List<FaultKind> kinds = new ArrayList<>(List.of(PipelineFault.values()));
    for (ChaosPlugin plugin : ChaosPlugin.ALL) {
      kinds.addAll(kinds.indexOf(PipelineFault.ZOMBIE_TASKMANAGER), plugin.faults());
    }
    return List.copyOf(kinds);
  }
}
