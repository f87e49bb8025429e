package dev.hookline.reports.history;

import static dev.hookline.reports.history.GoldenHistory.at;

import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.Team;
import dev.hookline.simulator.organisation.User;

/**
 * Test histories about which team a change or deployment counts for, and who must act on a pull
 * request.
 */
final class OwnershipHistories {

  private static final String TEAMS = "SELECT teams FROM v_pull_requests ORDER BY number";
  private static final String TURNS =
      "SELECT number, next_actor, waiting_since FROM v_review_queue(at = now())"
          + " WHERE org = '%s' ORDER BY number";

  private OwnershipHistories() {}

  static void addTo(Histories histories) {
    histories.add("an agent works for who asked", OwnershipHistories::agents);
    histories.add("a member of several teams counts for one", OwnershipHistories::severalTeams);
    histories.add("the teams add up", OwnershipHistories::sharedDeployments);
    histories.add("the turn passes between author and reviewers", OwnershipHistories::turns);
    histories.add("an approval ends the wait", OwnershipHistories::approvals);
    histories.add("a review ends its request", OwnershipHistories::requests);
    histories.add("GitLab lists the reviewers", OwnershipHistories::gitLabRequests);
    histories.add(
        "a push or a comment is activity, also within a turn", OwnershipHistories::activity);
    histories.add("review load shows the spread", OwnershipHistories::reviewLoad);
  }

  private static void agents(GoldenHistory h) {
    h.catalog(
        "{'teams': {'web': ['github:bob']}, 'services': {'shop': {'repository': '%s/shop', 'team': 'core'}}}"
            .formatted(h.org()));
    open(h, h.copilot, "2 09:00").assign(h.bob, at("2 09:01"), h.bob);
    open(h, h.copilot, "2 10:00").assign(h.bob, at("2 10:01"), h.copilot);
    open(h, h.dependabot, "2 11:00").assign(h.bob, at("2 11:01"), h.bob);
    open(h, h.ada, "2 12:00").assign(h.bob, at("2 12:01"), h.bob);
    open(h, h.bob, "2 13:00").merge(h.bob, at("2 14:00"), MergeMethod.SQUASH);
    h.deploy("2 15:00", h.shop.head());
    h.expect(TEAMS, "['web']", "['core']", "['core']", "['core']", "['web']");
    h.expect("SELECT teams FROM v_deployments", "['core']");
    h.expect("SELECT service, team FROM v_services", "shop core");
  }

  private static void severalTeams(GoldenHistory h) {
    h.catalog(
        "{'services': {'shop': {'repository': '%s/shop', 'team': 'core'}}}".formatted(h.org()));
    Team parent = h.company.team("all");
    parent.add(h.ada, at("1 08:00"));
    parent.add(h.bob, at("1 08:00"));
    h.company.team("web").add(h.ada, at("1 08:00"));
    open(h, h.ada, "2 09:00");
    Team owner = h.company.team("core");
    owner.add(h.ada, at("3 08:00"));
    owner.add(h.bob, at("3 08:00"));
    open(h, h.ada, "3 09:00");
    h.expect(TEAMS, "['web']", "['core']");
  }

  private static void sharedDeployments(GoldenHistory h) {
    h.catalog("{'teams': {'core': ['github:ada'], 'web': ['github:bob']}}");
    h.deploy("2 08:00", h.shop.head());
    open(h, h.ada, "2 09:00").merge(h.ada, at("2 09:30"), MergeMethod.SQUASH);
    open(h, h.bob, "2 10:00").merge(h.ada, at("2 10:30"), MergeMethod.SQUASH);
    open(h, h.bob, "2 11:00").merge(h.ada, at("2 11:30"), MergeMethod.SQUASH);
    h.deploy("2 12:00", h.shop.head());
    open(h, h.copilot, "2 13:00").merge(h.ada, at("2 13:30"), MergeMethod.SQUASH);
    h.deploy("2 14:00", h.shop.head());
    String filter =
        "repo_id = 0, team = '%s', period = '', tz = 'UTC',"
            + " `from` = '2026-03-02 00:00:00', `to` = '2026-03-03 00:00:00'";
    h.expectDora("deployments, changes", filter.formatted(""), "3 4");
    h.expectDora("deployments, changes", filter.formatted("core"), "0 1");
    h.expectDora("deployments, changes", filter.formatted("web"), "1 2");
    h.expectDora("deployments, changes", filter.formatted("no team"), "2 1");
    h.expectPanel("teams", "team, deployments, changes", "core 0 1", "no team 2 1", "web 1 2");
  }

