package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static dev.hookline.facts.Story.sha;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which rollouts fail and which repair them, in scenarios that resources/cases does not
 * cover.
 */
class FailureStoriesTest {

  private static final String GITOPS =
      "services: {shop: {repository: acme/shop, deployed_from: {repository: acme/fleet, path: shop}}}";

  @Test
  void fluxDeploysAServiceOnlyWithAChangeOfItsManifests() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    story.in(2, "acme/fleet", "main");
    story.push("main", commit("f1", "Deploy " + sha("m1"), "shop/app.yaml"));
    story.push("main", commit("f2", "Scale the cart", "cart/app.yaml"));
    story.push("main", commit("f3", "Deploy " + sha("m2"), "shop/app.yaml"));
    for (String manifests : new String[] {"f1", "f1", "f2", "f3", "f3", "f2"}) {
      reconcile(story, "shop", "main@sha1:" + sha(manifests));
    }

    assertThat(story.rows(GITOPS).all(DeploymentFact.class))
        .extracting(row -> row.stability().failure())
        .containsExactly(null, "rolled back", null);
    assertThat(story.rows(GITOPS).all(DeploymentFact.class))
        .noneMatch(DeploymentFact::isChangeGuessed);
    assertThat(story.rows("").all(DeploymentFact.class))
        .hasSize(4)
        .allMatch(DeploymentFact::isChangeGuessed);
  }

  @Test
  void aRevisionThatFluxReportsForSeveralServicesIsAGuess() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    reconcile(story, "shop", "main@sha1:" + sha("m1"));
    reconcile(story, "shop", "main@sha1:" + sha("m2"));
    reconcile(story, "cart", "main@sha1:" + sha("m2"));

    String monorepo = "services: {shop: {repository: acme/shop}, cart: {repository: acme/shop}}";
    assertThat(story.rows(monorepo).all(DeploymentFact.class))
        .extracting("service", "sha", "isChangeGuessed")
        .containsExactlyInAnyOrder(
            tuple("shop", sha("m1"), false),
            tuple("shop", sha("m2"), true),
            tuple("cart", sha("m2"), true));
  }

  private static void reconcile(Story story, String kustomization, String revision) {
    story.webhook(
        "flux",
        "ReconciliationSucceeded",
        """
        {"involvedObject": {"kind": "Kustomization", "name": "%s"}, "timestamp": "NOW",
         "reason": "ReconciliationSucceeded", "metadata": {"revision": "%s"}}"""
            .formatted(kustomization, revision));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aRollbackFailsWhatItReplacesAndTheRedeploymentIsANewRollout(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    for (String commit : new String[] {"m1", "m2", "m1", "m2"}) {
      story.deploy(commit, "main", "prod-eu", "success");
      story.deploy(commit, "main", "prod-us", "success");
    }

    assertThat(story.rows("").rollouts())
        .extracting(
            DeploymentFact::deploymentId,
            row -> row.stability().failure(),
            row -> row.stability().isRework())
        .containsExactly(
            tuple("1", null, false),
            tuple("3", "rolled back", false),
            tuple("5", null, true),
            tuple("7", null, false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void reportsWithAbbreviatedCommitsShowARollback(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    for (String commit : new String[] {"m1", "m2", "m1"}) {
      story.report("shop", "", commit, "success");
    }

    assertSecondWasRolledBack(story.rows(""));
  }

  @Test
  void reportsOfAnUnknownRepositoryMayAbbreviateDifferently() {
    Story story = new Story("github");
    story.reportHash("mainframe", "", sha("m1"), "success");
    story.report("mainframe", "", "m2", "success");
    story.reportHash("mainframe", "", sha("m2"), "success");
    story.reportHash("mainframe", "", sha("m1").substring(0, 8), "success");

    assertSecondWasRolledBack(story.rows(""));
  }

  @Test
  void aReportWithoutARepositoryHasThatOfTheOtherReportsOfItsService() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    story.report("checkout", "acme/shop", "m1", "success");
    story.report("checkout", "", "m2", "success");
    story.report("checkout", "acme/shop", "m1", "success");

    assertSecondWasRolledBack(story.rows(""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"shop", "acme/shop"})
  void aServiceWithTheNameOfItsRepositoryAlsoHasTheDeploymentsOfTheWebhooks(String service) {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    story.deploy("m1");
    story.deploy("m2");
    story.report(service, "", "m2", "success");
    story.report(service, "", "m1", "success");

    assertSecondWasRolledBack(story.rows(""));
  }

  @Test
  void aFailureInTheSecondOfTheSuccessCountsIfItIsTheLastState() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.deploy("root", "main", "production", "failure", "success");
    story.deploy("m1", "main", "production", "success", "failure");

    assertThat(story.rows("").rollouts())
        .extracting(row -> row.stability().failure())
        .containsExactly(null, "failure status");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aPushedRevertThatNamesAPullRequestIsNoChangeButFailsTheRollout(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.deploy("m1");
    story.push("main", commit("r", "Revert \"Change 1 (#1)\"\n\nThis reverts commit " + sha("m1")));
    story.deploy("r");

    CaseRows rows = story.rows("");

    // At GitLab, #1 is an issue.
    assertThat(rows.all(ChangeFact.class)).hasSize(source.equals("gitlab") ? 2 : 1);
    assertThat(rows.rollouts())
        .extracting(row -> row.stability().failure(), row -> row.stability().isRework())
        .containsExactly(tuple("reverted", false), tuple(null, true));
  }

  @Test
  void aRevertOfARevertFailsNothingButRevertingItAgainDoes() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.deploy("m1");
    String previous = "m1";
    for (String revert : new String[] {"revert", "again", "second revert"}) {
      story.push("main", commit(revert, "Undo\n\nThis reverts commit " + sha(previous)));
      story.deploy(revert);
      previous = revert;
    }

    assertThat(story.rows("").rollouts())
        .extracting(row -> row.stability().failure(), row -> row.stability().isRework())
        .containsExactly(
            tuple("reverted", false),
            tuple(null, true),
            tuple("reverted", false),
            tuple(null, true));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"revert: Change 1", "Revert(cart)!: \"Change 1\"", "revert: Change 1 (#1)"})
  void aConventionalRevertNamesItsOriginalByTitle(String subject) {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.deploy("m1");
    story.push("main", commit("r", subject));
    story.deploy("r");

    assertThat(story.rows("").rollouts())
        .extracting(row -> row.stability().failure())
        .containsExactly("reverted", null);
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aRevertAfterTheWindowIsOnlyRework(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.deploy("m1");
    story.skip(48);
    story.push("main", commit("r", "Revert \"Change 1\""));
    story.deploy("r");

    assertThat(story.rows("").rollouts())
        .extracting(row -> row.stability().failed(), row -> row.stability().isRework())
        .containsExactly(tuple(false, false), tuple(false, true));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aRevertOfTheManifestsIsARollback(String source) {
    Story story = new Story(source);
    twoManifests(story);
    story.deploy("f1");
    story.deploy("f2");
    story.push("main", commit("f3", "Revert \"Deploy " + sha("m2") + "\"", "shop/values.yaml"));
    story.deploy("f3");

    assertSecondWasRolledBack(story.rows(GITOPS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aMessageMayNameTheOldCommitBeforeTheNewOne(String source) {
    Story story = new Story(source);
    twoManifests(story);
    story.deploy("f1");
    story.deploy("f2");
    story.push("main", commit("f3", "From " + sha("m2") + " to " + sha("m1"), "shop/values.yaml"));
    story.deploy("f3");

    assertSecondWasRolledBack(story.rows(GITOPS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void deployingOlderManifestsIsARollback(String source) {
    Story story = new Story(source);
    twoManifests(story);
    for (String commit : new String[] {"f1", "f2", "f2", "f1"}) {
      story.deploy(commit);
    }

    assertSecondWasRolledBack(story.rows(GITOPS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aReportMayNameTheCommitOfTheManifests(String source) {
    Story story = new Story(source);
    twoManifests(story);
    story.report("shop", "", "f1", "success");
    story.report("shop", "acme/fleet", "f2", "success");
    story.report("shop", "", "m1", "success");

    assertSecondWasRolledBack(story.rows(GITOPS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void manifestsThatDidNotGoLiveAreListedAndShipNothing(String source) {
    Story story = new Story(source);
    twoManifests(story);
    story.deploy("f2", "main", "staging", "success");
    story.deploy("f2", "main", "production", "failure");
    story.deploy("f1");

    CaseRows rows = story.rows(GITOPS).in(1);

    assertThat(rows.all(DeploymentFact.class))
        .extracting(DeploymentFact::sha, DeploymentFact::whyNot)
        .containsExactly(
            tuple(sha("m1"), null),
            tuple(sha("m2"), "not production"),
            tuple(sha("m2"), "never succeeded"));
    assertThat(rows.pullRequest(2).deployment().deployedAt()).isNull();
  }

  /** Adds the code commits m1 and m2, and the manifest commits f1 and f2 that deploy them. */
  private static void twoManifests(Story story) {
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    story.in(2, "acme/fleet", "main");
    story.push("main", commit("f1", "Deploy " + sha("m1").substring(0, 7), "shop/values.yaml"));
    story.push("main", commit("f2", "Deploy " + sha("m2"), "shop/values.yaml"));
  }

  private static void assertSecondWasRolledBack(CaseRows rows) {
    assertThat(rows.rollouts())
        .extracting(
            DeploymentFact::sha,
            row -> row.stability().failure(),
            row -> row.rollout().isRollback())
        .containsExactly(
            tuple(sha("m1"), null, false),
            tuple(sha("m2"), "rolled back", false),
            tuple(sha("m1"), null, true));
  }
}
