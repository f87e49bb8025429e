package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.row.WorkflowJobFact;
import dev.hookline.facts.row.WorkflowRunFact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the CI facts for GitHub Actions. Each attempt is requested at second 100 and last updated
 * at second 900.
 */
class GitHubCiTest {
  private static final String RUNS = "https://github.com/acme/shop/actions/runs/";

  private final List<Delivery> deliveries = new ArrayList<>();
  private int runId = 7;
  private String sha = "abc";

  @Test
  void theWaitOfLaterJobsIsQueueTime() {
    assertThat(CaseRows.of("ci-wait-of-later-jobs").all(WorkflowRunFact.class))
        .extracting(WorkflowRunFact::queuedSeconds, WorkflowRunFact::runSeconds)
        .containsExactly(tuple(1205L, 355L));
  }

  @Test
  void aWaitWhileAnotherJobRunsIsNoQueueTimeAndAPauseIsNeither() {
    run(1, "completed");
    job(1, 1, "publish", "skipped", 100, 100, 100);
    job(1, 2, "lint", "success", 100, 130, 200);
    job(1, 3, "test", "failure", 100, 180, 300);
    job(1, 4, "report", "success", 400, 405, 410);
    assertTimes("35 175 410");
    assertThat(rows().all(WorkflowJobFact.class))
        .extracting(
            WorkflowJobFact::queuedSeconds, WorkflowJobFact::runSeconds, WorkflowJobFact::url)
        .containsExactly(
            tuple(30L, 70L, RUNS + "7/job/2"),
            tuple(80L, 120L, RUNS + "7/job/3"),
            tuple(5L, 5L, RUNS + "7/job/4"));
  }

  @Test
  void aRunHasNoRunTimeUntilTheStartsOfItsJobsAreKnown() {
    run(1, "completed");
    assertTimes("null null 900");
    unfinishedJob(1, "queued", 100, 100);
    assertTimes("null null 900");
    job(1, 2, "lint", "success", 100, 110, 200);
    assertTimes("null null 900");
    job(1, 1, "test", "success", 100, 110, 300);
    assertTimes("10 190 300");
  }

  @Test
  void aFinishedRunHasNoTimesIfTheEndOfAJobIsLost() {
    run(1, "in_progress");
    unfinishedJob(1, "in_progress", 100, 140);
    assertTimes("40 null null");
    run(1, "completed");
    assertTimes("null null 900");
  }

  @Test
  void aJobThatWasCancelledInTheQueueOnlyWaited() {
    run(1, "completed");
    job(1, 1, "test", "cancelled", 100, 100, 700);
    assertTimes("600 0 700");
  }

  @Test
  void aWaitForAnApprovalIsNeither() {
    run(1, "completed");
    job(1, 1, "build", "success", 100, 110, 200);
    unfinishedJob(2, "waiting", 200, 200);
    job(1, 2, "deploy", "success", 200, 800, 850);
    assertTimes("10 140 850");
    deploymentStatus("queued", 780);
    assertTimes("30 140 850");
  }

  @Test
  void theStatusOfItsDeploymentAlsoShowsThatAJobAwaitedAnApproval() {
    run(1, "completed");
    deploymentStatus("waiting", 101);
    job(1, 2, "deploy", "success", 100, 800, 850);
    assertTimes("null 50 850");
  }

  @Test
  void aJobWhoseApprovalWasRefusedNeverRan() {
    run(1, "completed");
    unfinishedJob(2, "waiting", 200, 200);
    job(1, 2, "deploy", "failure", 200, 200, 850);
    assertTimes("null 0 850");
  }

  @Test
  void aReRunHasOnlyTheJobsThatRanAgain() {
    run(2, "completed");
    job(2, 3, "lint", "success", 100, 10, 50);
    job(2, 4, "docs", "success", 100, 10, 150);
    job(2, 5, "test", "success", 100, 160, 200);
    assertTimes("60 40 200");
    assertThat(rows().all(WorkflowJobFact.class))
        .extracting(WorkflowJobFact::job, WorkflowJobFact::startedAt)
        .containsExactly(tuple("test", at(160)));
  }

