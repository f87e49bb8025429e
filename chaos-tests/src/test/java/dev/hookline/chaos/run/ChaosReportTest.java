package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.chaos.checker.ObjectsAgree;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.mutants.Mutant;
import dev.hookline.chaos.mutants.Trial;
import dev.hookline.chaos.nemesis.Fault;
import dev.hookline.chaos.nemesis.FaultResult;
import dev.hookline.chaos.nemesis.PipelineFault;
import dev.hookline.clients.ExitCode;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows that a chaos run can fail, which no passing run does. */
class ChaosReportTest {

  private final ChaosReport report = new ChaosReport(7, Checkout.root());

  private static ScheduleResult result(
      long seed, boolean tookEffect, List<Violation> violations, List<String> inconclusive) {
    Fault fault = new Fault(PipelineFault.KILL_KAFKA, 1, Duration.ZERO, Duration.ZERO);
    Instant time = Instant.EPOCH;
    ScheduleResult result = new ScheduleResult(seed);
    result.faults.add(new FaultResult(fault, tookEffect, "evidence", time, time, time, false));
    result.recoverySeconds.put("kill-kafka", (double) seed);
    result.violations.addAll(violations);
    result.inconclusive.addAll(inconclusive);
    result.deliveries = new DeliveryCounts(10, 9, 1, 2);
    result.newRows = 9;
    result.status = new StatusCounts(10, 1, 4, (double) seed);
    return result;
  }

  private JsonNode json() throws IOException {
    return new ObjectMapper().readTree(report.json());
  }

  @Test
  void aViolationFailsTheRunWithACommandToReproduceIt() throws IOException {
    Violation loss = new Violation("NoLoss", "acme:github:1", "no row");
    Violation object = new Violation(new ObjectsAgree().name(), "commits", "lacks version 1");
    report.add(result(7, true, List.of(loss, object), List.of()), "./hookline chaos --seed 7");
    report.complete();

    assertThat(report.exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(json().path("lost").asInt()).isEqualTo(1);
    assertThat(json().path("object_difference").asInt()).isEqualTo(1);
    assertThat(json().at("/failures/0/reproduce").asText()).isEqualTo("./hookline chaos --seed 7");
    assertThat(report.text()).contains("FAILED: seed 7, NoLoss: acme:github:1: no row");
  }

  @Test
  void aFaultWithoutEffectIsInconclusive() throws IOException {
    report.add(result(7, true, List.of(), List.of("kill-redis had no effect")), "again");
    report.complete();
    assertThat(report.exitCode()).isEqualTo(ExitCode.ERROR);
  }

  @Test
  void aRunWithoutAnEffectiveFaultIsInconclusive() throws IOException {
    report.add(result(7, false, List.of(), List.of()), "again");
    report.complete();
    assertThat(report.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(json().path("schedules").asInt()).isZero();
  }

  @Test
  void aSurvivingMutantFailsTheRun() throws IOException {
    report.complete();
    report.add(List.of(new Trial(Mutant.DEDUP_IN_MEMORY, List.of(), List.of())));

    assertThat(report.exitCode()).isEqualTo(ExitCode.CHECK_FAILED);
    assertThat(json().at("/mutants/survivors/0").asText()).isEqualTo("dedup-in-memory");
  }
}
