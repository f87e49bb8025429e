package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.PipelineFault;
import java.util.ArrayList;
import java.util.List;

/** The kinds of fault of the pipeline and of all plugins. */
public final class FaultKinds {

  /** All kinds. Their order must stay, because it decides which schedule a seed gives. */
  public static final List<FaultKind> ALL = load();

  /** The kinds of a run without {@code --faults}. Faults that lose data take too long. */
  public static final List<FaultKind> DEFAULTS =
      ALL.stream().filter(kind -> !kind.losesData()).toList();

  private FaultKinds() {}

  private static List<FaultKind> load() {
    List<FaultKind> kinds = new ArrayList<>(List.of(PipelineFault.values()));
    for (ChaosPlugin plugin : ChaosPlugin.ALL) {
      kinds.addAll(kinds.indexOf(PipelineFault.ZOMBIE_TASKMANAGER), plugin.faults());
    }
    return List.copyOf(kinds);
  }
}