  private static void turns(GoldenHistory h) {
    h.open("2 09:00", "new").review(h.copilot, at("2 10:00"), "commented");
    SimulatedPullRequest promised = h.open("2 09:00", "promised");
    promised.review(h.bob, at("2 10:00"), "changes_requested");
    promised.comment(h.ada, at("2 11:00"));
    promised.comment(h.bob, at("2 12:00"));
    h.open("2 09:00", "revised").review(h.bob, at("2 10:00"), "changes_requested");
    h.shop.push(h.ada, at("2 11:00"), "revised", h.shop.commit(h.ada, at("2 11:00"), "README"));
    SimulatedPullRequest asked = h.open("2 09:00", "asked");
    asked.review(h.bob, at("2 10:00"), "changes_requested");
    asked.requestReview(h.ada, at("2 12:00"), h.bob);
    SimulatedPullRequest answered = h.open("2 09:00", "answered");
    answered.comment(h.bob, at("2 10:00"));
    answered.comment(h.ada, at("2 13:00"));
    SimulatedPullRequest finished = h.openDraft("2 09:00", "finished");
    finished.comment(h.bob, at("2 10:00"));
    finished.readyForReview(h.ada, at("2 14:00"));
    h.openDraft("2 09:00", "draft");
    h.open("2 09:00", "closed").close(h.ada, at("2 10:00"));
    open(h, h.dependabot, "2 09:00");
    h.expect(
        TURNS.formatted(h.org()),
        "1 reviewers 2 09:00",
        "2 author 2 10:00",
        "3 reviewers 2 11:00",
        "4 reviewers 2 12:00",
        "5 reviewers 2 13:00",
        "6 reviewers 2 14:00");
  }

  private static void activity(GoldenHistory h) {
    h.open("2 09:00", "dead");
    h.open("2 09:00", "pushed");
    h.shop.push(h.ada, at("20 11:00"), "pushed", h.shop.commit(h.ada, at("20 11:00"), "README"));
    h.open("2 09:00", "reminded").comment(h.ada, at("21 10:00"));
    h.expect(
        "SELECT number, waiting_since, last_activity_at, is_inactive"
            + " FROM v_review_queue(at = '2026-04-02 00:00:00') WHERE org = '%s' ORDER BY number"
                .formatted(h.org()),
        "1 2 09:00 2 09:00 true",
        "2 2 09:00 20 11:00 false",
        "3 2 09:00 21 10:00 false");
  }

  private static void approvals(GoldenHistory h) {
    SimulatedPullRequest approved = h.open("2 09:00", "approved");
    approved.review(h.bob, at("2 10:00"), "changes_requested");
    approved.review(h.bob, at("2 11:00"), "approved");
    approved.comment(h.bob, at("2 12:00"));
    SimulatedPullRequest disputed = h.open("2 09:00", "disputed");
    disputed.review(h.bob, at("2 10:00"), "changes_requested");
    disputed.review(h.company.user("cy"), at("2 11:00"), "approved");
    SimulatedPullRequest stale = h.open("2 09:00", "stale");
    SimulatedPullRequest.Review approval = stale.review(h.bob, at("2 10:00"), "approved");
    h.shop.push(h.ada, at("2 11:00"), "stale", h.shop.commit(h.ada, at("2 11:00"), "README"));
    stale.dismiss(h.ada, at("2 11:00"), approval);
    h.expect(TURNS.formatted(h.org()), "2 author 2 10:00", "3 reviewers 2 11:00");
  }

  private static void requests(GoldenHistory h) {
    h.open("2 08:00", "imported");
    h.replace("requested_reviewers", "other");
    SimulatedPullRequest request = h.open("2 09:00", "asked");
    request.requestReview(h.ada, at("2 09:01"), h.bob);
    request.requestReview(h.ada, at("2 09:02"), h.company.user("cy"));
    request.review(h.bob, at("2 10:00"), "commented");
    h.replace(
        "\"requested_reviewers\"",
        "\"requested_teams\":[{\"slug\":\"core\"}],\"requested_reviewers\"");
    h.expectPanel(
        "waiting-for-review",
        "waits_for, author_login, reviewer_logins",
        "author ada ['cy','team core']",
        "reviewers ada ['not known']");
  }

  private static void gitLabRequests(GoldenHistory h) {
    GitLabProject project = new GitLabProject(h);
    project.mergeRequest("2 09:00", "open", "opened", "{}");
    project.mergeRequest("2 10:00", "update", "opened", "{}");
    h.replace(
        "\"object_attributes\":{",
        "\"reviewers\":[{\"username\":\"bob\"}],\"object_attributes\":{\"reviewer_ids\":[2],");
    h.expectPanel("waiting-for-review", "waits_for, reviewer_logins", "reviewers ['bob']");
  }

  private static void reviewLoad(GoldenHistory h) {
    h.catalog("{'teams': {'core': ['github:bob', 'github:cy']}}");
    SimulatedPullRequest request = h.open("2 09:00", "one");
    request.review(h.company.user("cy"), at("2 10:00"), "commented");
    request.review(h.company.user("dee"), at("2 10:00"), "commented");
    for (String time : new String[] {"2 11:00", "2 12:00", "2 13:00"}) {
      request.review(h.bob, at(time), "commented");
    }
    h.expectPanel(
        "review-load",
        "team, reviews_of_each, busiest_reviewer_share",
        "core 3, 1 0.75",
        "no team 1 1");
  }

  private static SimulatedPullRequest open(GoldenHistory h, User author, String time) {
    return h.shop.pullRequest(
        author,
        at(time),
        "topic-" + at(time).getEpochSecond(),
        h.shop.commit(author, at(time), "README"));
  }
}
