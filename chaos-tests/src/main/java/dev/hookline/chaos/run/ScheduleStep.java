package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.Fault;
import java.util.List;

/**
 * One or more faults that start together.
 *
 * @param awaitRecovery if false, the next step may hit the job's recovery from this one
 */
public record ScheduleStep(List<Fault> faults, boolean awaitRecovery) {}
