package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static dev.hookline.facts.Story.imported;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which deployment links are certain or guessed, and which changes are then live. */
class GraphStoriesTest {

  @ParameterizedTest
  @CsvSource({"github, true", "gitlab, true", "github, false", "gitlab, false"})
  void aHotfixStartsAtTheLiveCommitAndDoesNotShipWhatWaits(String source, boolean isPushed) {
    Story story = oneLiveAndOneWaiting(source);
    if (isPushed) {
      story.push("fix", commit("f", "Fix"));
    }
    story.deploy("f", "fix", "production", "success");
    story.merge(3, "fix", "f", "main", "m3");
    story.push("main", commit("m3", "Change 3"));
    assertThat(links(story.rows("")))
        .containsExactly(
            "#1 in 1 by commit, live", "#2 not deployed yet", "#3 in 2 by commit, live");

    story.deploy("m2");
    assertThat(links(story.rows("")))
        .containsExactly("#1 in 1 by commit, live", "#2 in 3 by commit, live", "#3 in 2 by commit");
    assertThat(story.rows("").all(DeploymentFact.class))
        .noneMatch(row -> row.rollout().isRollback());
  }

  @ParameterizedTest
  @CsvSource({"version-2, '#2 in 2 by time, live'", "hotfix/login, '#2 not deployed yet'"})
  void whereOnlyTopicBranchesAreDeployedTheyStartAtTheirBaseUnlessNamedHotfix(
      String branch, String link) {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.push("version-1", commit("v1", "Set the version"));
    story.deploy("v1", "version-1", "production", "success");
    story.squash(2, "main", "a");
    story.push(branch, commit("v2", "Set the version"));
    story.deploy("v2", branch, "production", "success");

    assertThat(links(story.rows(""))).containsExactly("#1 in 1 by time, live", link);
  }

  @ParameterizedTest
  @CsvSource({"release/2, ''", "ship-2, 'release_branches: [ship-*]'"})
  void aReleaseBranchStartsAtTheLineOfDevelopmentByAGuessThatStays(String branch, String catalog) {
    Story story = new Story("github");
    story.deploy("root");
    story.branch("develop", "root");
    story.squash(1, "develop", "a");
    story.push(branch, commit("r", "Set the version"));
    story.squash(2, "develop", "a");
    story.deploy("r", branch, "production", "success");
    story.deploy("m2");

    assertThat(links(story.rows(catalog)))
        .containsExactly("#1 in 2 by time, live", "#2 in 3 by commit, live");
  }

