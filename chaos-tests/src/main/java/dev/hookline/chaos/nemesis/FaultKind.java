package dev.hookline.chaos.nemesis;

import java.util.Collections;
import java.util.Set;

/** A kind of fault, which is either the pipeline's or a plugin's. */
public sealed interface FaultKind permits PipelineFault, HostFault, PluginFault {

  /** The stack that a kind needs. */
  enum Requirement {
    ANY,
    ONE_BROKER,
    THREE_BROKERS,
    SMALL_DISK,
    HOSTS
  }

  /** Returns the name in commands and reports, such as {@code kill-kafka}. */
  String label();

  /** Returns the stack that this kind needs. */
  default Requirement requirement() {
    return Requirement.ANY;
  }

  /** Returns what this kind affects or depends on. */
  Set<Resource> resources();

  /** Returns whether both kinds can take effect at the same time. */
  default boolean canRunWith(FaultKind other) {
    return Collections.disjoint(resources(), other.resources());
  }

  /** Returns whether a component loses its data, so that only the product's recovery heals it. */
  default boolean losesData() {
    return false;
  }

  /** Returns whether this kind lasts until a stall must have been reported. */
  default boolean isLong() {
    return false;
  }

  /** Returns whether the job can recover before the fault is healed. */
  default boolean recoversWithoutHealing() {
    return false;
  }
}
