package dev.hookline.facts.ci;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.row.WorkflowRunFact;
import dev.hookline.model.Origin;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Each run is requested at second 100 and last updated at second 900. */
class WorkflowRunFactsTest {

  private static final Origin ORIGIN = new Origin("acme", "github", "e", 1);

  @Test
  void aRunEndsWithItsLastJobAndSkippedJobsDoNotEndItsWait() {
    assertThat(
            times(
                run(1, "completed", null),
                job(1, "skipped", 100, 100L),
                job(1, "success", 130, 200L),
                job(1, "failure", 140, 300L)))
        .containsExactly(at(300), 30L, 170L);
  }

  @Test
  void withoutTheEndOfEachJobItEndsWithItsLastUpdate() {
    assertThat(times(run(1, "completed", null))).containsExactly(at(900), null, 800L);
    assertThat(times(run(1, "completed", null), job(1, "success", 99, 200L), job(1, "", 140, null)))
        .containsExactly(at(900), 0L, 800L);
  }

  @Test
  void aRunningRunHasNoEnd() {
    assertThat(times(run(1, "in_progress", null), job(1, "success", 130, 200L)))
        .containsExactly(null, 30L, null);
  }

  @Test
  void aReRunHasOnlyTheJobsThatRanAgain() {
    assertThat(
            times(
                run(2, "completed", null),
                job(1, "failure", 110, 800L),
                job(2, "success", 10, 50L),
                job(2, "success", 160, 200L)))
        .containsExactly(at(200), 60L, 40L);
  }

  @Test
  void reportedDurationsWin() {
    assertThat(times(run(1, "completed", 7L), job(1, "success", 130, 200L)))
        .containsExactly(at(200), 7L, 7L);
  }

  private static @Nullable Object[] times(WorkflowRun run, WorkflowJob... jobs) {
    WorkflowRunFact row = WorkflowRunFacts.compute("acme/shop", List.of(run), List.of(jobs)).get(0);
    return new Object[] {row.finishedAt(), row.queuedSeconds(), row.runSeconds()};
  }

  private static WorkflowRun run(long attempt, String status, @Nullable Long reportedSeconds) {
    return new WorkflowRun(
        ORIGIN,
        1,
        2,
        attempt,
        "CI",
        "CI",
        "push",
        "main",
        "abc",
        status,
        "",
        at(100),
        at(900),
        reportedSeconds,
        reportedSeconds,
        "");
  }

  private static WorkflowJob job(long attempt, String conclusion, long start, @Nullable Long end) {
    return new WorkflowJob(
        ORIGIN,
        1,
        2,
        attempt,
        start,
        "build",
        end == null ? "in_progress" : "completed",
        conclusion,
        at(start),
        at(start),
        end == null ? null : at(end));
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }
}
