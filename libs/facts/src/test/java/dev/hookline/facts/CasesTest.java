package dev.hookline.facts;

import static dev.hookline.facts.CaseRows.hours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.facts.row.PullRequestFact;
import dev.hookline.facts.row.WorkflowRunFact;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How teams ship. Each file in resources/cases tells its story and why its result is right. */
class CasesTest {

  @Test
  void abandonedIssuesHaveNoLeadTime() {
    assertThat(CaseRows.of("abandoned-issues").all(IssueFact.class))
        .hasSize(6)
        .filteredOn(issue -> issue.leadSeconds() != null)
        .extracting(IssueFact::source, issue -> hours(issue.leadSeconds()))
        .containsExactlyInAnyOrder(tuple("jira", 48.0), tuple("github", 48.0));
  }

  @Test
  void timeAsADraftIsNoPickup() {
    assertThat(CaseRows.of("back-to-draft").all(PullRequestFact.class))
        .singleElement()
        .satisfies(request -> assertThat(request.pickupSeconds()).isBetween(3600L, 3780L));
  }

  @Test
  void botsMakeNoChangesAndNoReviews() {
    CaseRows rows = CaseRows.of("bots-and-release-pull-requests");
    assertThat(rows.leadHours()).containsExactly(20.0);
    assertThat(hours(rows.pullRequest(3).pickupSeconds())).isEqualTo(4.0);
  }

  @Test
  void anIncidentCanNeedATypeAndALabel() {
    assertThat(CaseRows.of("bug-and-label").rollouts())
        .extracting(DeploymentFact::failed)
        .containsExactly(false, true);
  }

  @Test
  void theFirstReportedDeploymentDoesNotClaimOldChanges() {
    assertThat(CaseRows.of("deployments-reported-late").leadHours()).containsExactly(3.0);
  }

  @Test
  void aDismissedApprovalIsStillTheFirstReview() {
    assertThat(CaseRows.of("dismissed-review").all(PullRequestFact.class))
        .extracting(
            request -> hours(request.pickupSeconds()),
            request -> Duration.between(request.createdAt(), request.approvedAt()).toHours(),
            PullRequestFact::reviews)
        .containsExactly(tuple(2.0, 10L, 2L));
  }

  @Test
  void inGitFlowAFeatureShipsWithItsRelease() {
    CaseRows rows = CaseRows.of("git-flow");
    assertThat(List.of(1, 3, 4)).map(rows::leadHoursOf).containsExactly(48.0, null, 2.0);
    assertThat(rows.pullRequest(1).counted()).isTrue();
    assertThat(rows.pullRequest(2).counted()).isFalse();
  }

  @Test
  void aFailedJobInAGreenPipelineDeploysNothing() {
    assertThat(CaseRows.of("gitlab-allowed-failure").rollouts()).hasSize(1);
  }

  @Test
  void aManifestRepositoryDeploysTheCode() {
    assertThat(CaseRows.of("gitops").in(770051).leadHoursOf(1)).isEqualTo(50.0);
  }

  @Test
  void anIncidentWeeksLaterFailsNothing() {
    assertThat(CaseRows.of("incident-weeks-later").rollouts())
        .extracting(DeploymentFact::failed, DeploymentFact::recoverySeconds)
        .containsExactly(tuple(false, null));
  }

  @Test
  void aDeletedIssueIsGoneAndAMovedOneKeepsItsLeadTime() {
    CaseRows rows = CaseRows.of("jira-deleted-and-moved");
    assertThat(rows.rollouts()).extracting(DeploymentFact::failed).containsExactly(false);
    assertThat(rows.all(IssueFact.class))
        .extracting(IssueFact::issueKey, IssueFact::project, issue -> hours(issue.leadSeconds()))
        .containsExactly(tuple("SAIL-8", "SAIL", 30.0));
  }

  @Test
  void subTasksHaveNoLeadTime() {
    assertThat(CaseRows.of("jira-sub-tasks").all(IssueFact.class))
        .map(issue -> hours(issue.leadSeconds()))
        .containsExactlyInAnyOrder(100.0, null, null, null);
  }

  @Test
  void aPullRequestThatABotLandsIsMerged() {
    CaseRows rows = CaseRows.of("landed-by-a-bot");
    assertThat(rows.leadHours()).containsExactly(6.0);
    assertThat(rows.all(PullRequestFact.class))
        .map(PullRequestFact::state)
        .containsExactly("merged");
  }

