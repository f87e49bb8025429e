package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.Fault;
import java.util.List;

/**
 * One or more faults that start together.
 *
 * @param awaitRecovery whether to wait for the job to recover; if false, the next step may hit the
 *     job while it is recovering
 */
public record ScheduleStep(List<Fault> faults, boolean awaitRecovery) {}
