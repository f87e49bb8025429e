package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.WorkflowJobFact;
import dev.hookline.facts.row.WorkflowRunFact;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the CI facts for GitLab. Each pipeline is created at second 0, and reports a queue time of
 * 1 s and a duration of 77 s.
 */
class GitLabCiTest {
  private static final String PROJECT = "https://gitlab.example/acme/shop";

  private final List<Delivery> deliveries = new ArrayList<>();

  @Test
  void aChildPipelineIsPartOfItsParent() {
    CaseRows rows = CaseRows.of("gitlab-child-pipelines");
    assertThat(rows.all(WorkflowRunFact.class))
        .extracting(
            WorkflowRunFact::runId, WorkflowRunFact::conclusion, WorkflowRunFact::runSeconds)
        .containsExactly(tuple(100L, "success", 600L), tuple(200L, "failure", 600L));
    assertThat(rows.all(WorkflowJobFact.class))
        .filteredOn(job -> job.runId() == 100)
        .extracting(WorkflowJobFact::job)
        .containsExactly("generate", "lint", "docs", "test", "ship");
  }

  @Test
  void nestedChildrenCountButAPipelineOfAnotherProjectIsNoChild() {
    pipeline(2, "parent_pipeline", 1, "success", 200, job(20, "test", "success", 0, 100, 200));
    pipeline(3, "parent_pipeline", 2, "success", 400, job(30, "ship", "success", 0, 300, 400));
    pipeline(4, "pipeline", 1, "success", 500);
    assertAttempts("2/1 success 10 200", "4/1 success 1 77");
    pipeline(1, "push", 0, "success", 50, job(10, "generate", "success", 0, 10, 50));
    assertAttempts("1/1 success 15 240", "4/1 success 1 77");
  }

  @Test
  void queueTimeIsNotTheWaitForAnEarlierStageOrForAClick() {
    pipeline(
        1,
        "push",
        0,
        "success",
        9100,
        job(1, "test", "success", 0, 5, 100),
        job(2, "ship", "success", 0, 9000, 9100));
    assertAttempts("1/1 success 10 77");
    assertThat(rows("").all(WorkflowJobFact.class))
        .extracting(WorkflowJobFact::queuedSeconds, WorkflowJobFact::url)
        .containsExactly(tuple(5L, PROJECT + "/-/jobs/1"), tuple(5L, PROJECT + "/-/jobs/2"));
  }

  @Test
  void aPipelineThatFailedAndWasRetriedHasTwoAttempts() {
    CaseRows rows = CaseRows.of("gitlab-flaky-job-retried");
    assertThat(rows.all(WorkflowRunFact.class))
        .extracting(
            WorkflowRunFact::conclusion, WorkflowRunFact::startedAt, WorkflowRunFact::runSeconds)
        .containsExactly(tuple("failure", at(-3600), 300L), tuple("success", at(-1800), 300L));
    assertThat(rows.all(WorkflowJobFact.class))
        .extracting(WorkflowJobFact::attempt, WorkflowJobFact::isFlaky)
        .containsExactly(tuple(1L, true), tuple(2L, false));
  }

  @Test
  void eachRetryIsAnAttemptWithOnlyTheRepeatedJobs() {
    String build = job(1, "build", "success", 0, 5, 50);
    pipeline(1, "push", 0, "failed", 100, build, job(2, "test", "failed", 0, 55, 100));
    pipeline(1, "push", 0, "running", 100, build, job(3, "test", "running", 200, 205, 205));
    assertAttempts("1/1 failure 10 77", "1/2 null 5 null");
    pipeline(1, "push", 0, "failed", 230, build, job(3, "test", "failed", 200, 205, 230));
    pipeline(1, "push", 0, "success", 345, build, job(4, "test", "success", 300, 305, 345));
    assertAttempts("1/1 failure 10 77", "1/2 failure 5 25", "1/3 success 5 40");
    assertThat(rows("deployments: [{by: workflow, name: pipeline, job: test}]").rollouts())
        .extracting(DeploymentFact::deploymentId, row -> row.status().succeededAt())
        .containsExactly(tuple("1", at(345)));
  }

  @Test
  void aPipelineAtAManualJobHasFailedUntilItsFailedJobPasses() {
    String failed = job(1, "test", "failed", 0, 5, 100);
    pipeline(1, "push", 0, "manual", 100, failed);
    assertAttempts("1/1 failure 5 77");
    pipeline(1, "push", 0, "manual", 300, job(2, "test", "success", 200, 205, 300), failed);
    assertAttempts("1/1 failure 5 77", "1/2 action_required 5 95");
  }

  @Test
  void aJobThatMayFailDoesNotFailAPipelineAtAManualJob() {
    String lint = job(1, "lint", "failed", 0, 5, 100).replace("}", ",\"allow_failure\":true}");
    pipeline(1, "push", 0, "manual", 100, lint);
    assertAttempts("1/1 action_required 5 77");
  }

  @Test
  void aManualJobAfterAFailureIsNoRetry() {
    String test = job(1, "test", "failed", 0, 5, 100);
    pipeline(1, "push", 0, "failed", 100, test);
    pipeline(1, "push", 0, "failed", 600, test, job(2, "clean up", "success", 0, 500, 600));
    assertAttempts("1/1 failure 10 77");
  }

