package dev.hookline.chaos.nemesis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.standalone.traffic.HistoryLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Checks that a fault without a verified effect never counts as effective, which a passing chaos
 * run cannot show.
 */
class NemesisTest {
  private static final Fault REDIS = fault(PipelineFault.KILL_REDIS);
  private static final Fault SAVEPOINT = fault(PipelineFault.SAVEPOINT);

  @TempDir Path directory;
  private HistoryLog log;

  @BeforeEach
  void openHistory() {
    log = new HistoryLog(directory.resolve("history.jsonl"));
  }

  @AfterEach
  void closeHistory() {
    log.close();
  }

  private static Fault fault(FaultKind kind) {
    return new Fault(kind, 1, Duration.ZERO, Duration.ZERO);
  }

  /** Throws in the named phase. */
  private static final class FailingInjector implements FaultInjector {
    private final String phase;
    private boolean healed;

    FailingInjector(String phase) {
      this.phase = phase;
    }

    private String at(String step) {
      if (phase.equals(step)) {
        throw new IllegalStateException("the job does not run");
      }
      return step;
    }

    @Override
    public String inject() {
      return at("inject");
    }

    @Override
    public String verifyBeforeHeal() {
      return at("verifyBeforeHeal");
    }

    @Override
    public void heal() {
      healed = true;
      at("heal");
    }

    @Override
    public String verifyAfterHeal() {
      return at("verifyAfterHeal");
    }
  }

  private List<FaultResult> run(Map<FaultKind, FaultInjector> injectors, List<Fault> faults)
      throws InterruptedException {
    Nemesis nemesis = new Nemesis(fault -> injectors.get(fault.kind()), log);
    return nemesis.run(faults);
  }

  @Test
  void anExceptionInAnyPhaseMeansNoEffectForThatFaultOnly() throws Exception {
    for (String phase : List.of("inject", "verifyBeforeHeal", "heal", "verifyAfterHeal")) {
      FailingInjector failing = new FailingInjector(phase);

      List<FaultResult> result =
          run(
              Map.of(
                  PipelineFault.SAVEPOINT,
                  failing,
                  PipelineFault.KILL_REDIS,
                  new FailingInjector("nowhere")),
              List.of(SAVEPOINT, REDIS));

      assertThat(result).as(phase).extracting(FaultResult::fault).containsExactly(SAVEPOINT, REDIS);
      assertThat(result).as(phase).extracting(FaultResult::tookEffect).containsExactly(false, true);
      assertThat(result.get(0).evidence()).as(phase).contains("the job does not run");
      assertThat(result.get(0).evidence().contains("could not be healed"))
          .as(phase)
          .isEqualTo(phase.equals("heal"));
      assertThat(result.get(0).injectorFailed()).as(phase).isTrue();
      assertThat(result.get(1).injectorFailed()).as(phase).isFalse();
      assertThat(failing.healed).as(phase).isTrue();
    }
  }

  @Test
  void keepsTheInjectionTimeOfAFaultWithoutEffect() throws Exception {
    Instant injectedAt = Instant.parse("2026-03-01T10:00:00Z");
    FaultInjector missed =
        new FaultInjector() {
          @Override
          public String inject() throws FaultHadNoEffectException {
            throw new FaultHadNoEffectException("the kill came too late");
          }

          @Override
          public Optional<Instant> injectedAt() {
            return Optional.of(injectedAt);
          }

          @Override
          public void heal() {
            // Nothing to heal.
          }
        };

    FaultResult result = run(Map.of(PipelineFault.KILL_REDIS, missed), List.of(REDIS)).get(0);

    assertThat(result.tookEffect()).isFalse();
    assertThat(result.injectedAt()).isEqualTo(injectedAt);
  }

  @Test
  void usesTheInjectorsOwnTimeOfHealing() throws Exception {
    Instant healed = Instant.parse("2026-03-01T10:00:00Z");
    FaultInjector early =
        new FaultInjector() {
          @Override
          public String inject() {
            return "killed, and started again";
          }

          @Override
          public void heal() {
            // Already healed.
          }

          @Override
          public Optional<Instant> healedAt() {
            return Optional.of(healed);
          }
        };

    assertThat(run(Map.of(PipelineFault.KILL_REDIS, early), List.of(REDIS)).get(0).healedAt())
        .isEqualTo(healed);
  }

  @Test
  void anInjectorThatCannotBeCreatedHasNoEffect() throws Exception {
    Nemesis nemesis =
        new Nemesis(
            fault -> {
              throw new IllegalStateException("this stack has no small disk");
            },
            log);

    assertThat(nemesis.run(List.of(REDIS)))
        .singleElement()
        .satisfies(
            result -> {
              assertThat(result.tookEffect()).isFalse();
              assertThat(result.evidence()).contains("no small disk");
              assertThat(result.injectorFailed()).isTrue();
            });
  }

  @Test
  void aMissingEffectIsNoFailureOfTheInjector() throws Exception {
    FaultInjector ineffective =
        new FaultInjector() {
          @Override
          public String inject() throws FaultHadNoEffectException {
            throw new FaultHadNoEffectException("no process found");
          }

          @Override
          public void heal() {
            // Nothing to heal.
          }
        };

    FaultResult result = run(Map.of(PipelineFault.KILL_REDIS, ineffective), List.of(REDIS)).get(0);

    assertThat(result.tookEffect()).isFalse();
    assertThat(result.evidence()).startsWith("no process found");
    assertThat(result.injectorFailed()).isFalse();
  }

  @Test
  void recordsStartAndEndOfAFaultInTheHistory() throws Exception {
    run(Map.of(PipelineFault.SAVEPOINT, new FailingInjector("heal")), List.of(SAVEPOINT));

    assertThat(Files.readAllLines(directory.resolve("history.jsonl")))
        .satisfiesExactly(
            start -> assertThat(start).contains("\"savepoint\"", "\"start\""),
            over -> assertThat(over).contains("\"took_effect\":false", "the job does not run"));
  }
}
