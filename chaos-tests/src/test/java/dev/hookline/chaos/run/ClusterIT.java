package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.hookline.chaos.hosts.PrivateNetwork;
import dev.hookline.chaos.nemesis.HostFault;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.standalone.servers.launch.CommandOutput;
import dev.hookline.testsupport.junit.Thorough;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs one short schedule on three brokers. Its variation also partitions simulated hosts, and runs
 * in another JVM with a private network.
 */
class ClusterIT {

  static final Schedule ON_ONE_HOST = ShortSchedules.inSequence(2, PipelineFault.KILL_LEADER);

  private static final Schedule ON_HOSTS =
      ShortSchedules.followedBy(
          ON_ONE_HOST,
          HostFault.PARTITION_LEADER,
          HostFault.VANISH_TASKMANAGER,
          HostFault.ISOLATE_GATEWAY);

  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  @Test
  @Thorough
  void eachDeliveryCountsOnceAndTheStatusIsTrueWhileHostsAreCutOff(@TempDir Path directory) {
    Optional<String> unavailable = PrivateNetwork.unavailableReason();
    assumeTrue(unavailable.isEmpty(), () -> unavailable.orElseThrow());

    List<String> command = PrivateNetwork.command(ClusterIT.class, List.of(), System.out::println);
    CommandOutput run = CommandOutput.of(directory, TIMEOUT, command);

    System.out.println(run.text());
    assertThat(run.exitCode()).as(run.text()).isZero();
  }

  @Test
  void eachDeliveryCountsOnceAfterTheLeadingBrokerDies() throws Exception {
    ShortSchedules.assertPasses(ON_ONE_HOST);
  }

  /** Runs the schedule on hosts, and exits with 0 if it passes. */
  public static void main(String[] arguments) {
    try {
      ShortSchedules.assertPasses(ON_HOSTS);
      System.exit(0);
    } catch (Exception | AssertionError e) {
      System.out.println(e);
      System.exit(1);
    }
  }
}
