package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The options of a run. All paths are absolute.
 *
 * @param seed the random seed of the first fault schedule; each further schedule adds 1
 * @param maxDuration no schedule starts once the run has lasted this long
 * @param hosts whether each process has its own simulated host
 * @param root the root of Hookline's git checkout
 * @param dist the built distribution
 * @param directory holds the stacks and the failure dumps
 */
public record ChaosSettings(
    long seed,
    int schedules,
    Optional<Duration> maxDuration,
    List<FaultKind> kinds,
    boolean hosts,
    Path root,
    Path dist,
    Path directory) {

  String reproduceCommand(long firstSeed, long count) {
    String faults =
        kinds.equals(FaultKinds.defaults(hosts))
            ? ""
            : " --faults " + String.join(",", kinds.stream().map(FaultKind::label).toList());
    return "./hookline chaos"
        + (hosts ? " --hosts" : "")
        + " --seed "
        + firstSeed
        + " --schedules "
        + count
        + faults;
  }
}
