package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static dev.hookline.facts.Story.sha;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the facts from an imported clone, both alone and combined with a provider's webhooks. */
class GitStoriesTest {

  private Story story = new Story("github");
  private ImportedClone git = new ImportedClone(90, "acme/lib");

  @Test
  void eachCommitThatIsNoMergeIsAChangeWhosePartsAreNotKnown() {
    git.commit("a", "Start");
    git.commit("side", "Merge two lists", "a");
    git.commit("b", "Add search", "a");
    git.tag("v1.0.0", "b");
    git.commit("m", "Take the side branch", "b", "side");
    git.tag("v1.1.0-rc.1", "m");
    git.tag("v1.1.0", "m");
    git.commit("c", "Later", "m");

    assertThat(links(""))
        .containsExactly(
            "Start: v1.0.0",
            "Merge two lists: v1.1.0",
            "Add search: v1.0.0",
            "Later: not deployed yet");
    ChangeFact change = rows("").all(ChangeFact.class).get(2);
    assertThat(change.leadTime().leadSeconds()).isEqualTo(4200);
    assertThat(change.leadTime())
        .extracting("codingSeconds", "pickupSeconds", "reviewSeconds", "deploySeconds")
        .containsOnlyNulls();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Add search (#12)",
        "Revert \"Add search (#12)\" (#13)",
        "Merged PR 12: Add search",
        "Pull request #12: Add search",
        "Merged in search (pull request #12)"
      })
  void aSquashHasOnlyTheTimeFromItsMerge(String subject) {
    git.commit("a", subject);
    git.tag("v1.0.0", "a");

    assertThat(rows("").all(ChangeFact.class))
        .extracting("leadTime.leadSeconds", "leadTime.deploySeconds", "whyNot")
        .containsExactly(tuple(null, 3600L, "pull request not seen"));
  }

  @Test
  void aCommitThatIsWrittenAtItsMergeIsASquash() {
    git.commit("a", "Start");
    git.commit("s", "Add search", "a");
    git.at(Instant.parse("2026-03-01T01:50:02Z"));
    git.commit("m", "Merge branch 'search' into 'main'", "a", "s");
    git.tag("v1.0.0", "m");

    assertThat(links("")).containsExactly("Start: v1.0.0", "Add search: pull request not seen");
  }

  @Test
  void theFewOtherCommitsAmongSquashesDoNotDecideTheLeadTime() {
    git.commit("c0", "Start");
    for (int i = 1; i <= 30; i++) {
      git.commit("c" + i, i <= 15 ? "Fix (#%d)".formatted(i) : "Direct " + i, "c" + (i - 1));
    }
    git.tag("v1.0.0", "c30");

    assertThat(links(""))
        .contains("Start: v1.0.0", "Direct 16: pull request not seen", "Direct 30: v1.0.0");
  }

  @Test
  void onlyTheMainFamilyOfTagsCounts() {
    git.commit("a", "Start");
    git.tag("v0.1.0", "a");
    git.at(Instant.parse("2031-01-01T00:00:00Z"));
    git.commit("b", "More", "a");
    git.tag("lib-util-0.7.1", "b");
    git.tag("lib-1.53.1", "b");

    assertThat(deployments("")).containsExactly("lib-1.53.1");
  }

  @Test
  void aMonorepoCountsItsMainPackageAndAnAbandonedCommitDoesNotWait() {
    git = new ImportedClone(90, "acme/shop");
    git.commit("a", "Start");
    git.tag("@acme/plugin-old@0.1.0", "a");
    git.tag("@acme/plugin@1.0.0", "a");
    git.tag("@acme/shop@1.0.0", "a");
    git.onDefaultBranch(false);
    git.commit("x", "Abandoned experiment", "a");
    git.tag("@acme/shop@2.0.0-next.1", "x");
    git.commit("f", "Fix of the old version", "a");
    git.tag("@acme/shop@1.0.1", "f");
    git.onDefaultBranch(true);
    git.commit("b", "More", "a");
    git.tag("@acme/shop@1.1.0", "b");
    git.commit("c", "Waiting", "b");
    git.tip("c");

    assertThat(deployments(""))
        .containsExactly("@acme/shop@1.0.0", "@acme/shop@1.0.1", "@acme/shop@1.1.0");
    assertThat(rows("").all(ChangeFact.class))
        .filteredOn(row -> !row.liveness().pendingServices().isEmpty())
        .extracting(ChangeFact::title)
        .containsExactly("Waiting");
  }