  @Test
  void aJobIsFlakyIfItFailedAndThenPassedOnTheSameCommit() {
    run(1, "completed");
    job(1, 1, "flaky", "timed_out", 100, 110, 200);
    job(1, 2, "broken later", "success", 100, 110, 200);
    job(1, 3, "cancelled", "cancelled", 100, 110, 200);
    job(1, 4, "fixed", "failure", 100, 110, 200);
    job(1, 11, "matrix", "failure", 100, 110, 200);
    job(1, 12, "matrix", "success", 100, 210, 250);
    job(1, 10, "passes in another run", "failure", 100, 110, 200);
    run(2, "completed");
    job(2, 5, "flaky", "success", 300, 310, 400);
    job(2, 6, "broken later", "failure", 300, 310, 400);
    job(2, 7, "cancelled", "success", 300, 310, 400);
    runId = 8;
    run(1, "completed");
    job(1, 8, "passes in another run", "success", 500, 510, 600);
    runId = 9;
    sha = "another commit";
    run(1, "completed");
    job(1, 9, "fixed", "success", 500, 510, 600);
    assertThat(rows().all(WorkflowJobFact.class))
        .filteredOn(WorkflowJobFact::isFlaky)
        .extracting(WorkflowJobFact::jobId)
        .containsExactly(1L, 10L);
  }

  /** Asserts the first run's queue time, run time and end second, separated by spaces. */
  private void assertTimes(String expected) {
    WorkflowRunFact row = rows().all(WorkflowRunFact.class).get(0);
    Instant finishedAt = row.finishedAt();
    Long end = finishedAt == null ? null : finishedAt.getEpochSecond() - at(0).getEpochSecond();
    assertThat(row.queuedSeconds() + " " + row.runSeconds() + " " + end).isEqualTo(expected);
  }

  private CaseRows rows() {
    return CaseRows.of("GitHub's CI", "", deliveries);
  }

  private void run(int attempt, String status) {
    send(
        "workflow_run",
        """
        {"id":%d,"run_attempt":%d,"name":"CI","status":"%s","head_sha":"%s","html_url":"%s",
         "run_started_at":"%s","updated_at":"%s"}"""
            .formatted(runId, attempt, status, sha, RUNS + runId, at(100), at(900)));
  }

  private void job(
      int attempt,
      int id,
      String name,
      String conclusion,
      int created,
      int started,
      int completed) {
    send(
        "workflow_job",
        """
        {"id":%d,"run_id":%d,"run_attempt":%d,"name":"%s","status":"completed","conclusion":"%s",
         "created_at":"%s","started_at":"%s","completed_at":"%s"}"""
            .formatted(
                id, runId, attempt, name, conclusion, at(created), at(started), at(completed)));
  }

  private void unfinishedJob(int id, String status, int created, int started) {
    send(
        "workflow_job",
        """
        {"id":%d,"run_id":7,"status":"%s","created_at":"%s","started_at":"%s"}"""
            .formatted(id, status, at(created), at(started)));
  }

  private void deploymentStatus(String state, int second) {
    send(
        "deployment_status",
        """
        {"id":%d,"state":"%s","created_at":"%s","log_url":"%s7/job/2"},
        "deployment":{"id":1,"created_at":"%s"}"""
            .formatted(second, state, at(second), RUNS, at(100)));
  }

  private void send(String type, String object) {
    String body =
        """
        {"repository":{"id":1,"full_name":"acme/shop"},"%s":%s}"""
            .formatted(type, object);
    deliveries.add(new Delivery("github", type, body, at(1000)));
  }

  private static Instant at(long second) {
    return TestObjects.NOW.plusSeconds(second);
  }
}
