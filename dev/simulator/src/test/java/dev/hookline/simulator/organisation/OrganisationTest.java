package dev.hookline.simulator.organisation;

import static dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod.MERGE;
import static dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod.REBASE;
import static dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod.SQUASH;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class OrganisationTest {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Instant MONDAY = Instant.parse("2026-03-02T09:00:00Z");

  private final List<Webhook> webhooks = new ArrayList<>();
  private final SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
  private final User ada = acme.user("ada");
  private final User bob = acme.user("bob");
  private final SimulatedRepository shop = acme.repository("shop");

  @Test
  void openingAPullRequestPushesItsBranchFirst() {
    SimulatedCommit commit = shop.commit(ada, MONDAY, "src/Cart.java");

    SimulatedPullRequest pullRequest = shop.pullRequest(ada, hour(2), "fix-cart", commit);

    assertThat(types()).containsExactly("push", "pull_request opened");
    assertThat(body(0).at("/head_commit/id").asText()).isEqualTo(commit.sha());
    assertThat(body(0).at("/head_commit/timestamp").asText())
        .isEqualTo("2026-03-02T11:00:00+02:00");
    assertThat(body(0).at("/repository/pushed_at").asLong()).isEqualTo(hour(2).getEpochSecond());
    JsonNode opened = body(1).get("pull_request");
    assertThat(opened.get("id").asLong()).isEqualTo(pullRequest.id());
    assertThat(opened.get("created_at").asText()).isEqualTo("2026-03-02T11:00:00Z");
    assertThat(opened.get("merged").isBoolean()).isTrue();
    assertThat(opened.get("merge_commit_sha").isNull()).isTrue();
  }

  @ParameterizedTest
  @EnumSource(MergeMethod.class)
  void mergingPushesTheMergeCommitToTheBaseBranch(MergeMethod method) {
    SimulatedPullRequest pullRequest =
        shop.pullRequest(
            ada, hour(1), "fix", shop.commit(ada, MONDAY, "a"), shop.commit(ada, hour(1), "b"));
    webhooks.clear();

    pullRequest.merge(bob, hour(3), method);

    assertThat(types()).containsExactly("pull_request closed", "push");
    JsonNode closed = body(0).get("pull_request");
    assertThat(closed.get("merged").asBoolean()).isTrue();
    assertThat(closed.at("/merged_by/login").asText()).isEqualTo("bob");
    assertThat(closed.get("merge_commit_sha").asText()).isEqualTo(shop.head());
    assertThat(closed.get("commits").asInt()).isEqualTo(2);
    assertThat(body(1).get("ref").asText()).isEqualTo("refs/heads/main");
    assertThat(body(1).get("after").asText()).isEqualTo(shop.head());
    assertThat(distinct(body(1)))
        .isEqualTo(
            method == MERGE
                ? List.of(false, false, true)
                : method == SQUASH ? List.of(true) : List.of(true, true));
  }

  @Test
  void aPushToTheBranchOfAnOpenPullRequestChangesItToo() {
    SimulatedPullRequest pullRequest =
        shop.pullRequest(ada, hour(1), "fix", shop.commit(ada, MONDAY, "a"));
    shop.push(ada, hour(2), "fix", shop.commit(ada, hour(2), "b"));
    shop.forcePush(ada, hour(3), "fix", shop.commit(ada, MONDAY, "a"));
    pullRequest.close(ada, hour(4));
    shop.push(ada, hour(5), "fix", shop.commit(ada, hour(5), "c"));

    assertThat(types())
        .containsExactly(
            "push",
            "pull_request opened",
            "push",
            "pull_request synchronize",
            "push",
            "pull_request synchronize",
            "pull_request closed",
            "push");
    assertThat(body(3).at("/pull_request/commits").asInt()).isEqualTo(2);
    assertThat(body(5).at("/pull_request/commits").asInt()).isEqualTo(1);
    assertThat(body(6).at("/pull_request/merged").asBoolean()).isFalse();
    assertThat(body(6).at("/pull_request/merge_commit_sha").isTextual()).isTrue();
  }

  @Test
  void aReviewCarriesAPullRequestWithoutMergedAndSizes() {
    SimulatedPullRequest pullRequest =
        shop.pullRequest(ada, hour(1), "fix", shop.commit(ada, MONDAY, "a"));
    pullRequest.review(bob, hour(2), "approved");

    JsonNode review = body(2);
    assertThat(review.at("/review/state").asText()).isEqualTo("approved");
    assertThat(review.get("pull_request").has("merged")).isFalse();
    assertThat(review.get("pull_request").has("additions")).isFalse();
    assertThat(review.at("/pull_request/updated_at").asText()).isEqualTo("2026-03-02T11:00:00Z");
  }

  @Test
  void rejectsAHistoryThatRunsBackwards() {
    SimulatedPullRequest pullRequest =
        shop.pullRequest(ada, hour(2), "fix", shop.commit(ada, MONDAY, "a"));

    assertThatThrownBy(() -> pullRequest.review(bob, hour(1), "approved"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("https://github.com/acme/shop/pull/1");
    pullRequest.merge(bob, hour(3), REBASE);
    assertThatThrownBy(() -> pullRequest.close(bob, hour(4)))
        .isInstanceOf(IllegalStateException.class);
  }

  private static Instant hour(int hour) {
    return MONDAY.plusSeconds(3600L * hour);
  }

  private static List<Boolean> distinct(JsonNode push) {
    return StreamSupport.stream(push.get("commits").spliterator(), false)
        .map(commit -> commit.get("distinct").asBoolean())
        .toList();
  }

  private List<String> types() {
    return webhooks.stream()
        .map(webhook -> (webhook.eventType() + " " + json(webhook).path("action").asText()).trim())
        .toList();
  }

  private JsonNode body(int index) {
    return json(webhooks.get(index));
  }

  private static JsonNode json(Webhook webhook) {
    try {
      return JSON.readTree(webhook.body());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