  @Test
  void theCommitOfALightweightTagIsDeployedButHasNoLeadTime() {
    git.commit("a", "Earlier");
    git.commit("b", "Tagged", "a");
    git.lightweightTag("v1.0.0", "b");

    assertThat(rows("").all(ChangeFact.class))
        .extracting("title", "deployment.deploymentId", "leadTime.leadSeconds", "whyNot")
        .containsExactly(
            tuple("Earlier", "v1.0.0", 4200L, null),
            tuple("Tagged", "v1.0.0", null, "time of the tag not known"));
    assertThat(deployments("")).containsExactly("v1.0.0");
  }

  @Test
  void aShortVersionBesideTheFullOneIsNoDeployment() {
    git.commit("a", "Start");
    git.tag("v1.2", "a");
    git.tag("v1.2.1-rc.1", "a");
    git.commit("b", "More", "a");
    git.tag("v1", "b");
    git.tag("v1.2.1", "b");

    assertThat(links("")).containsExactly("Start: v1.2", "More: v1.2.1");
  }

  @Test
  void theCatalogOrTheApiReplacesTheVersionTags() {
    git.commit("a", "Start");
    git.tag("v1.0.0", "a");
    git.commit("b", "More", "a");
    git.tag("live-7", "b");

    assertThat(deployments("")).containsExactly("v1.0.0");
    assertThat(deployments("deployments: [{by: tag, pattern: 'live-*'}]"))
        .containsExactly("live-7");
    assertThat(deployments("services: {lib: {repository: acme/lib, tags: 'live-*'}}"))
        .containsExactly("v1.0.0", "live-7");
    story.report("lib", "acme/lib", "b", "failure");
    assertThat(deployments("")).containsExactly("v1.0.0");
    story.report("lib", "acme/lib", "b", "success");
    assertThat(deployments("")).containsExactly("2");
    assertThat(links("")).containsExactly("Start: 2", "More: 2");
  }

  @Test
  void aTagOnAReleaseBranchShipsItsCommitsAndTheOriginalsOfItsCherryPicks() {
    git.commit("a", "Start");
    git.commit("b", "Feature", "a");
    git.commit("c", "Fix", "b");
    git.commit("d", "Patch (#3)", "c");
    git.onDefaultBranch(false);
    git.commit("p", "Fix\n\n(cherry picked from commit " + sha("c") + ")", "a");
    git.commit("q", "Patch (#3)", "p");
    git.commit("h", "Hotfix", "q");
    git.tag("1.0.1", "h");
    git.tag("2.0.0", "d");

    assertThat(rows("").all(ChangeFact.class).get(3).deployment().deploymentId())
        .isEqualTo("1.0.1");
    assertThat(links(""))
        .containsExactly(
            "Start: 1.0.1",
            "Feature: 2.0.0",
            "Fix: 1.0.1",
            "Patch (#3): pull request not seen",
            "Fix: backport",
            "Patch (#3): backport",
            "Hotfix: 1.0.1");
    assertThat(rows("").all(DeploymentFact.class)).noneMatch(row -> row.stability().failed());
  }

  @ParameterizedTest
  @ValueSource(strings = {"commit", "merge", "title"})
  void aRevertFailsTheTagThatShippedItsOriginal(String names) {
    git.commit("a", "Start");
    git.commit("commit", "Add search (#12)", "a");
    git.commit("merge", "Merge search", "a", "commit");
    git.tag("v1", "merge");
    git.commit(
        "r",
        names.equals("title")
            ? "Revert \"Add search (#12)\" (#13)"
            : "Undo\n\nThis reverts commit " + sha(names),
        "merge");
    git.tag("v2", "r");

    assertThat(rows("").all(DeploymentFact.class))
        .extracting(row -> row.stability().failure(), row -> row.stability().isRework())
        .containsExactly(tuple("reverted", false), tuple(null, true));
    assertThat(links("")).hasSize(3);
  }