  @Test
  void aJobThatIsRetriedBeforeItsPipelineFailsIsFlakyWithinOneAttempt() {
    pipeline(1, "push", 0, "running", 50, job(1, "test", "failed", 0, 5, 50));
    pipeline(1, "push", 0, "success", 100, job(2, "test", "success", 50, 55, 100));
    assertAttempts("1/1 success 10 77");
    assertThat(rows("").all(WorkflowJobFact.class))
        .extracting(WorkflowJobFact::isFlaky)
        .containsExactly(true, false);
  }

  @Test
  void aJobThatNeverGotARunnerWaitedUntilItsEnd() {
    String stuckJob =
        """
        {"id":2,"name":"test","status":"failed","created_at":"%s","finished_at":"%s","queued_duration":600}"""
            .formatted(at(0), at(650));
    pipeline(1, "push", 0, "failed", 650, job(1, "build", "success", 0, 5, 50), stuckJob);
    assertAttempts("1/1 failure 605 77");
  }

  @Test
  void aRetryInAChildPipelineIsAnAttemptOfItsParent() {
    pipeline(2, "parent_pipeline", 1, "failed", 100, job(20, "test", "failed", 0, 5, 100));
    pipeline(1, "push", 0, "failed", 101);
    pipeline(2, "parent_pipeline", 1, "success", 300, job(21, "test", "success", 0, 200, 300));
    pipeline(1, "push", 0, "success", 301);
    assertAttempts("1/1 failure 5 77", "1/2 success 5 100");
    assertThat(rows("").all(WorkflowJobFact.class))
        .extracting(WorkflowJobFact::isFlaky)
        .containsExactly(true, false);
  }

  @Test
  void jobsOfOneNameInSiblingPipelinesAreNotFlaky() {
    pipeline(1, "push", 0, "failed", 300);
    pipeline(2, "parent_pipeline", 1, "failed", 100, job(20, "test", "failed", 0, 5, 100));
    pipeline(3, "parent_pipeline", 1, "success", 300, job(30, "test", "success", 0, 200, 300));
    assertThat(rows("").all(WorkflowJobFact.class))
        .extracting(WorkflowJobFact::isFlaky)
        .containsExactly(false, false);
  }

  @Test
  void aChildDeploysForItsParentUnlessThatRunsForAMergeRequest() {
    pipeline(1, "push", 0, "failed", 300);
    pipeline(2, "parent_pipeline", 1, "success", 100, job(20, "ship", "success", 0, 5, 100));
    pipeline(3, "merge_request_event", 0, "success", 900);
    pipeline(4, "parent_pipeline", 3, "success", 900, job(40, "ship", "success", 0, 800, 900));
    assertThat(
            rows("deployments: [{by: workflow, name: pipeline, job: ship}]")
                .all(DeploymentFact.class))
        .extracting(DeploymentFact::deploymentId, row -> row.status().succeededAt())
        .containsExactly(tuple("1", at(100)));
    assertThat(rows("deployments: [{by: workflow, name: pipeline}]").rollouts()).isEmpty();
  }

  @Test
  void aRuleMayNameAChild() {
    pipeline(2, "parent_pipeline", 1, "success", 100);
    Delivery child = deliveries.remove(0);
    String namedChild = child.body().replace("\"name\":null", "\"name\":\"Deliver\"");
    deliveries.add(new Delivery("gitlab", "pipeline", namedChild, child.receivedAt()));
    pipeline(1, "push", 0, "success", 300);
    assertThat(rows("deployments: [{by: workflow, name: Deliver}]").rollouts())
        .extracting(DeploymentFact::deploymentId)
        .containsExactly("2");
  }

  /** Asserts the run rows, each written as "run/attempt conclusion queueSeconds runSeconds". */
  private void assertAttempts(String... expected) {
    assertThat(rows("").all(WorkflowRunFact.class))
        .map(
            row ->
                "%d/%d %s %d %d"
                    .formatted(
                        row.runId(),
                        row.attempt(),
                        row.conclusion(),
                        row.queuedSeconds(),
                        row.runSeconds()))
        .containsExactly(expected);
  }

  private CaseRows rows(String catalog) {
    return CaseRows.of("GitLab's CI", catalog, deliveries);
  }

  private void pipeline(
      int id, String source, int sourcePipeline, String status, int finished, String... jobs) {
    String body =
        """
        {"object_kind":"pipeline","project":{"id":1,"path_with_namespace":"acme/shop"},
         "object_attributes":{"id":%d,"name":null,"ref":"main","sha":"abc","source":"%s","status":"%s",
           "created_at":"%s","finished_at":"%s","duration":77,"queued_duration":1,"url":"%s/-/pipelines/%d"},
         "source_pipeline":{"pipeline_id":%d},"builds":[%s]}"""
            .formatted(
                id,
                source,
                status,
                at(0),
                at(finished),
                PROJECT,
                id,
                sourcePipeline,
                String.join(",", jobs));
    deliveries.add(new Delivery("gitlab", "pipeline", body, at(10_000)));
  }

  /** Returns the JSON of a job that waited 5 s for its runner. */
  private static String job(
      int id, String name, String status, int created, int started, int finished) {
    return """
        {"id":%d,"name":"%s","status":"%s","created_at":"%s","started_at":"%s","finished_at":"%s",
         "queued_duration":5.2}"""
        .formatted(id, name, status, at(created), at(started), at(finished));
  }

  private static Instant at(long second) {
    return TestObjects.NOW.plusSeconds(second);
  }
}
