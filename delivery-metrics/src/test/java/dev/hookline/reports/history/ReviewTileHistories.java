package dev.hookline.reports.history;

import static dev.hookline.reports.history.GoldenHistory.at;

import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;

/** Test histories about which pull requests the review metrics leave out. */
final class ReviewTileHistories {
  private ReviewTileHistories() {}

  static void addTo(Histories histories) {
    histories.add("waits from before the connection are unknown", ReviewTileHistories::unseenWaits);
    histories.add("the queue has only waits that were seen", ReviewTileHistories::unseenQueue);
    histories.add("promotions and backports are in no tile", ReviewTileHistories::movedChanges);
    histories.add("stacks count, but no bots, drafts or closed ones", ReviewTileHistories::kinds);
    histories.add("an old merge does not prove an old connection", ReviewTileHistories::oldMerge);
    histories.add("GitLab reports only the merge", ReviewTileHistories::gitLabMerge);
  }

  private static void unseenWaits(GoldenHistory h) {
    SimulatedPullRequest approved = h.open("2 09:00", "approved");
    approved.review(h.bob, at("2 10:00"), "approved");
    SimulatedPullRequest ready = h.openDraft("2 09:00", "ready");
    ready.readyForReview(h.ada, at("20 09:00"));
    SimulatedPullRequest draft = h.openDraft("2 09:00", "draft");
    connect(h);
    approved.merge(h.bob, at("23 08:00"), MergeMethod.SQUASH);
    draft.readyForReview(h.ada, at("23 09:00"));
    approveAndMerge(h, ready);
    approveAndMerge(h, draft);
    expectTiles(h, "3 3600 1 7200 1 0 1");
    String unseen = "opening not seen";
    expectReasons(h, "", unseen, unseen);
    h.expect(
        "SELECT ready_at, pickup_seconds, review_seconds FROM v_pull_requests ORDER BY number",
        "- - -",
        "- - -",
        "23 09:00 3600 3600");
  }

  private static void unseenQueue(GoldenHistory h) {
    h.open("2 09:00", "approved").review(h.bob, at("2 10:00"), "approved");
    SimulatedPullRequest asked = h.open("2 09:00", "asked");
    SimulatedPullRequest rejected = h.open("2 09:00", "rejected");
    connect(h);
    h.shop.push(h.ada, at("23 09:00"), "approved", h.shop.commit(h.ada, at("23 09:00"), "a"));
    h.shop.push(h.ada, at("23 09:00"), "rejected", h.shop.commit(h.ada, at("23 09:00"), "b"));
    asked.requestReview(h.ada, at("30 21:00"), h.bob);
    rejected.review(h.bob, at("30 22:00"), "changes_requested");
    h.open("30 23:00", "new");
    h.expectPanel(
        "waiting-for-review",
        "calendar_time_seconds, waits_for, reviewer_logins",
        "3600 reviewers ['nobody was asked']",
        "7200 author []",
        "10800 reviewers ['bob']");
  }

  private static void movedChanges(GoldenHistory h) {
    h.push("2 09:00");
    h.shop.createBranch(h.ada, at("2 10:00"), "release", "main");
    SimulatedPullRequest fix = h.open("23 09:00", "fix");
    SimulatedPullRequest backport =
        h.shop.pullRequestInto(h.ada, at("23 09:00"), "fix", "release", "Backport");
    approveAndMerge(h, fix);
    backport.merge(h.ada, at("23 12:01"), MergeMethod.MERGE);
    SimulatedPullRequest promotion =
        h.shop.pullRequestInto(h.ada, at("23 13:00"), "release", "main", "Release");
    promotion.review(h.bob, at("23 13:01"), "approved");
    promotion.merge(h.ada, at("23 13:02"), MergeMethod.MERGE);
    expectTiles(h, "1 3600 1 7200 1 0 1");
    expectReasons(h, "", "backport", "promotion");
    h.expectExplanation("pull-requests", "why_not", "", "backport", "promotion");
  }

  private static void kinds(GoldenHistory h) {
    SimulatedPullRequest lower = h.open("23 09:00", "lower");
    SimulatedPullRequest upper = h.open("23 09:00", "upper");
    upper.changeBase(h.ada, at("23 09:01"), "lower");
    lower.review(h.bob, at("23 10:00"), "approved");
    approveAndMerge(h, upper);
    lower.merge(h.bob, at("23 11:00"), MergeMethod.SQUASH);
    h.openDraft("2 09:00", "draft").review(h.bob, at("9 09:00"), "commented");
    h.open("2 09:00", "closed").close(h.ada, at("9 09:00"));
    h.shop
        .pullRequest(
            h.dependabot, at("2 09:00"), "bump", h.shop.commit(h.dependabot, at("2 09:00"), "a"))
        .merge(h.bob, at("24 09:00"), MergeMethod.SQUASH);
    expectTiles(h, "2 3600 2 7200 2 0 2");
  }

  /**
   * Adds a merge from before the previous period (age 2), which allows a count to be compared with
   * the previous period.
   */
  private static void oldMerge(GoldenHistory h) {
    SimulatedPullRequest old = h.open("2 09:00", "old");
    connect(h);
    old.merge(h.bob, at("2 10:00"), MergeMethod.SQUASH);
    h.replace("2026-03-02", "2026-01-02");
    h.merged("23 09:00", "23 10:00", "new");
    h.expectPanel("pull-request-summary", "max(age)", "0");
  }

  private static void gitLabMerge(GoldenHistory h) {
    new GitLabProject(h).mergeRequest("23 09:00", "merge", "merged", "{}");
    expectReasons(h, "opening not seen");
    h.expectPanel("size", "pull_requests, without_review_share", "1 -");
  }

  /** Simulates connecting the webhook only now, by discarding all earlier events. */
  private static void connect(GoldenHistory h) {
    h.webhooks().clear();
  }

  private static void approveAndMerge(GoldenHistory h, SimulatedPullRequest request) {
    request.review(h.bob, at("23 10:00"), "approved");
    request.merge(h.bob, at("23 11:00"), MergeMethod.SQUASH);
  }

  /** Each pull request that counts is reviewed after one hour, and merged after two. */
  private static void expectTiles(GoldenHistory h, String valuesAndCounts) {
    h.expectPanel(
        "pull-request-summary",
        """
        DISTINCT merged.4, first_review_working_seconds.4, first_review_working_seconds.5,
        merge_working_seconds.4, merge_working_seconds.5, without_review_share.4, without_review_share.5""",
        valuesAndCounts);
    h.expectPanel("time-to-first-review", "max(median_working_seconds)", "3600");
    h.expectPanel("time-to-merge", "max(median_working_seconds)", "7200");
    h.expectPanel("size", "max(without_review_share)", "0");
    h.expectPanel("humans-and-agents", "min(time_to_merge_working_seconds)", "7200");
  }

  private static void expectReasons(GoldenHistory h, String... reasons) {
    h.expectExplanation("time-to-first-review", "why_not", reasons);
    h.expectExplanation("time-to-merge", "why_not", reasons);
    h.expectExplanation("merged-without-review", "why_not", reasons);
  }
}