  @Test
  void laterImportsMoveTagsAndForgetRewrittenCommitsButAStaleCloneDoesNot() {
    git.commit("a", "Start");
    git.commit("b", "Typo", "a");
    git.tag("v1", "b");
    git.tip("b");
    git.at(Instant.parse("2026-03-01T01:00:00Z"));
    git.commit("a", "Start");
    git.tag("v1", "a");
    git.at(Instant.parse("2026-03-01T12:00:00Z"));
    git.commit("c", "Amended", "a");
    git.tip("c");
    git.tip("a");

    assertThat(links("")).containsExactly("Start: v1", "Amended: not deployed yet");
  }

  @Test
  void aShallowCloneThatEndsAfterTheLastImportIsNoForcePush() {
    git.commit("a", "Start", "unknown");
    git.commit("typo", "Typo", "a");
    git.tip("typo");
    git.commit("b", "Amended", "a");
    git.tip("b");
    git.commit("d", "First shallow", "c");
    git.tip("d");
    git.commit("f", "Second shallow", "e");
    git.tag("v1", "f");
    git.tip("f");

    assertThat(rows("").all(ChangeFact.class))
        .extracting(
            ChangeFact::title,
            row -> row.deployment().deploymentId(),
            row -> "time".equals(row.deployment().linkMethod()))
        .containsExactly(
            tuple("Start", "v1", true),
            tuple("Amended", "v1", true),
            tuple("First shallow", "v1", true),
            tuple("Second shallow", "v1", false));
  }

