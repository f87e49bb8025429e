package dev.hookline.metrics.demo;

import static dev.hookline.metrics.demo.GiteaOracle.seconds;
import static dev.hookline.metrics.demo.GiteaTeam.REPOSITORY;
import static dev.hookline.standalone.system.RunningStack.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.hookline.metrics.demo.GiteaOracle.Change;
import dev.hookline.metrics.demo.GiteaOracle.Release;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.standalone.system.RunningStack;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A team works in a real Gitea, which sends its webhooks to a local stack. Hookline's results must
 * equal those from git and Gitea's API, although a TaskManager is killed. {@link MetricsStackIT}
 * runs this test last, because it replaces the catalog.
 */
abstract class GiteaChecks {

  private static final String NULL = "\\N";

  private final RunningStack stack;
  private final GiteaServer gitea;
  private GiteaTeam team;

  GiteaChecks(RunningStack stack, GiteaServer gitea) {
    this.stack = stack;
    this.gitea = gitea;
  }

  /** Returns the variables with which a stack reads from Gitea, and comments there. */
  static Map<String, String> environment(GiteaServer gitea) throws Exception {
    return Map.of(
        "HOOKLINE_GITEA_COMMENTS_URL", gitea.url() + "/api/v1",
        "HOOKLINE_GITEA_COMMENTS_AUTH", "Bearer " + gitea.token("write:issue"),
        "HOOKLINE_GITEA_TOKEN", gitea.token("read:repository"));
  }

  @Test
  void linksAndTimesEqualThoseOfGitAndGiteaAndEachLiveChangeGetsOneComment() throws Exception {
    team = new GiteaTeam(gitea, stack.home.resolve("clone"));
    applyCatalog();
    connect();

    shipFirstRelease();
    shipSecondRelease();

    GiteaOracle oracle = new GiteaOracle(gitea, team);
    assertLinksAndLeadTimes(oracle);
    for (JsonNode request : oracle.mergedPullRequests()) {
      List<JsonNode> reviews = oracle.reviews(request);
      await("the review times").untilAsserted(() -> assertReviewTimes(request, reviews));
    }
    assertComments(oracle);

    // This release contains all earlier changes again. Any wrongly repeated comment would arrive
    // before the comment for this release.
    team.release("v1.3.0");
    assertComments(new GiteaOracle(gitea, team));
    assertThat(stack.audit().get("rejected").asLong()).isZero();
  }

  private void applyCatalog() throws Exception {
    Path catalog =
        Files.writeString(
            stack.home.resolve("releases.yaml"),
            "{organisation: acme, deployments: [{by: release}]}");
    stack.succeed("catalog", "apply", catalog.toString());
  }

  /** Creates the webhook in Gitea with the values that {@code connect gitea} prints. */
  private void connect() throws Exception {
    String instructions =
        stack.succeed("connect", "gitea", "acme", "--server=" + gitea.url()).out();
    Map<String, String> config =
        Map.of(
            "url",
            field(instructions, "URL"),
            "secret",
            field(instructions, "Secret"),
            "content_type",
            "json");
    List<String> events = List.of("create", "delete", "push", "issues", "pull_request", "release");
    gitea.post(
        "/orgs/acme/hooks",
        Map.of("type", "gitea", "active", true, "events", events, "config", config));
    team.createMain();
    team.release("v1.0.0");
  }

  /**
   * Waits until the comment rule has started. It starts after an organisation's first event, and
   * skips earlier deployments.
   */
  private void awaitCommentRule() {
    String sql = "SELECT org FROM outbox_rule_starts WHERE rule = 'live-on-gitea'";
    try (OutboxDatabase outbox = new OutboxDatabase(stack.installation.outbox())) {
      await(sql)
          .untilAsserted(
              () -> assertThat(outbox.query(sql, row -> row.getString(1))).contains("acme"));
    }
  }

  private void shipFirstRelease() throws Exception {
    String squashed = team.open("Squash", 2);
    team.review(squashed, "REQUEST_CHANGES");
    team.push(1);
    team.review(squashed, "APPROVED");
    awaitCommentRule();
    team.merge(squashed, "squash");
    assertThat(stack.process("flink-tm-1").destroyForcibly()).isTrue();
    for (String style : List.of("merge", "rebase", "rebase-merge")) {
      String request = team.open("Use " + style, 2);
      team.review(request, "APPROVED");
      team.pushToMain(1); // so that a rebase writes new commits
      team.merge(request, style);
    }
    team.release("v1.1.0");
  }