  @Test
  void realParentsReplaceAGuessedStart() {
    Story story = oneLiveAndOneWaiting("github");
    story.push("release-1", imported("r", "m1"));
    story.deploy("r", "release-1", "production", "success");
    assertThat(links(story.rows(""))).endsWith("#2 not deployed yet");

    story.push("fix", imported("f", "m2"));
    story.deploy("f", "fix", "production", "success");
    assertThat(links(story.rows(""))).endsWith("#2 in 3 by commit, live");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aDivergedBranchThatIsDeployedOverMainTakesItsChangesOut(String source) {
    Story story = oneLiveAndOneWaiting(source);
    story.deploy("m2");
    story.branch("stable", "m1");
    story.squash(3, "stable", "a");
    story.deploy("m3", "stable", "production", "success");

    assertThat(links(story.rows("")))
        .containsExactly("#1 in 1 by commit, live", "#2 in 2 by commit", "#3 in 3 by commit, live");
  }

  @ParameterizedTest
  @CsvSource({"prod-eu, prod-us", "prod-us, prod-eu"})
  void aChangeIsCertainlyLiveIfOneRegionCertainlyRunsIt(String certain, String guessed) {
    Story story = new Story("github");
    story.squash(1, "main", "file");
    story.deploy("m1", "main", certain, "success");
    story.deploy("unknown commit", "main", guessed, "success");

    assertThat(story.rows("").all(ChangeFact.class))
        .extracting(row -> row.liveness().isCertainlyLive())
        .containsExactly(true);
  }

  @Test
  void aChangeIsLiveWhileOneRegionRunsIt() {
    Story story = oneLiveAndOneWaiting("github");
    story.deploy("m2");
    story.deploy("m2", "main", "prod-eu", "success");
    story.deploy("m1");
    assertThat(links(story.rows(""))).endsWith("#2 in 2 by commit, live");

    story.deploy("m1", "main", "prod-eu", "success");
    assertThat(links(story.rows(""))).endsWith("#2 in 2 by commit");
  }

  @Test
  void onlyTheLastCommitOfAPushCertainlyContainsTheCommitBefore() {
    Story story = oneLiveAndOneWaiting("github");
    story.push("main", commit("c", "One"), commit("d", "Two"));
    story.deploy("c");

    assertThat(links(story.rows("")))
        .contains("#2 in 2 by time, live", "One in 2 by commit, live", "Two not deployed yet");
  }

  @ParameterizedTest
  @CsvSource({"github, commit", "gitlab, time"})
  void aPushToATopicBranchOnGitLabMayBeForced(String source, String method) {
    Story story = oneLiveAndOneWaiting(source);
    story.branch("topic", "m2");
    story.push("topic", commit("t", "Work"));
    story.deploy("t", "topic", "production", "success");

    assertThat(links(story.rows(""))).endsWith("#2 in 2 by " + method + ", live");
  }

  @Test
  void onGitLabTheLowerBranchOfAStackMayBeForcePushedToo() {
    Story story = oneLiveAndOneWaiting("gitlab");
    story.push("lower", commit("l", "Work"));
    story.squash(3, "lower", "a");
    story.push("lower", commit("rewritten", "Work"));
    story.merge(4, "lower", "rewritten", "main", "m4");
    story.push("main", commit("m4", "Change 4"));
    story.deploy("m4");

    assertThat(links(story.rows(""))).endsWith("#3 in 2 by time, live", "#4 in 2 by commit, live");
  }

  @Test
  void theCasesHaveTheirLinks() {
    assertThat(links(CaseRows.of("gitlab-rebased-on-merge")))
        .containsExactly("#1 in 1 by commit, live", "#2 in 1 by commit, live");
    assertThat(links(CaseRows.of("hotfix-without-a-ticket")))
        .containsExactly(
            "#1 in 1 by commit, live", "#2 in 3 by commit, live", "#3 in 2 by commit, live");
  }

  @Test
  void aRebaseOnMergeDropsAMergeCommitAndDoesNotTakeAnotherAuthorsOrAnOlderCommit() {
    Story story = new Story("gitlab");
    story.push("main", commit("old", "Fix"));
    story.push("topic", commit("a", "Add"), commit("b", "Fix"), commit("h", "Merge main"));
    Map<String, Object> foreign = commit("other", "Fix");
    foreign.put("author", Map.of("name", "Bo"));
    story.merge(1, "topic", "h", "main", "h");
    story.skip(-1);
    story.push("main", foreign);
    story.push("main", commit("a2", "Add"), commit("b2", "Fix"));
    story.deploy("other");
    story.deploy("b2");

    assertThat(links(story.rows("")))
        .containsExactly(
            "Fix in 1 by commit, live", "Fix in 1 by commit, live", "#1 in 2 by commit, live");
  }

  @Test
  void inACloneTheSameAuthorshipOnAnotherBranchIsACopyAlsoAfterAMergeBack() {
    ImportedClone git = new ImportedClone(90, "acme/lib");
    git.commit("a", "Start");
    git.commit("fix", "Fix", "a");
    git.commit("typo", "Typo", "fix");
    git.copy("again", "fix", "typo");
    git.copy("mergedBack", "typo", "a");
    git.onDefaultBranch(false);
    git.copy("pick", "fix", "mergedBack");
    git.commit("other", "Fix", "pick");
    git.tag("v1.0.1", "other");
    git.onDefaultBranch(true);
    git.commit("m", "Merge stable", "again", "mergedBack");
    git.tag("v2.0.0", "m");
    Story story = new Story("github");
    story.add(git.objects);

    assertThat(links(story.rows("")))
        .containsExactly(
            "Start in v1.0.1 by commit, live",
            "Fix in v1.0.1 by commit, live",
            "Typo in v1.0.1 by commit, live",
            "Fix in v2.0.0 by commit, live",
            "Typo backport",
            "Fix backport",
            "Fix in v1.0.1 by commit");
  }

  @Test
  void onGitLabAPushOfAnOlderCommitToMainMayBeForced() {
    Story story = new Story("gitlab");
    Map<String, Object> older = commit("mine", "Mine");
    older.put("timestamp", story.now().toString());
    story.squash(1, "main", "a");
    story.push("main", older);
    story.deploy("mine");

    assertThat(links(story.rows("")))
        .containsExactly("Mine in 1 by commit, live", "#1 in 1 by time, live");
  }

  /** The push looks the same whether it has added to the merge or replaced it. */
  @ParameterizedTest
  @CsvSource({"false, time, 1", "true, commit, 2", ", commit, 2"})
  void onGitLabADirectPushToAnUnprotectedBranchMayBeForced(
      @Nullable Boolean isProtected, String method, int certainlyLive) {
    Story story = new Story("gitlab");
    story.squash(1, "main", "a");
    story.push("main", commit("mine", "Mine"));
    if (isProtected != null) {
      story.amend(Map.of("ref_protected", isProtected));
    }
    story.deploy("mine");

    assertThat(links(story.rows("")))
        .containsExactly("Mine in 1 by commit, live", "#1 in 1 by " + method + ", live");
    assertThat(story.rows("").all(ChangeFact.class))
        .filteredOn(row -> row.liveness().isCertainlyLive())
        .hasSize(certainlyLive);

    story.push("main", imported("mine", "root"));
    assertThat(links(story.rows(""))).contains("#1 not deployed yet");
  }

  @Test
  void onGitLabAPushWithoutCommitsMayBeForcedEvenIfItEndsAtAMerge() {
    Story story = new Story("gitlab");
    story.squash(1, "main", "a");
    story.squash(2, "main", "a");
    story.loseLastWebhook();
    story.webhook(
        "gitlab",
        "push",
        """
        {"ref": "refs/heads/main", "before": "%s", "after": "%s", "commits": [],
         "project": {"id": 1, "path_with_namespace": "acme/shop", "default_branch": "main"}}"""
            .formatted(Story.sha("m2"), Story.sha("m1")));
    story.deploy("m1");

    assertThat(links(story.rows(""))).noneMatch(link -> link.startsWith("#2 in 1 by commit"));
  }

  @ParameterizedTest
  @CsvSource({"Typo, time", "Add, time", "Change 1, time", "Bump, commit"})
  void onGitLabAPushThatRepeatsASubjectSinceTheLastMergeMayBeForced(String subject, String method) {
    Story story = new Story("gitlab");
    story.push("main", commit("bump", "Bump"));
    story.squash(1, "main", "a");
    story.push("main", commit("add", "Add"));
    story.push("main", commit("typo", "Typo"));
    story.push("main", commit("again", subject));
    story.amend(Map.of("ref_protected", true));
    story.deploy("again");

    assertThat(links(story.rows(""))).contains("#1 in 1 by " + method + ", live");
  }

  @ParameterizedTest
  @CsvSource({"Set the version, time", "Merge main, commit"})
  void onGitLabAReleaseBranchThatMovesToMainWithoutAMergeMayBeForced(
      String subject, String method) {
    Story story = new Story("gitlab");
    story.branch("release", "root");
    story.squash(1, "release", "a");
    story.squash(2, "main", "a");
    story.push("release", commit("m2", "Change 2"), commit("r", subject));
    story.deploy("r", "release", "production", "success");

    assertThat(links(story.rows("")))
        .containsExactly("#1 in 1 by " + method + ", live", "#2 in 1 by commit, live");
  }

  @Test
  void aRebaseOnMergeOfAForkIsGuessedToBeThePushAtThatTime() {
    Story story = new Story("gitlab");
    story.merge(1, "main", "h", "main", "h");
    story.amend(Map.of("object_attributes", Map.of("source_project_id", 9)));
    story.skip(-1);
    story.push("main", commit("a2", "Add"), commit("h2", "Fix"));
    story.push("main", commit("later", "Later"));
    story.deploy("later");

    assertThat(links(story.rows("")))
        .containsExactly("Later in 1 by commit, live", "#1 in 1 by time, live");
  }

  @Test
  void aRebaseOnMergeOfAStackHasTheCommitsOfBothBranches() {
    Story story = new Story("gitlab");
    story.push("lower", commit("l", "Lower"));
    story.push("upper", commit("l", "Lower"), commit("u", "Upper"));
    story.merge(2, "upper", "u", "lower", "u");
    story.push("lower", commit("u", "Upper"));
    story.merge(1, "lower", "u", "main", "u");
    story.push("main", commit("l2", "Lower"), commit("u2", "Upper"));
    story.deploy("u2");

    assertThat(links(story.rows("")))
        .containsExactly("#2 in 1 by commit, live", "#1 in 1 by commit, live");
  }

  @ParameterizedTest
  @CsvSource({"Change 2, '#2 in 1 by time, live'", "Other work, '#2 not deployed yet'"})
  void theLowerBranchOfAStackKeepsTheUpperIfItIsOnlyRebased(String subject, String link) {
    Story story = new Story("github");
    story.push("lower", commit("l", "Lower"));
    story.amend(Map.of("created", true));
    story.squash(2, "lower", "a");
    story.push("lower", commit("l2", "Lower"), commit("rebased", subject));
    story.amend(Map.of("forced", true));
    story.merge(1, "lower", "rebased", "main", "m1");
    story.push("main", commit("m1", "Change 1"));
    story.deploy("m1");

    assertThat(links(story.rows(""))).contains(link);
  }

  @Test
  void aCommitOfAMergeQueueFollowsTheMergeBeforeIt() {
    Story story = new Story("github");
    for (int number = 1; number <= 3; number++) {
      story.push("gh-readonly-queue/main/pr-" + number, commit("m" + number, "Change"));
      story.merge(number, "topic-" + number, "h" + number, "main", "m" + number);
    }
    story.deploy("root");
    story.push("main", commit("m1", "Change"), commit("m2", "Change"), commit("m3", "Change"));
    story.deploy("m2");

    assertThat(links(story.rows("")))
        .containsExactly("#1 in 2 by time, live", "#2 in 2 by commit, live", "#3 not deployed yet");
  }

  @Test
  void aBranchThatIsMergedIntoTwoBranchesCountsOnce() {
    Story story = new Story("github");
    story.branch("release-1", "root");
    story.push("fix", commit("f", "Fix"));
    story.merge(1, "fix", "f", "release-1", "m1");
    story.push("release-1", commit("m1", "Change 1"));
    story.deploy("m1", "release-1", "production", "success");
    assertThat(links(story.rows(""))).containsExactly("#1 in 1 by commit, live");

    story.merge(2, "fix", "f", "main", "m2");
    story.push("main", commit("m2", "Change 2"));
    assertThat(links(story.rows(""))).containsExactly("#1 backport", "#2 in 1 by commit, live");
  }

  @ParameterizedTest
  @CsvSource({
    "a b, '#1 in 1 by commit, live', '#2 backport'",
    "b, '#1 not deployed yet', '#2 in 1 by commit, live'"
  })
  void cherryPicksOfAllCommitsOfAPullRequestAreItsBackport(
      String picked, String original, String backport) {
    Story story = new Story("github");
    story.branch("release-1", "root");
    story.push("topic", commit("a", "Work a"), commit("b", "Work b"));
    story.merge(1, "topic", "b", "main", "m1");
    story.push("main", commit("a", "Work a"), commit("b", "Work b"), commit("m1", "Merge topic"));
    story.push(
        "backport",
        Stream.of(picked.split(" "))
            .map(name -> cherryPick(name, "Work " + name))
            .toArray(Map<?, ?>[]::new));
    story.merge(2, "backport", "copy of b", "release-1", "m2");
    story.push("release-1", commit("m2", "Change 2"));
    story.deploy("m2", "release-1", "production", "success");

    assertThat(links(story.rows(""))).containsExactly(original, backport);
  }

  @Test
  void aCherryPickOfGitLabsSquashCommitIsABackport() {
    Story story = new Story("gitlab");
    story.branch("release-1", "root");
    story.push("topic", commit("a", "Work a"), commit("b", "Work b"));
    story.merge(1, "topic", "b", "main", "m1");
    story.push("main", commit("s1", "Change 1"), commit("m1", "Merge branch 'topic'"));
    story.push("backport", cherryPick("s1", "Change 1"));
    story.merge(2, "backport", "copy of s1", "release-1", "m2");
    story.push("release-1", commit("s2", "Change 2"), commit("m2", "Merge branch 'backport'"));
    story.deploy("m2", "release-1", "production", "success");

    assertThat(links(story.rows(""))).containsExactly("#1 in 1 by commit, live", "#2 backport");
  }

  @Test
  void aLaterDeploymentProvesThatAGuessedChangeIsLive() {
    Story story = oneLiveAndOneWaiting("github");
    story.deploy("unknown");
    assertThat(story.rows("").all(ChangeFact.class).get(1).liveness().isCertainlyLive()).isFalse();

    story.deploy("m2");
    assertThat(links(story.rows(""))).endsWith("#2 in 2 by time, live");
    assertThat(story.rows("").all(ChangeFact.class).get(1).liveness().isCertainlyLive()).isTrue();
  }

  private static Map<String, Object> cherryPick(String original, String subject) {
    return commit(
        "copy of " + original,
        subject + "\n\n(cherry picked from commit " + Story.sha(original) + ")");
  }

  /** Returns a story in which #1 is merged as m1 and deployed, and then #2 is merged as m2. */
  private static Story oneLiveAndOneWaiting(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.deploy("m1");
    story.squash(2, "main", "a");
    return story;
  }

  private static List<String> links(CaseRows rows) {
    return rows.all(ChangeFact.class).stream().map(GraphStoriesTest::describe).toList();
  }

  private static String describe(ChangeFact row) {
    String name = row.number() == null ? row.title() : "#" + row.number();
    if (!row.counted()) {
      return name + " " + row.whyNot();
    }
    return "%s in %s by %s%s"
        .formatted(
            name,
            row.deployment().deploymentId(),
            row.deployment().linkMethod(),
            row.liveness().isLive() ? ", live" : "");
  }
}
