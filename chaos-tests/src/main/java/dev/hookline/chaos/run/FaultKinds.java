package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.FaultKind.Requirement;
import dev.hookline.chaos.nemesis.HostFault;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.schema.ApplicationSchema;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The kinds of fault that this build can run. */
public final class FaultKinds {

  /**
   * All kinds of fault that run without {@code --hosts}. Do not reorder them, because the order
   * determines which schedule a random seed generates.
   */
  public static final List<FaultKind> ALL = load();

  /**
   * The kinds of fault that run if {@code --faults} is not given. Faults that destroy data are left
   * out, because they take too long.
   */
  public static final List<FaultKind> DEFAULTS =
      ALL.stream().filter(kind -> !kind.losesData()).toList();

  /**
   * All kinds of fault that run with {@code --hosts}. The savepoint fault is left out, because with
   * a standby JobManager the job does not start again after a stop.
   */
  public static final List<FaultKind> ON_HOSTS =
      Stream.concat(Stream.of(HostFault.values()), ALL.stream())
          .filter(kind -> kind.requirement() != Requirement.ONE_BROKER)
          .filter(kind -> kind.requirement() != Requirement.SMALL_DISK)
          .filter(kind -> kind != PipelineFault.SAVEPOINT)
          .toList();

  private FaultKinds() {}

  /** Returns the kinds of fault that run if {@code --faults} is not given. */
  public static List<FaultKind> defaults(boolean hosts) {
    return hosts ? ON_HOSTS.stream().filter(kind -> !kind.losesData()).toList() : DEFAULTS;
  }

  private static List<FaultKind> load() {
    List<FaultKind> kinds = new ArrayList<>(List.of(PipelineFault.values()));
    if (ApplicationSchema.INSTALLED.isEmpty()) {
      kinds.remove(PipelineFault.KILL_IN_FACTS);
    }
    return List.copyOf(kinds);
  }
}
