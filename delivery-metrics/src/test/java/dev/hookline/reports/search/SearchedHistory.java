package dev.hookline.reports.search;

import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The test data for the search. The issue SHOP-1 has a pull request in each state, and SHOP-2 has
 * none.
 */
final class SearchedHistory {

  static final String HOSTILE = "100% of a_b \\n 'x' \"y\" {org:String} Größe";

  final List<Webhook> webhooks = new ArrayList<>();
  private final SimulatedOrganisation team = new SimulatedOrganisation("acme", 1, webhooks::add);
  private final User ada = team.user("ada");
  private final SimulatedRepository shop = team.repository("shop");

  /**
   * A commit of pull request 1 that is only on its branch, because the pull request was squashed.
   */
  final SimulatedCommit inside = commit(0, "Round prices");

  SearchedHistory() {
    JiraProject jira = team.jiraProject("SHOP");
    for (int i = 0; i < 12; i++) {
      jira.issue(ada, hour(0), "Story", "High");
    }
    jira.titledIssue(ada, hour(0), "Gift cards", "Story", "High", null);
    for (int i = 0; i < 51; i++) {
      jira.titledIssue(ada, hour(1), "Follow up on SHOP-2", "Story", "High", null);
    }
    SimulatedPullRequest live =
        shop.pullRequest(ada, hour(1), "shop-1-prices", inside, commit(1, "Test"));
    live.review(team.user("bob"), hour(49), "approved");
    deploy(merge(live, 50), 51);
    SimulatedPullRequest bad = open(52, "SHOP-1 Cache prices");
    deploy(merge(bad, 53), 56);
    deploy(merge(open(57, "Undo\n\nThis reverts commit " + bad.mergeCommitSha()), 58), 59);
    merge(open(60, "SHOP-1 Show prices"), 61);
    open(62, "SHOP-1 Explain prices");
    open(63, "SHOP-1 Hide prices").close(ada, hour(64));
    open(65, "SHOP-12 " + HOSTILE);
    shop.issue(ada, hour(66), "Bug");
    shop.push(ada, hour(68), "main", commit(67, "Mend a typo\n\nFixes #8"));
    rollBack();
    guess();
    rename();
    waitOverAWeekend();
    epic(jira);
    for (int i = 0; i < 51; i++) {
      open(70 + i, "Bump a library");
    }
  }

  /** The epic SHOP-65 has the story SHOP-66, of whose 60 changes 55 are live. */
  private void epic(JiraProject jira) {
    jira.titledIssue(ada, hour(0), "Loyalty", "Epic", "High", null);
    jira.titledIssue(
        ada, hour(0), "Points", "Story", "High", new JiraProject.Parent("SHOP-65", "Loyalty"));
    SimulatedRepository points = team.repository("points");
    for (int i = 1; i <= 60; i++) {
      points.push(ada, hour(i), "main", points.commit(ada, hour(i), "a").message("SHOP-66 Step"));
      if (i == 1 || i == 55) {
        points.deploy(hour(i), "production", points.head()).status(hour(i), "success");
      }
    }
  }

  /** Adds a rollback, in a separate repository so that its deployments contain no other change. */
  private void rollBack() {
    SimulatedRepository cart = team.repository("cart");
    SimulatedCommit good = cart.commit(ada, hour(1), "a");
    SimulatedCommit bad = cart.commit(ada, hour(2), "a").message("SHOP-3 Drop a column");
    cart.push(ada, hour(1), "main", good);
    cart.push(ada, hour(2), "main", bad);
    int hour = 3;
    for (SimulatedCommit commit : List.of(good, bad, good)) {
      cart.deploy(hour(hour), "production", commit.sha()).status(hour(hour++), "success");
    }
  }

  /** Coding takes five hours on a Friday. The review comes early on Monday. */
  private void waitOverAWeekend() {
    SimulatedRepository labels = team.repository("labels");
    labels.issue(ada, hour(-60), "Bug"); // It takes the number 1, which other tests search for.
    SimulatedCommit commit = labels.commit(ada, hour(-54), "a").message("Print parcel labels");
    SimulatedPullRequest request = labels.pullRequest(ada, hour(-49), "parcels", commit);
    request.review(team.user("bob"), hour(1), "approved");
    request.close(ada, hour(2));
  }

  private void rename() {
    SimulatedRepository till = team.repository("till");
    for (int number = 1; number <= 2; number++) {
      till.issue(ada, hour(number), "Bug");
    }
    till.pullRequest(ada, hour(3), "scan", till.commit(ada, hour(3), "a"));
    till.rename(ada, hour(4), "checkout");
    // The rename event has no time, so the new name applies only from the next event on.
    till.issue(ada, hour(5), "Bug");
  }

  /**
   * Adds a deployment whose link is a guess, because no event says what the deployed commit
   * contains.
   */
  private void guess() {
    SimulatedRepository web = team.repository("web\nforged line");
    web.push(ada, hour(1), "main", web.commit(ada, hour(1), "a").message("SHOP-13 Sell vouchers"));
    web.deploy(hour(2), "production", "f".repeat(40)).status(hour(2), "success");
  }

  private SimulatedPullRequest open(int hour, String message) {
    return shop.pullRequest(ada, hour(hour), "topic" + hour, commit(hour, message));
  }

  private SimulatedCommit commit(int hour, String message) {
    return shop.commit(ada, hour(hour), "a").message(message);
  }

  private static Instant hour(int hour) {
    return Instant.parse("2025-03-03T00:00:00Z").plus(Duration.ofHours(hour));
  }

  private String merge(SimulatedPullRequest request, int hour) {
    request.merge(ada, hour(hour), SimulatedPullRequest.MergeMethod.SQUASH);
    return request.mergeCommitSha();
  }

  private void deploy(String sha, int hour) {
    shop.deploy(hour(hour), "production", sha).status(hour(hour), "success");
  }
}
