package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.nemesis.Fault;
import dev.hookline.chaos.nemesis.FaultKind;
import dev.hookline.chaos.nemesis.FaultKind.Requirement;
import dev.hookline.chaos.nemesis.HostFault;
import dev.hookline.chaos.nemesis.PipelineFault;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScheduleTest {
  private static final List<FaultKind> ALL = FaultKinds.ALL;

  private static List<Schedule> hundred() {
    return LongStream.range(1, 101).mapToObj(seed -> Schedule.of(seed, ALL)).toList();
  }

  @Test
  void theSameSeedGivesTheSameSchedule() {
    assertThat(Schedule.of(7, ALL)).isEqualTo(Schedule.of(7, ALL));
    assertThat(Schedule.of(7, ALL)).isNotEqualTo(Schedule.of(8, ALL));
  }

  @Test
  void aHundredSeedsReachEveryKindAndHaveOneAndAHalfFaultsEach() {
    Set<FaultKind> reached = new HashSet<>();
    hundred().forEach(schedule -> schedule.faults().forEach(fault -> reached.add(fault.kind())));

    assertThat(reached).containsExactlyInAnyOrderElementsOf(ALL);
    assertThat(hundred().stream().mapToInt(each -> each.faults().size()).sum()).isGreaterThan(150);
    assertThat(hundred()).anyMatch(schedule -> schedule.steps().get(0).faults().size() == 2);
  }

  @Test
  void theLongTestsInjectEveryKind() {
    assertThat(List.of(EveryFaultIT.SCHEDULE, ClusterIT.ON_ONE_HOST, RecoveryIT.SCHEDULE))
        .flatExtracting(Schedule::faults)
        .extracting(Fault::kind)
        .containsExactlyInAnyOrderElementsOf(ALL);
  }

  @Test
  void concurrentFaultsShareNoResource() {
    for (Schedule schedule : hundred()) {
      for (ScheduleStep step : schedule.steps()) {
        if (step.faults().size() == 2) {
          assertThat(step.faults().get(0).kind().canRunWith(step.faults().get(1).kind()))
              .as("%s", schedule)
              .isTrue();
        }
      }
    }
  }

  @Test
  void theStackHasWhatTheFaultsNeed() {
    for (Schedule schedule : hundred()) {
      Set<Requirement> impossible =
          schedule.brokers() == 1
              ? Set.of(Requirement.THREE_BROKERS)
              : Set.of(Requirement.ONE_BROKER, Requirement.SMALL_DISK);
      assertThat(schedule.faults())
          .as("%s", schedule)
          .noneMatch(fault -> impossible.contains(fault.kind().requirement()));
    }
    assertThat(hundred()).anyMatch(schedule -> schedule.brokers() == 3);
    assertThat(Schedule.of(1, List.of(PipelineFault.KILL_LEADER)).brokers()).isEqualTo(3);
  }

  @Test
  void consecutiveSeedsOnHostsStartWithEachFaultThatNeedsThem() {
    List<HostFault> kinds =
        Stream.of(HostFault.values()).filter(kind -> !kind.losesData()).toList();

    assertThat(
            LongStream.range(0, kinds.size())
                .mapToObj(seed -> Schedule.onHosts(seed, FaultKinds.defaults(true))))
        .extracting(schedule -> schedule.faults().get(0).kind())
        .containsExactlyInAnyOrderElementsOf(kinds);
  }

  @Test
  void withoutRemovesKinds() {
    Schedule schedule =
        ShortSchedules.inSequence(3, PipelineFault.FULL_DISK, PipelineFault.KILL_REDIS);

    assertThat(schedule.without(Set.of(PipelineFault.FULL_DISK)).faults())
        .extracting(Fault::kind)
        .containsExactly(PipelineFault.KILL_REDIS);
    assertThat(schedule.without(Set.copyOf(ALL)).steps()).isEmpty();
  }
}