  @Test
  void aLateTagOfAnOldCommitIsARollbackOnlyIfThatWasDeployedBefore() {
    git.commit("a", "Start");
    git.commit("b", "More", "a");
    git.commit("c", "Bad", "b");
    git.tag("v2", "b");
    git.tag("v1", "a");
    git.tag("v3", "c");
    git.tag("v4", "b");

    assertThat(rows("").all(DeploymentFact.class))
        .filteredOn(row -> row.stability().failed())
        .extracting(DeploymentFact::deploymentId)
        .containsExactly("v3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void theProviderWinsFromItsFirstPushOnAndShipsWhatWasWaiting(String source) {
    story = new Story(source);
    git = new ImportedClone(90, "Acme/Shop");
    git.commit("a", "Start");
    git.tag("v1", "a");
    git.commit("root", "Waiting", "a");
    git.commit("t1", "Topic begins", "root");
    git.commit("t2", "Topic ends", "t1");
    story.merge(1, "topic", "t2", "main", "m1");
    story.push("main", commit("m1", "Merge topic"));
    git.at(story.now());
    git.commit("m1", "Merge topic", "root", "t2");
    story.push("main", commit("d", "Direct"));
    git.commit("d", "Direct", "m1");
    git.tag("v2", "d");
    story.skip(5);
    assertThat(deployments("")).containsExactly("v1", "v2");
    story.deploy("d");
    git.at(story.now());
    git.tag("v3", "d");

    assertThat(links("")).containsExactly("Direct: 1", "Change 1: 1", "Start: v1", "Waiting: 1");
    assertThat(rows("").all(DeploymentFact.class))
        .extracting("repository.source", "repository.repoId", "service", "deploymentId")
        .containsExactly(tuple("git", 1L, "acme/shop", "v1"), tuple(source, 1L, "acme/shop", "1"));
    assertThat(rows("").all(ChangeFact.class))
        .extracting(row -> row.repository().repoId())
        .containsOnly(1L);
  }

  @Test
  void theCloneContinuesWhereTheProvidersPushesEnd() {
    git = new ImportedClone(90, "acme/shop");
    git.commit("root", "Start");
    story.push("main", commit("d", "Direct"));
    git.at(story.now());
    git.commit("d", "Direct", "root");
    story.skip(5);
    story.deploy("d");
    git.at(story.now());
    git.commit("e", "At the new host", "d");
    git.tag("v3", "e");
    assertThat(links("")).contains("Direct: 1", "At the new host: v3");

    story.push("main", commit("e", "At the new host"));
    assertThat(rows("").all(ChangeFact.class))
        .filteredOn(row -> row.title().equals("At the new host"))
        .extracting("repository.source")
        .containsExactly("github");
    assertThat(deployments("")).containsExactly("1");
  }

  @Test
  void anOldPullRequestReplacesOnlyItsOwnCommitsAlsoAfterARebase() {
    git = new ImportedClone(90, "acme/shop");
    git.commit("a", "Start");
    git.commit("r1", "Rebased first", "a");
    git.at(Instant.parse("2026-03-01T02:00:00Z"));
    git.commit("r2", "Rebased last", "r1");
    git.commit("root", "After it", "r2");
    git.tag("v1", "root");
    story.skip(-24);
    story.merge(1, "topic", "gone", "main", "r2");

    assertThat(links("")).containsExactly("Change 1: v1", "Start: v1", "After it: v1");
  }

  @Test
  void aTagThatBothKnowCountsOnceAtTheTimeOfItsPush() {
    git = new ImportedClone(90, "acme/shop");
    git.commit("root", "Start");
    git.tag("v1", "root");
    story.tag("v1", "root");

    for (String catalog : List.of("", "deployments: [{by: tag}]")) {
      assertThat(rows(catalog).all(DeploymentFact.class))
          .extracting(row -> row.repository().source(), row -> row.status().succeededAt())
          .containsExactly(tuple("github", story.now()));
    }
  }

  @Test
  void commitsBetweenTheLastImportAndTheFirstPushLeaveAGuess() {
    git = new ImportedClone(90, "acme/shop");
    git.commit("a", "Start");
    git.tip("a");
    story.deploy("root");

    assertThat(rows("").all(ChangeFact.class))
        .extracting(row -> row.deployment().deploymentId(), row -> row.deployment().linkMethod())
        .containsExactly(tuple("1", "time"));
  }

  @Test
  void clonesUnderTheFormerAndTheNewNameAreOneRepository() {
    story.in(1, "acme/store", "main");
    story.push("main", commit("d", "Direct"));
    for (ImportedClone clone :
        List.of(new ImportedClone(90, "acme/shop"), new ImportedClone(91, "acme/store"))) {
      clone.commit("root", "Start");
      clone.tag("v1", "root");
      story.add(clone.objects);
    }

    assertThat(story.rows("").all(ChangeFact.class))
        .extracting(
            ChangeFact::title, row -> row.repository().repoId(), row -> row.repository().repoName())
        .containsExactly(tuple("Direct", 1L, "acme/store"), tuple("Start", 1L, "acme/store"));
  }

  @Test
  @Tag("bulk")
  void fiftyThousandCommitsWithTagsOnTwoBranchesTakeSeconds() {
    git.commit("c0", "Start");
    for (int i = 1; i < 50_000; i++) {
      git.commit("c" + i, "Change " + i, "c" + (i - 1));
      if (i % 50 == 49) {
        git.tag("v2." + i, "c" + i);
        git.commit("h" + i, "Hotfix " + i, i < 50 ? "c0" : "h" + (i - 50));
        git.tag("v1." + i, "h" + i);
      }
    }
    git.tip("c49999");
    long start = System.nanoTime();

    CaseRows rows = rows("");

    long millis = (System.nanoTime() - start) / 1_000_000;
    System.out.println("51,000 commits and 2,000 tags, in both orders: " + millis + " ms");
    assertThat(rows.all(ChangeFact.class)).hasSize(51_000).allMatch(ChangeFact::counted);
    assertThat(rows.all(DeploymentFact.class))
        .hasSize(2_000)
        .noneMatch(row -> row.stability().failed());
    assertThat(millis).isLessThan(120_000);
  }

  private CaseRows rows(String catalog) {
    story.add(git.objects);
    return story.rows(catalog);
  }

  private List<String> links(String catalog) {
    return rows(catalog).all(ChangeFact.class).stream()
        .map(
            row ->
                row.title()
                    + ": "
                    + (row.counted() ? row.deployment().deploymentId() : row.whyNot()))
        .toList();
  }

  private List<String> deployments(String catalog) {
    return rows(catalog).all(DeploymentFact.class).stream()
        .filter(DeploymentFact::counted)
        .sorted(Comparator.comparing(row -> row.status().createdAt()))
        .map(DeploymentFact::deploymentId)
        .toList();
  }
}
