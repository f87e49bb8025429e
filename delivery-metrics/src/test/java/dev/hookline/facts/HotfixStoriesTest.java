package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static dev.hookline.facts.Story.sha;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.row.DeploymentFact;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which rollouts a hotfix marks as failed, and which as rework. */
class HotfixStoriesTest {

  @Test
  void aHotfixIsReworkAndTheRolloutBeforeItRecoversWithIt() {
    CaseRows rows = CaseRows.of("hotfix-without-a-ticket");

    assertThat(outcomes(rows)).containsExactly("hotfix", "rework", "");
    assertThat(rows.rollouts().get(0).stability().recoverySeconds()).isEqualTo(2 * 3600);
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aLabelOrTheCatalogsOwnPatternMarksAHotfix(String source) {
    Story story = deployedOnce(source);
    story.merge(2, "topic", "h2", "main", "m2");
    story.amend(
        source.equals("github")
            ? Map.of("pull_request", Map.of("labels", List.of(Map.of("name", "Hotfix"))))
            : Map.of("labels", List.of(Map.of("title", "type::hotfix"))));
    story.push("main", commit("m2", "Change 2", "a"));
    story.deploy("m2");

    assertThat(outcomes(story.rows(""))).containsExactly("hotfix", "rework");
    assertThat(outcomes(story.rows("hotfixes: '!*'"))).containsExactly("", "");
    assertThat(outcomes(story.rows("hotfixes: ['change 2', '!*']")))
        .containsExactly("hotfix", "rework");
  }

  @Test
  void aHotfixAfterTheWindowIsOnlyRework() {
    Story story = deployedOnce("github");
    story.skip(48);
    merge(story, 2, "hotfix/a", "main", "Fix");
    story.deploy("m2");

    assertThat(outcomes(story.rows(""))).containsExactly("", "rework");
  }

  @Test
  void aHotfixDoesNotFailTheRollbackBeforeIt() {
    Story story = deployedOnce("github");
    story.squash(2, "main", "a");
    story.deploy("m2");
    story.deploy("m1");
    merge(story, 3, "hotfix/a", "main", "Fix");
    story.deploy("m3");

    assertThat(outcomes(story.rows(""))).containsExactly("", "rolled back", "rework", "rework");
  }

  @ParameterizedTest
  @ValueSource(strings = {"merged", "copied"})
  void aHotfixThatReturnsToTheLineOfDevelopmentCountsOnce(String way) {
    Story story = deployedOnce("github");
    story.branch("develop", "m1");
    merge(story, 2, "hotfix/a", "main", "Fix");
    story.deploy("m2");
    if (way.equals("merged")) {
      merge(story, 3, "hotfix/a", "develop", "Fix");
    } else {
      merge(story, 3, "hotfix/a-again", "develop", pickOf("m2"));
    }
    story.squash(4, "develop", "b");
    story.deploy("m4", "develop", "production", "success");

    assertThat(outcomes(story.rows(""))).containsExactly("hotfix", "rework", "");
  }

  @Test
  void aBackportThatShipsItsOriginalFirstIsAHotfix() {
    Story story = deployedOnce("github");
    story.branch("release-1", "m1");
    story.squash(2, "main", "a");
    merge(story, 3, "hotfix/a", "release-1", pickOf("m2"));
    story.deploy("m3", "release-1", "production", "success");
    story.deploy("m2");

    assertThat(outcomes(story.rows(""))).containsExactly("hotfix", "rework", "");
  }

  @Test
  void eachHotfixFromOneBranchCounts() {
    Story story = deployedOnce("github");
    for (int number = 2; number <= 3; number++) {
      merge(story, number, "hotfix", "main", "Fix");
      story.deploy("m" + number);
    }

    assertThat(outcomes(story.rows(""))).containsExactly("hotfix", "hotfix rework", "rework");
  }

  @Test
  void aBranchThatIsReusedAfterItWasMergedIntoBothLinesIsANewHotfix() {
    Story story = deployedOnce("github");
    story.branch("develop", "m1");
    merge(story, 2, "hotfix", "develop", "Fix");
    story.merge(3, "hotfix", "h2", "main", "m3");
    story.push("main", commit("m3", "Fix (#3)", "a"));
    story.deploy("m3");
    merge(story, 4, "hotfix", "main", "Fix another fault");
    story.deploy("m4");

    assertThat(outcomes(story.rows(""))).containsExactly("hotfix", "hotfix rework", "rework");
  }

  @Test
  void aBranchThatIsReusedForTheNextReleaseIsANewHotfix() {
    Story story = deployedOnce("github");
    story.branch("release-1", "m1");
    merge(story, 2, "hotfix", "release-1", "Fix");
    story.deploy("m2", "release-1", "production", "success");
    story.skip(14 * 24);
    story.squash(3, "main", "a");
    story.branch("release-2", "m3");
    story.deploy("m3", "release-2", "production", "success");
    merge(story, 4, "hotfix", "release-2", "Fix another fault");
    story.deploy("m4", "release-2", "production", "success");

    assertThat(outcomes(story.rows(""))).containsExactly("hotfix", "rework", "hotfix", "rework");
  }

  private static Story deployedOnce(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "a");
    story.deploy("m1");
    return story;
  }

  private static void merge(Story story, int number, String branch, String base, String message) {
    story.push(branch, commit("h" + number, message, "a"));
    story.merge(number, branch, "h" + number, base, "m" + number);
    story.push(base, commit("m" + number, message, "a"));
  }

  private static String pickOf(String commit) {
    return "Fix\n\n(cherry picked from commit " + sha(commit) + ")";
  }

  /** Returns the failure of each rollout, followed by "rework" if it is rework. */
  private static List<String> outcomes(CaseRows rows) {
    return rows.rollouts().stream()
        .map(DeploymentFact::stability)
        .map(row -> (row.failed() ? row.failure() : "") + (row.isRework() ? " rework" : ""))
        .map(String::strip)
        .toList();
  }
}
