package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static dev.hookline.facts.Story.sha;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.ServiceFact;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which issues a change refers to, which AI assistant helped with it, and where it is live.
 */
class WhereStoriesTest {

  private static final String SERVICES =
      """
      services:
        cart: {repository: acme/shop, path: cart, environment: prod-cart, project: SHOP}
        web: {repository: acme/shop, path: web, environment: prod-web}
      """;
  private static final Repository JIRA =
      new Repository(new Origin(TestObjects.ORG, "jira", "e", 1), 77, "SHOP", "");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | shop-12-fix          | Work                                  | SHOP-12
          true  | ada/fix_Shop-123     | SHOP-7: and SHOP-123                  | SHOP-123 SHOP-7
          true  | bump-shop-7.2        | UTF-8, SHA-256, CVE-2024-1, COVID-19  | ''
          true  | patch-1              | Fixes #3, closes ACME/Shop#4 and web#5 | acme/shop#3 acme/shop#4 acme/web#5
          false | OPS-3-fix            | SHOP-7: UTF-8, SHA-256, CVE-2024-1    | OPS-3 SHOP-7
          false | patch-1              | Work                                  | ''
          """)
  void branchAndCommitsLinkIssues(boolean hasJira, String branch, String message, String keys) {
    for (String source : List.of("github", "gitlab")) {
      Story story = new Story(source);
      story.add(hasJira ? List.of(JIRA) : List.of());
      story.push(branch, commit("h1", message, "a"));
      story.merge(1, branch, "h1", "main", "m1");
      assertThat(String.join(" ", change(story.rows(""), 1).issueKeys()))
          .as(source)
          .isEqualTo(keys);
    }
  }

  @Test
  void aLinkFollowsARenamedRepository() {
    Story story = new Story("github");
    story.add(
        List.of(
            new Repository(new Origin(TestObjects.ORG, "github", "a", 1), 9, "acme/old", ""),
            new Repository(new Origin(TestObjects.ORG, "github", "b", 2), 9, "acme/new", "")));
    story.push("one", commit("h1", "Fixes Acme/Old#3", "a"));
    story.merge(1, "one", "h1", "main", "m1");
    assertThat(change(story.rows(""), 1).issueKeys()).containsExactly("acme/new#3");
  }

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void aTrailerCountsOnTheBranchInTheSquashAndInADirectCommit(String source) {
    String assisted = "Work\n\nCo-authored-by: Claude <noreply@anthropic.com>";
    Story story = new Story(source);
    story.push("one", commit("h1", assisted, "a"));
    story.merge(1, "one", "h1", "main", "m1");
    story.push("main", commit("m1", "Change 1", "a"));
    story.merge(2, "two", "h2", "main", "m2");
    story.push("main", commit("m2", assisted, "a"));
    story.squash(3, "main", "a");
    story.push("main", commit("direct", assisted, "a"));

    assertThat(story.rows("").all(ChangeFact.class))
        .extracting(row -> row.ids().changeKey(), row -> row.author().assistant())
        .containsExactlyInAnyOrder(
            tuple(source + ":1:1", "Claude"),
            tuple(source + ":1:2", "Claude"),
            tuple(source + ":1:3", null),
            tuple(source + ":1:" + sha("direct"), "Claude"));
    assertThat(story.rows("agents: [ada]").pullRequest(1).author().assistant()).isNull();
  }

  @Test
  void eachServiceDeploysAChangeOnItsOwn() {
    Story story = new Story("github");
    story.add(List.of(JIRA));
    story.deploy("root", "main", "prod-web", "success");
    story.push("both", commit("h1", "Work", "cart/a", "web/a"));
    story.merge(1, "both", "h1", "main", "m1");
    story.push("main", commit("m1", "Change 1", "cart/a", "web/a"));
    assertThat(change(story.rows(SERVICES), 1).liveness().pendingServices())
        .as("cart has never been deployed")
        .containsExactly("web");

    story.deploy("m1", "main", "prod-cart", "success");
    assertThat(change(story.rows(SERVICES), 1))
        .extracting(row -> row.liveness().liveServices(), row -> row.liveness().pendingServices())
        .containsExactly(List.of("cart"), List.of("web"));

    story.deploy("m1", "main", "prod-web", "success");
    CaseRows rows = story.rows(SERVICES);
    assertThat(change(rows, 1).liveness().pendingServices()).isEmpty();
    assertThat(change(rows, 1).liveness().deploymentKeys())
        .containsExactlyInAnyOrderElementsOf(
            rows.rollouts().stream().skip(1).map(row -> row.ids().deploymentKey()).toList());
    assertThat(rows.all(ServiceFact.class))
        .extracting(ServiceFact::service, ServiceFact::repoName)
        .containsExactly(
            tuple("cart", "acme/shop"), tuple("cart", "SHOP"), tuple("web", "acme/shop"));
  }

  @Test
  void aRollbackTakesChangesBackUntilADeploymentContainsThemAgain() {
    Story story = new Story("github");
    for (int number = 1; number <= 3; number++) {
      story.squash(number, "main", "a");
      story.deploy("m" + number);
    }
    story.deploy("m1");
    assertThat(live(story)).containsExactly(1L);
    assertThat(change(story.rows(""), 3).liveness().failed()).isTrue();

    story.branch("hotfix", "m1");
    story.push("hotfix", commit("fix", "Fix", "a"));
    story.deploy("fix", "hotfix", "production", "success");
    assertThat(live(story)).containsExactly(1L);

    story.squash(4, "main", "a");
    story.deploy("m4");
    assertThat(live(story)).containsExactly(1L, 2L, 3L, 4L);
  }

  /**
   * In the deployments, mN is the merge commit of pull request N, and f1 and f2 are hotfixes on a
   * branch from m1.
   */
  @ParameterizedTest
  @CsvSource({
    "m1 m2 m1 m2 m1,       1",
    "m1 m2 m3 m1 m3 m2,    1 2",
    "m1 m2 m3 m2 m1,       1",
    "m1 m2 m3 m1 f1 f2 f1, 1",
    "m1 m3 m2,             1 2",
    "m1 m3 m1 m2,          1 2",
    "m1 m2 m1 m2 m1 m3,    1 2 3"
  })
  void afterAnyRollbacksTheLastDeploymentDecidesWhatIsLive(String deployments, String live) {
    Story story = new Story("github");
    for (int number = 1; number <= 3; number++) {
      story.squash(number, "main", "a");
    }
    story.branch("hotfix", "m1");
    story.push("hotfix", commit("f1", "Fix", "a"));
    story.push("hotfix", commit("f2", "Fix more", "a"));
    for (String name : List.of(deployments.split(" "))) {
      story.deploy(name, name.startsWith("f") ? "hotfix" : "main", "production", "success");
    }
    assertThat(live(story)).map(String::valueOf).containsExactly(live.split(" "));
  }

  @Test
  void aRevertEndsAChangeWhenItIsDeployedAndARevertOfThatBringsItBack() {
    Story story = new Story("github");
    story.squash(1, "main", "a");
    story.deploy("m1");
    story.push("main", commit("undo", "Undo\n\nThis reverts commit " + sha("m1"), "a"));
    assertThat(change(story.rows(""), 1))
        .extracting(row -> row.liveness().isLive(), row -> row.liveness().revertedBy())
        .containsExactly(true, "github:1:" + sha("undo"));

    story.deploy("undo");
    assertThat(live(story)).isEmpty();

    story.push("main", commit("redo", "Redo\n\nThis reverts commit " + sha("undo"), "a"));
    story.deploy("redo");
    assertThat(change(story.rows(""), 1))
        .extracting(row -> row.liveness().isLive(), row -> row.liveness().revertedAt())
        .containsExactly(true, null);
  }

  private static ChangeFact change(CaseRows rows, long number) {
    return rows.all(ChangeFact.class).stream()
        .filter(row -> Long.valueOf(number).equals(row.number()))
        .findFirst()
        .orElseThrow();
  }

  private static List<Long> live(Story story) {
    return story.rows("").all(ChangeFact.class).stream()
        .filter(row -> row.liveness().isLive() && row.number() != null)
        .map(ChangeFact::number)
        .toList();
  }
}
