package dev.hookline.facts;

import static dev.hookline.facts.Story.commit;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.row.DeploymentFact;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which deployments, tags and releases are production. */
class ProductionStoriesTest {
  private static final String BY_TAG = "deployments: [{by: tag}]";

  private Story story = new Story("github");

  @Test
  void theCasesCountTheirProductionDeployments() {
    assertThat(CaseRows.of("environment-names-on-github").rollouts())
        .extracting(row -> row.target().environment())
        .containsExactlyInAnyOrder("aws-prod", "eu-production", "prd", "web (Production)");
    assertThat(CaseRows.of("gitlab-environment-added").rollouts())
        .extracting(row -> row.target().environment())
        .containsExactly("production/eu", "cloud-oslo");
    assertThat(reasons(CaseRows.of("plan-on-pull-request")))
        .containsExactly("counts", "before the merge", "before the merge", "counts", "counts");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      github | blue     |                        |                          | nobody   | unclassified environment
      github | staging  |                        |                          | default  | not production
      github | aws-prod |                        | production: [blue]       | default  | counts
      github | blue     | production_environment |                          | provider | counts
      github | blue     | production_environment | production: [prod, "!*"] | catalog  | not production
      github | live-12  | transient_environment  |                          | provider | not production
      gitlab | blue     | other                  |                          | nobody   | unclassified environment
      gitlab | prod-doc | other                  |                          | provider | not production
      gitlab | blue     | staging                |                          | provider | not production
      gitlab | blue     | staging                | production: [b*]         | catalog  | counts
      gitlab | prod-pre | staging | services: {pre: {repository: acme/shop, environment: Prod-Pre}} | catalog | counts
      github | pages    |         | services: {docs: {repository: acme/docs, environment: pages}}   | nobody  | unclassified environment
      """)
  void theCatalogDecidesThenTheMarkThenTheDefaults(
      String source, String environment, String mark, String catalog, String who, String reason) {
    story = new Story(source);
    story.deploy("root", "main", environment, "success");
    if (mark != null) {
      story.amend(
          source.equals("gitlab")
              ? Map.of("environment_tier", mark)
              : Map.of("deployment", Map.of(mark, true)));
    }

    CaseRows rows = story.rows(Objects.toString(catalog, ""));

    assertThat(reasons(rows)).containsExactly(reason);
    assertThat(rows.all(DeploymentFact.class).get(0).target().environmentDecidedBy())
        .isEqualTo(who);
  }

  @Test
  void theEnvironmentOfARuleOrAReportIsDecidedLikeAnyOther() {
    story.tag("v1", "root");
    String rule = "deployments: [{by: tag, environment: blue}]\n";
    assertThat(reasons(rule)).containsExactly("unclassified environment");
    story.report("shop", "acme/shop", "root", "success");
    assertThat(reasons(rule + "production: [blue, '!*']"))
        .containsExactly("counts", "not production");
  }

  @Test
  void aRunForAPullRequestDeploysOnlyIfItStartsAfterTheMerge() {
    story.push("topic", commit("h1", "Work"));
    String beforeMerge = story.now().toString();
    story.merge(1, "topic", "h1", "main", "m1");
    story.deploy("h1", "topic", "production", "success");
    story.amend(Map.of("workflow_run", Map.of("event", "pull_request", "created_at", beforeMerge)));
    deployByPullRequestRun("m1");
    // The event of this merge is lost.
    story.push("main", commit("m2", "Change 2"));
    deployByPullRequestRun("m2");
    deployByPullRequestRun("unknown");

    assertThat(reasons(""))
        .containsExactly("before the merge", "counts", "counts", "before the merge");
  }

  @ParameterizedTest
  @CsvSource({"github, refs/pull/2/merge", "gitlab, refs/merge-requests/2/head"})
  void thePlanOfAPromotionIsBeforeItsMerge(String source, String ref) {
    story = new Story(source);
    story.squash(1, "develop", "src/a");
    story.merge(2, "develop", "m1", "main", "m2");
    story.skip(-2);
    story.deploy("m1", ref, "production", "success");

    assertThat(reasons("")).containsExactly("before the merge");
  }

  @Test
  void aPreReleaseCountsIfARuleOrAServiceAsksForIt() {
    story.tag("cart-v1.0.0-rc.1", "root");
    story.release("cart-v1.0.0-rc.1", "main", /* isPrerelease= */ false);
    String service = BY_TAG + "\nservices: {cart: {repository: acme/shop, tags: '%s'}}";

    assertThat(reasons(BY_TAG)).containsExactly("pre-release");
    assertThat(reasons("deployments: [{by: release}]")).containsExactly("pre-release");
    assertThat(reasons(service.formatted("cart-v*"))).containsExactly("pre-release");
    assertThat(reasons(service.formatted("cart-v*-rc*"))).containsExactly("counts");
    assertThat(reasons("deployments: [{by: tag, pattern: [cart-*, '*-rc*']}]"))
        .containsExactly("counts");
  }

  @ParameterizedTest
  @ValueSource(strings = {"tag", "release"})
  void aFurtherTagIsARollbackOnlyWithAHigherVersion(String by) {
    story.push("main", commit("a", "Work"));
    story.push("main", commit("b", "More"));
    for (String tag : List.of("v3.9.0 a", "v3.9.1 b", "v0.39.1 b", "v0.40.0 a", "stable a")) {
      release(tag.substring(0, tag.length() - 2), tag.substring(tag.length() - 1));
    }
    String catalog = "deployments: [{by: " + by + "}]";
    assertThat(reasons(catalog))
        .containsExactly(
            "counts", "counts", "same rollout", "already released", "already released");
    assertThat(story.rows(catalog).rollouts()).noneMatch(row -> row.stability().failed());

    release("v3.10.0", "a");
    assertThat(story.rows(catalog).rollouts())
        .extracting(row -> row.rollout().isRollback())
        .containsExactly(false, false, true);
  }

  @Test
  void anotherServiceMayReleaseTheSameCommitLater() {
    story.push("main", commit("a", "Work"));
    story.tag("cart-v2.0", "root");
    story.tag("cart-v2.1", "a");
    story.tag("search-v1.0", "root");
    String services =
        """

        services:
          cart: {repository: acme/shop, tags: cart-*}
          search: {repository: acme/shop, tags: search-*}""";

    assertThat(reasons(BY_TAG + services)).containsExactly("counts", "counts", "counts");
  }

  private void release(String tag, String commit) {
    story.tag(tag, commit);
    story.release(tag, "main", /* isPrerelease= */ false);
  }

  private void deployByPullRequestRun(String commit) {
    story.deploy(commit);
    story.amend(Map.of("workflow_run", Map.of("event", "pull_request")));
  }

  private List<String> reasons(String catalog) {
    return reasons(story.rows(catalog));
  }

  private static List<String> reasons(CaseRows rows) {
    return rows.all(DeploymentFact.class).stream()
        .sorted(Comparator.comparing(row -> row.status().createdAt()))
        .map(row -> Objects.toString(row.whyNot(), "counts"))
        .toList();
  }
}