  private void shipSecondRelease() throws Exception {
    String forwarded = team.open("Fast-forward", 2);
    team.review(forwarded, "COMMENT");
    team.merge(forwarded, "fast-forward-only");
    // Gitea's webhook lists only 5 commits of a push, and counts at most 10 for a new branch.
    String large = team.open("Many commits", 12);
    team.pushToMain(8);
    team.merge(large, "rebase");
    gitea.patch(team.open("Abandoned", 1), Map.of("state", "closed"));
    team.merge(team.open("Merged before the release, but not in it", 1), "squash");
    // A comment names the first release that Hookline sees, so wait for those of v1.1.0 before
    // publishing v1.2.0.
    assertComments(new GiteaOracle(gitea, team));
    team.pushAnnotatedTag("v1.2.0", "origin/main~1");
    team.release("v1.2.0");
  }

  private void assertLinksAndLeadTimes(GiteaOracle oracle) throws Exception {
    List<Change> changes = oracle.changes();
    assertThat(changes).hasSize(18).filteredOn(change -> change.release().isEmpty()).hasSize(1);
    stack.awaitRows(
        """
        SELECT ifNull(toString(number), sha), toUnixTimestamp(first_commit_at), counted, deployment_id, link_method, lead_seconds
        FROM v_changes WHERE source = 'gitea'
        """,
        changes.stream().map(GiteaChecks::changeRow).toArray(String[]::new));
  }

  private static String changeRow(Change change) {
    long start = change.firstCommitAt();
    String link =
        change
            .release()
            .map(release -> row(true, release.id(), "commit", release.publishedAt() - start))
            .orElse(row(false, NULL, NULL, NULL));
    return row(change.name(), start, link);
  }

  private void assertReviewTimes(JsonNode request, List<JsonNode> reviews) throws Exception {
    String sql =
        """
        SELECT reviews, toUnixTimestamp(first_review_at) AS reviewed, toUnixTimestamp(approved_at) AS approved,
            pickup_seconds, review_seconds
        FROM v_pull_requests WHERE source = 'gitea' AND number = %s
        """
            .formatted(request.get("number"));
    JsonNode row = stack.succeed("query", sql, "--format=JSONEachRow").json();
    assertThat(row.get("reviews").asInt()).as(sql).isEqualTo(reviews.size());
    assertTimeOfFirst(reviews, row.get("reviewed"));
    assertTimeOfFirst(
        reviews.stream().filter(review -> review.get("state").asText().equals("APPROVED")).toList(),
        row.get("approved"));
    long opened = seconds(request.get("created_at"));
    long merged = seconds(request.get("merged_at"));
    long reviewed = reviews.isEmpty() ? merged : row.get("reviewed").asLong();
    assertThat(row.get("pickup_seconds").asLong(-1)).as(sql).isEqualTo(reviewed - opened);
    assertThat(row.get("review_seconds").asLong(-1)).as(sql).isEqualTo(merged - reviewed);
  }

  /**
   * Asserts that {@code time} is that of the first review. It accepts a range, usually of one
   * second, because Gitea reads its clock again for the review's webhook.
   */
  private void assertTimeOfFirst(List<JsonNode> reviews, JsonNode time) {
    if (reviews.isEmpty()) {
      assertThat(time.isNull()).as("%s is null", time).isTrue();
    } else {
      JsonNode first = reviews.get(0);
      assertThat(time.asLong())
          .isBetween(seconds(first.get("submitted_at")), team.confirmedAt(first));
    }
  }

  /**
   * Asserts the comments of all pull requests. The newest is checked first, because its comment is
   * sent last.
   */
  private void assertComments(GiteaOracle oracle) throws Exception {
    for (JsonNode request : oracle.pullRequests()) {
      String path = REPOSITORY + "/issues/" + request.get("number") + "/comments";
      List<String> expected = oracle.releaseOf(request).map(GiteaChecks::comment).stream().toList();
      await(path)
          .untilAsserted(
              () ->
                  assertThat(gitea.get(path).findValuesAsText("body"))
                      .as(path)
                      .map(String::strip)
                      .isEqualTo(expected));
    }
  }

  private static String comment(Release release) {
    return "Live in acme/shop since %1$tR on %1$tF (UTC)."
        .formatted(Instant.ofEpochSecond(release.publishedAt()).atZone(ZoneOffset.UTC));
  }

  private static String row(Object... values) {
    return String.join("\t", Stream.of(values).map(String::valueOf).toList());
  }

  private static String field(String instructions, String name) {
    Matcher field = Pattern.compile(name + " {2,}(\\S+)").matcher(instructions);
    assertThat(field.find()).as("%s in %s", name, instructions).isTrue();
    return field.group(1);
  }
}
