package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how job and workflow names affect whether and how a GitHub deployment counts. */
class JobStoriesTest {
  private final Story story = new Story("github");

  @BeforeEach
  void mergeThreeChanges() {
    for (int number = 1; number <= 3; number++) {
      story.squash(number, "main", "a");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      build            |                         | counts
      Plan and apply   |                         | counts
      deploy (dry-run) |                         | job does not deploy
      deploy / plan    |                         | job does not deploy
      backup           | deploying_jobs: backup  | counts
      vacuum           | deploying_jobs: "!vac*" | job does not deploy
      """)
  void theOnlyJobCountsUnlessAPatternExcludesIt(String job, String catalog, String reason) {
    run("Ship", job, "m1", "success");

    assertThat(story.rows(Objects.toString(catalog, "")).all(DeploymentFact.class))
        .extracting(row -> Objects.toString(row.whyNot(), "counts"))
        .containsExactly(reason);
  }

  @Test
  void aPassedBuildShipsNothingIfTheJobThatDeploysFails() {
    run("Ship", "build", "m1", "success");
    run("Ship", "deploy", "m1", "failure");
    run("Ship", "build", "m3", "success");
    run("Ship", "deploy", "m3", "success");

    assertThat(deploymentsOfChanges(story.rows(""))).containsExactly("4", "4", "4");
  }

  @ParameterizedTest
  @ValueSource(strings = {"m1", "m2", "m3"})
  void aRollbackWorkflowFailsTheLiveRolloutWhateverCommitItReports(String reported) {
    run("Ship", "deploy", "m1", "success");
    run("Ship", "deploy", "m2", "success");
    run("Rollback production", "api", reported, "success");
    run("Rollback production", "web", reported, "success");
    run("Ship", "deploy", "m3", "success");

    CaseRows rows = story.rows("");

    assertThat(rows.rollouts())
        .extracting(row -> row.stability().failure())
        .containsExactly(null, "rolled back", null, null);
    assertThat(deploymentsOfChanges(rows)).containsExactly("1", "2", "5");
    assertThat(rows.all(DeploymentFact.class))
        .filteredOn(DeploymentFact::isShaGuessed)
        .hasSize(reported.equals("m1") ? 0 : 2);
  }

  @Test
  void noLinkByCommitRestsOnTheCommitOfARollbackWorkflow() {
    run("Rollback", "deploy", "m2", "success");
    run("Ship", "deploy", "m3", "success");

    assertThat(story.rows("").all(ChangeFact.class))
        .extracting(row -> row.deployment().linkMethod())
        .containsExactly("time", "time", "commit");
  }

  @ParameterizedTest
  @CsvSource({"Deploy or rollback, ''", "Rollback, rollback_workflows: \"!*\""})
  void anotherWorkflowDeploysTheCommitThatItReports(String workflow, String catalog) {
    run("Ship", "deploy", "m1", "success");
    run("Ship", "deploy", "m2", "success");
    run(workflow, "deploy", "m3", "success");

    assertThat(deploymentsOfChanges(story.rows(catalog))).containsExactly("1", "2", "3");
  }

  @Test
  void aRuleCanNameARollbackWorkflow() {
    List<String> workflows = List.of("Ship", "Ship", "Rollback");
    for (int i = 0; i < workflows.size(); i++) {
      story.workflowRun(workflows.get(i), "m" + (i + 1));
    }

    CaseRows rows =
        story.rows("deployments: [{by: workflow, name: Ship}, {by: workflow, name: Rollback}]");

    assertThat(rows.rollouts())
        .extracting(row -> row.stability().failure())
        .containsExactly(null, "rolled back", null);
  }

  private void run(String workflow, String job, String commit, String state) {
    story.deploy(commit, "main", "production", state);
    story.amend(Map.of("workflow", Map.of("name", workflow), "check_run", Map.of("name", job)));
  }

  private static List<String> deploymentsOfChanges(CaseRows rows) {
    return rows.all(ChangeFact.class).stream().map(row -> row.deployment().deploymentId()).toList();
  }
}
