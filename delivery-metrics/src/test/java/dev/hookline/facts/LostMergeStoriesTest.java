package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static dev.hookline.facts.Story.sha;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.PullRequestFact;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how merges are inferred when their event is lost. Pull request 1 has the head "h" on the
 * branch "topic", and no event reports its merge.
 */
class LostMergeStoriesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          github | Merge pull request #1 from acme/topic
          github | Change 1 (#1)
          github | Merge pull request 'Change 1' (#1) from topic into main
          gitlab | Merge branch 'topic' into 'main'
          """)
  void aPushOfTheHeadMergesForCertain(String source, String subject) {
    Story story = opened(source);
    story.push("main", commit("h", "Work"), commit("m", subject), commit("d", "Merge topic-2 fix"));
    Instant pushedAt = story.now();
    story.deploy("d");

    CaseRows rows = story.rows("");
    assertMerged(rows, pushedAt, /* isGuessed= */ false);
    assertThat(rows.all(ChangeFact.class))
        .extracting(ChangeFact::sha, row -> row.deployment().linkMethod())
        .containsExactlyInAnyOrder(tuple(sha("m"), "commit"), tuple(sha("d"), "commit"));
  }

  @Test
  void aForkWhoseBranchHasTheNameOfTheBaseIsNotMergedByAPull() {
    Story story = new Story("github");
    story.merge(1, "main", "h", "main", "m");
    story.loseLastWebhook();
    story.push(
        "main",
        commit("h", "Work"),
        commit("m", "Merge pull request #1 from ada/main"),
        commit("p", "Merge branch 'main' of example.com:acme/shop"));

    assertThat(story.rows("").all(ChangeFact.class)).extracting(ChangeFact::sha).contains(sha("m"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aFastForwardIsOneChange(String source) {
    Story story = opened(source);
    story.push("main", commit("g", "Start the work"), commit("h", "Work"));

    CaseRows rows = story.rows("");
    assertMerged(rows, story.now(), /* isGuessed= */ false);
    assertThat(rows.all(ChangeFact.class)).extracting(ChangeFact::sha).containsExactly(sha("h"));
  }

  @ParameterizedTest
  @CsvSource({"github, Change 1 (#1)", "github, Fix (#7) (#1)", "gitlab, Change 1 (!1)"})
  void aSubjectThatEndsWithTheNumberMergesByAGuess(String source, String subject) {
    Story story = opened(source);
    story.push("main", commit("m", subject));
    Instant pushedAt = story.now();
    story.deploy("m");

    CaseRows rows = story.rows("");
    assertMerged(rows, pushedAt, /* isGuessed= */ true);
    assertThat(rows.all(ChangeFact.class))
        .extracting(ChangeFact::sha, ChangeFact::counted, row -> row.deployment().linkMethod())
        .containsExactly(tuple(sha("m"), true, "time"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          github | stable | h | Work
          github | stable | m | Change 1 (#1)
          github | main   | m | Change 11 (#11)
          github | main   | m | Prepare (#1) (#2)
          github | main   | m | Revert "Change 1 (#1)"
          gitlab | main   | m | Fix the issue (#1)
          """)
  void otherPushesMergeNothing(String source, String branch, String commit, String subject) {
    Story story = opened(source);
    story.push(branch, commit(commit, subject));

    assertThat(lifecycle(story.rows("")).state()).isEqualTo("open");
  }

  @Test
  void aCommitOfAnotherPullRequestOnlyMentionsTheNumber() {
    Story story = opened("github");
    story.merge(2, "squashed", "h2", "main", "m2");
    story.push("main", commit("m2", "Prepare (#1)"));
    story.push("merged", commit("h3", "Prepare more (#1)"));
    story.merge(3, "merged", "h3", "main", "m3");
    story.push("main", commit("h3", "Prepare more (#1)"), commit("m3", "Merge pull request #3"));

    assertThat(lifecycle(story.rows("")).state()).isEqualTo("open");
  }

  @Test
  void aMergeRequestWithoutCommitsStaysOpen() {
    Story story = new Story("gitlab");
    story.push("main", commit("a", "Work"));
    story.merge(1, "topic", "a", "main", "m");
    story.loseLastWebhook();

    assertThat(lifecycle(story.rows("")).state()).isEqualTo("open");
  }

  @ParameterizedTest
  @CsvSource({"edited, open", "closed, closed"})
  void aLaterEventOverrulesTheGuess(String action, String state) {
    Story story = opened("github");
    story.push("main", commit("m", "Prepare (#1)"));
    story.webhook(
        "github",
        "pull_request",
        """
        {"action": "%s", "repository": {"id": 1, "full_name": "acme/shop", "default_branch": "main"},
         "pull_request": {"id": 101, "number": 1, "state": "%s", "created_at": "2026-03-02T03:00:00Z",
           "updated_at": "NOW", "base": {"ref": "main"}, "head": {"ref": "topic", "sha": "%s"}}}"""
            .formatted(action, state, sha("h")));

    assertThat(lifecycle(story.rows("")).state()).isEqualTo(state);
  }

  @Test
  void theEventOfTheMergeReplacesTheGuess() {
    Story story = opened("github");
    story.push("main", commit("early", "Prepare (#1)"));
    story.merge(1, "topic", "h", "main", "m");
    story.amend(Map.of("pull_request", Map.of("closed_at", story.now().toString())));

    CaseRows rows = story.rows("");
    assertMerged(rows, story.now(), /* isGuessed= */ false);
    assertThat(rows.all(ChangeFact.class)).extracting(ChangeFact::sha).containsExactly(sha("m"));
  }

  private static Story opened(String source) {
    Story story = new Story(source);
    story.push("topic", commit("g", "Start the work"), commit("h", "Work"));
    story.merge(1, "topic", "h", "main", "m");
    story.loseLastWebhook();
    return story;
  }

  private static void assertMerged(CaseRows rows, Instant at, boolean isGuessed) {
    assertThat(lifecycle(rows))
        .extracting(
            PullRequestFact.Lifecycle::state,
            PullRequestFact.Lifecycle::mergedAt,
            PullRequestFact.Lifecycle::closedAt,
            PullRequestFact.Lifecycle::isMergeGuessed)
        .containsExactly("merged", at, at, isGuessed);
  }

  private static PullRequestFact.Lifecycle lifecycle(CaseRows rows) {
    return rows.pullRequest(1).lifecycle();
  }
}
