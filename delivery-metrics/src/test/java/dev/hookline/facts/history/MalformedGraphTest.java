package dev.hookline.facts.history;

import static dev.hookline.facts.history.BuiltHistory.sha;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Checks that no commit graph that a sender might claim can hang the computation or overflow its
 * stack.
 */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("bulk")
class MalformedGraphTest {

  private final BuiltHistory history = new BuiltHistory();

  @Test
  void deliversACommitThatIsItsOwnParent() {
    history.merge(1, sha(1), sha(1), sha(1));
    history.push("main", sha(1), sha(1), "file");
    history.deploy(1, "production", sha(1));

    assertThat(deployments()).containsExactly("1");
  }

  @Test
  void deliversEachCommitOfACycleOnce() {
    for (int i = 0; i < 3; i++) {
      history.push("main", sha(i), sha((i + 1) % 3), "file");
    }
    history.deploy(1, "production", sha(1));
    history.deploy(2, "production", sha(2));

    assertThat(deployments()).containsExactly("1", "1", "1");
  }

  @Test
  void deliversPullRequestsThatMergeEachOther() {
    history.merge(1, sha(2), sha(2), sha(1));
    history.merge(2, sha(1), sha(1), sha(2));
    history.deploy(1, "production", sha(1));

    assertThat(deployments()).containsExactly("1", "1");
  }

  @Test
  void followsAHundredThousandCommitsInALine() {
    int commits = 100_000;
    for (int i = 1; i <= commits; i++) {
      history.push("main", sha(i - 1), sha(i), "file");
    }
    history.deploy(1, "production", sha(commits));
    history.deploy(2, "production", sha(1));

    assertThat(deployments()).hasSize(commits).containsOnly("1");
  }

  @Test
  void endsWhenEachPushFollowsARandomCommit() {
    int commits = 10_000;
    Random random = new Random(1);
    for (int i = 1; i <= commits; i++) {
      history.push("main", sha(1 + random.nextInt(commits)), sha(i), "file");
      if (i % 10 == 0) {
        history.deploy(i, "production", sha(i));
      }
    }

    assertThat(deployments()).hasSizeBetween(commits - 10, commits).contains("10");
  }

  private List<String> deployments() {
    return history.changes(Catalog.DEFAULT).stream()
        .map(row -> row.deployment().deploymentId())
        .toList();
  }
}
