package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static dev.hookline.facts.Story.imported;
import static dev.hookline.facts.Story.sha;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.PullRequestFact;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which deployment ships which change, in scenarios that resources/cases does not cover. */
class ChangeStoriesTest {

  @ParameterizedTest
  @CsvSource({
    "Merge #12 and #13 into one form, 1",
    "Merge #12, 0",
    "Merge #12 #13, 0",
    "Merge #12: Add a form, 0",
    "Merge #12 into main, 0"
  })
  void aSubjectWithNumbersIsAMergeOnlyInTheFormsOfTools(String subject, int changes) {
    Story story = new Story("github");
    story.push("main", commit("a", subject));

    assertThat(story.rows("").all(ChangeFact.class)).hasSize(changes);
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aPromotionShipsTheFeaturesAndIsNotDeployedBeforeItsMerge(String source) {
    Story story = new Story(source);
    story.branch("develop", "root");
    story.squash(1, "develop", "a");
    story.deploy("root");
    story.deploy("m1", "develop", "production", "success");
    story.merge(2, "develop", "m1", "main", "m2");
    story.push("main", commit("m1", "Change 1"), commit("m2", "Merge develop"));
    story.deploy("m2");

    assertThat(story.rows("").all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId(), ChangeFact::whyNot)
        .containsExactly(tuple("2", null), tuple("3", "promotion"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aBackportWithAnAbbreviatedTrailerShipsOnlyItsOriginal(String source) {
    Story story = new Story(source);
    story.branch("stable", "root");
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    story.push(
        "pick",
        commit("p", "Fix\n\n(cherry picked from commit " + sha("m2").substring(0, 8) + ")"));
    story.merge(3, "pick", "p", "stable", "m3");
    story.push("stable", commit("p", "Fix"), commit("m3", "Merge pick"));
    story.tag("v1.0.1", "m3");

    assertThat(story.rows("deployments: [{by: tag}]").all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId(), ChangeFact::whyNot)
        .containsExactly(
            tuple(null, "not deployed yet"), tuple("v1.0.1", null), tuple("v1.0.1", "backport"));
  }

  @ParameterizedTest
  @CsvSource({
    "[1.x] Add search (#1), true",
    "[1.x] feat: search (#1), true",
    "Prepare the index (#1), false"
  })
  void aNumberMakesACopyOnlyWithTheTitleOrTheSubjectOfTheMerge(String subject, boolean isCopy) {
    Story story = new Story("github");
    story.branch("stable", "root");
    story.merge(1, "topic", "h1", "main", "m1");
    story.amend(Map.of("pull_request", Map.of("title", "Add search")));
    story.push("main", commit("m1", "feat: search (#1)"));
    story.push("stable", commit("p", subject));
    story.tag("v1.0.1", "p");

    assertThat(story.rows("deployments: [{by: tag}]").all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId())
        .containsExactly(isCopy ? "v1.0.1" : null);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          Merge remote-tracking branch 'origin/x' | ~~                           | false
          Merge tag 'v1.0'                        | ~~                           | false
          Merge develop                           | ~~                           | false
          Merge origin/develop into main          | ~~                           | false
          Merge accounts                          | ~~                           | true
          Merge accounts into customers           | ~~                           | true
          Merge branch offices                    | ~~                           | true
          Merge develop and test settings         | ~~                           | true
          Sync upstream                           | merge_subjects: [Sync *]     | false
          Merge develop                           | merge_subjects: ["!Merge *"] | true
          """)
  void aDirectCommitIsAMergeOnlyWithGitsSubjectOrAKnownBranch(
      String subject, String catalog, boolean isChange) {
    Story story = new Story("github");
    story.branch("main", "root");
    story.push("main", commit("m", subject));
    story.push("develop", commit("d", "Work"));

    assertThat(story.rows(catalog).all(ChangeFact.class)).hasSize(isChange ? 1 : 0);
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aFastForwardHasThePathsOfAllItsCommits(String source) {
    Story story = new Story(source);
    story.push("topic", commit("h1", "One", "api/a"), commit("h2", "Two", "web/a"));
    story.merge(1, "topic", "h2", "main", "h2");
    story.push("main", commit("h1", "One", "api/a"), commit("h2", "Two", "web/a"));
    story.report("api", "", "h2", "success");

    CaseRows rows =
        story.rows(
            "services: {api: {repository: acme/shop, path: api}, web: {repository: acme/shop, path: web}}");

    assertThat(rows.all(ChangeFact.class)).hasSize(1);
    assertThat(rows.pullRequest(1).services()).containsExactly("api", "web");
    assertThat(rows.pullRequest(1).deployment().service()).isEqualTo("api");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aGapOfLostPushesIsBridgedByAGuess(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.merge(2, "topic", "h2", "main", "m2");
    story.branch("main", "unlisted");
    story.push("main", commit("c", "Tidy up"));
    story.deploy("c");

    assertThat(story.rows("").all(ChangeFact.class))
        .extracting(row -> row.deployment().linkMethod())
        .containsExactly("commit", "time", "time");
  }

  @Test
  void aPushThatIsReceivedAfterItsMergeStillStartsTheLeadTime() {
    Story story = new Story("gitlab");
    Instant writtenAt = story.now();
    story.merge(1, "topic", "h1", "main", "m1");
    var commit = commit("h1", "Work");
    commit.put("timestamp", writtenAt.toString());
    story.push("topic", commit);

    assertThat(story.rows("").pullRequest(1).lifecycle().firstCommitAt()).isEqualTo(writtenAt);
  }

  @Test
  void theNumberOfAnIssueDoesNotShipALaterMergeRequest() {
    Story story = new Story("gitlab");
    story.push("main", commit("c", "Fix the login (#1)"));
    story.deploy("c");
    story.squash(1, "main", "a");

    assertThat(story.rows("").pullRequest(1).deployment().deployedAt()).isNull();
  }

  @Test
  void importedParentsReplaceTheOrderOfAPush() {
    Story story = new Story("github");
    story.merge(1, "one", "h1", "develop", "m1");
    story.merge(2, "hotfix", "h2", "main", "m2");
    story.push("main", imported("m1", "root"), imported("m2", "root"), imported("m3", "m2", "m1"));
    story.deploy("m2");
    story.deploy("m3");

    assertThat(story.rows("").all(PullRequestFact.class))
        .extracting(row -> row.deployment().deploymentId())
        .containsExactly("2", "1");
  }

  @Test
  void aReleaseHasItsTagOrElseItsTargetAndAPrereleaseShipsNothing() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    story.squash(3, "main", "a");
    story.release("v3-rc", "main", true);
    story.release("v1", "main", false);
    story.tag("v1", "m1");
    story.release("v2", sha("m2"), false);
    story.release("v3", "refs/heads/main", false);

    assertThat(story.rows("deployments: [{by: release}]").all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId(), row -> row.deployment().linkMethod())
        .containsExactly(tuple("2", "commit"), tuple("3", "commit"), tuple("4", "time"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void mergesStayDeploymentsWhenTheDefaultBranchIsRenamed(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.in(1, "acme/shop", "trunk");
    story.branch("trunk", "m1");
    story.squash(2, "trunk", "a");

    assertThat(story.rows("deployments: [{by: merge}]").all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId())
        .containsExactly("1", "2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aReportSurvivesTheRenamingOfItsRepositoryAndAVoidOneIsGone(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.report("shop", "acme/shop", "m1", "void");
    story.report("shop", "acme/shop", "m1", "failure");
    story.report("shop", "acme/shop", "m1", "success");
    story.in(1, "acme/store", "main");
    story.squash(2, "main", "a");

    CaseRows rows = story.rows("services: {shop: {repository: acme/store}}");

    assertThat(rows.all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId(), row -> row.deployment().linkMethod())
        .containsExactly(tuple("3", "commit"), tuple(null, null));
    assertThat(rows.all(DeploymentFact.class))
        .extracting(DeploymentFact::whyNot)
        .containsExactly(null, "never succeeded");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aDeploymentOfATagIsOneOfTheServiceWithThatTag(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "api/a");
    story.squash(2, "main", "web/a");
    story.deploy("m2", "web-v1", "production", "success");

    CaseRows rows =
        story.rows(
            """
 services:
   api: {repository: acme/shop, path: api, tags: api-v*}
   web: {repository: acme/shop, path: web, tags: web-v*}
 """);

    assertThat(rows.all(ChangeFact.class))
        .extracting(row -> row.deployment().service())
        .containsExactly(null, "web");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void theTagOfAnUnlistedPackageDoesNotShipAListedService(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "api/a");
    story.squash(2, "main", "cli/a");
    story.tag("cli-v1", "m2");
    story.tag("api-v1", "m2");

    CaseRows rows =
        story.rows(
            "{deployments: [{by: tag}], services: {api: {repository: acme/shop, path: api, tags: api-v*}}}");

    assertThat(rows.all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId())
        .containsExactly("api-v1", "cli-v1");
  }
}