  @Test
  void aPageOfLowUrgencyFailsNothing() {
    CaseRows rows = CaseRows.of("low-urgency-page");
    assertThat(rows.rollouts())
        .map(DeploymentFact::failed)
        .containsExactly(false, false, false, true);
    assertThat(rows.rollouts()).noneMatch(DeploymentFact::isRework);
    assertThat(rows.recoveryHours()).containsExactly(1.0);
  }

  @Test
  void anIncidentFailsOnlyItsOwnService() {
    assertThat(
            CaseRows.of("monorepo-incident").all(DeploymentFact.class).stream()
                .sorted(Comparator.comparing(DeploymentFact::succeededAt)))
        .extracting(DeploymentFact::service, DeploymentFact::failed, DeploymentFact::isRework)
        .containsExactly(
            tuple("shoal-api", true, false),
            tuple("shoal-web", false, false),
            tuple("shoal-web", false, false));
  }

  @Test
  void aSharedLibraryShipsWithTheFirstOfItsServices() {
    assertThat(List.of(1, 2))
        .map(CaseRows.of("monorepo-shared-library")::leadHoursOf)
        .containsExactly(10.0, 4.0);
  }

  @Test
  void aBackportDeliversOnlyItsOriginal() {
    CaseRows rows = CaseRows.of("release-branch-backport");
    assertThat(rows.leadHoursOf(1)).isNull();
    assertThat(rows.leadHours()).hasSize(1);
  }

  @Test
  void aDeployedRevertIsARecoveryAndRework() {
    CaseRows rows = CaseRows.of("revert");
    assertThat(rows.rollouts())
        .extracting(DeploymentFact::failed, DeploymentFact::isRework)
        .containsExactly(tuple(true, false), tuple(false, true));
    assertThat(rows.recoveryHours()).containsExactly(0.5);
  }

  @Test
  void eachRepositoryHasItsOwnRules() {
    CaseRows rows = CaseRows.of("rules-per-repository");
    assertThat(rows.in(770342).rollouts()).hasSize(1);
    assertThat(rows.in(770341).rollouts()).map(DeploymentFact::failed).containsExactly(false);
    assertThat(rows.in(770341).leadHours()).containsExactly(50.0);
  }

  @Test
  void aWorkflowIsKnownByItsNameAndNotByThatOfItsRun() {
    CaseRows rows = CaseRows.of("run-name");
    assertThat(rows.rollouts()).hasSize(2);
    assertThat(rows.leadHours()).hasSize(2);
    assertThat(rows.all(WorkflowRunFact.class))
        .map(WorkflowRunFact::workflow)
        .containsExactly("Rollout", "Rollout");
  }

  @Test
  void aSkippedProductionJobDeploysNothing() {
    CaseRows rows = CaseRows.of("skipped-production-job");
    assertThat(rows.rollouts()).hasSize(1);
    assertThat(rows.leadHours()).containsExactly(2.0, 74.0, 98.0);
  }

  @Test
  void leadTimeStartsWithTheCommitBeforeARebaseOrSquash() {
    assertThat(CaseRows.of("squash-rebase-merge-queue").all(PullRequestFact.class))
        .extracting(
            PullRequestFact::number,
            request -> hours(request.leadSeconds()),
            PullRequestFact::linkMethod)
        .containsExactlyInAnyOrder(tuple(1L, 32.0, "commit"), tuple(2L, 8.0, "commit"));
  }

  @Test
  void aRolloutToThreeRegionsCountsOnce() {
    assertThat(CaseRows.of("three-regions").rollouts())
        .extracting(DeploymentFact::failed, DeploymentFact::teams)
        .containsExactly(tuple(false, List.of("compass")), tuple(true, List.of("compass")));
  }

  @Test
  void aRollbackRecoversWhileTheTicketStaysOpen() {
    CaseRows rows = CaseRows.of("ticket-open-for-follow-up");
    assertThat(rows.rollouts()).hasSize(7).filteredOn(DeploymentFact::failed).hasSize(1);
    assertThat(rows.rollouts()).filteredOn(DeploymentFact::isRework).hasSize(1);
    assertThat(rows.recoveryHours()).map(Math::round).containsExactly(1L);
  }

  @Test
  void directCommitsAreChanges() {
    CaseRows rows = CaseRows.of("trunk-without-pull-requests");
    assertThat(rows.rollouts()).hasSize(3);
    assertThat(rows.leadHours()).containsExactly(1.0, 3.0);
  }
}
