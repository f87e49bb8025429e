package dev.hookline.reports.history;

import static dev.hookline.reports.history.GoldenHistory.at;

import dev.hookline.simulator.organisation.SimulatedDeployment;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.Team;
import dev.hookline.simulator.organisation.User;

/**
 * Test histories about when pull requests were ready, reviewed, merged and deployed, and who
 * authored them.
 */
final class PullRequestHistories {

  private static final String LINKS =
      "SELECT deployed_at, link_method FROM v_pull_requests ORDER BY number";

  private PullRequestHistories() {}

  static void addTo(Histories histories) {
    addTimes(histories);
    addFirstCommits(histories);
    addReviews(histories);
    addLinks(histories);
    addPeople(histories);
    histories.add(
        "open and ended waits have the same working time", PullRequestHistories::workingTime);
  }

  /** New York's clocks go forward on Sunday, 8 March. Bob's team works at night in India. */
  private static void workingTime(GoldenHistory h) {
    h.catalog(
        """
        {'teams': {'night': ['github:bob']}, 'timezone': 'America/New_York',
         'working_hours': {'from': '09:00', 'to': '17:00', 'teams': {'night': {
           'days': ['sun', 'mon', 'tue', 'wed', 'thu'], 'from': '22:00', 'to': '06:00', 'timezone': 'Asia/Kolkata'}}}}
        """);
    h.shop.pullRequest(h.bob, at("5 23:30"), "a", h.shop.commit(h.bob, at("5 23:00"), "a"));
    h.shop
        .pullRequest(h.bob, at("5 23:30"), "b", h.shop.commit(h.bob, at("5 23:00"), "b"))
        .review(h.ada, at("9 13:17"), "approved");
    h.open("6 21:50", "c");
    SimulatedPullRequest merged = h.open("6 21:50", "d");
    merged.review(h.bob, at("9 13:17"), "approved");
    merged.merge(h.bob, at("10 13:17"), MergeMethod.SQUASH);
    h.expect(
        "SELECT pickup_seconds, pickup_working_seconds, review_working_seconds FROM v_pull_requests ORDER BY number",
        "- - -",
        "308820 32400 -",
        "- - -",
        "228420 1620 28800");
    String queue =
        "SELECT waiting_working_seconds FROM v_review_queue(at = '%s') WHERE org = '%s' ORDER BY number";
    h.expect(queue.formatted("2026-03-09 13:17:00", h.org()), "32400", "1620");
    // 522 weeks of 40 hours later.
    h.expect(queue.formatted("2036-03-10 13:17:00", h.org()), "75200400", "75169620");
  }

  private static void addTimes(Histories histories) {
    // MetricsStackIT sends the same history through the gateway, Kafka and the job.
    histories.add(
        "the four parts add up to the lead time",
        h -> {
          SimulatedPullRequest change = h.openDraft("2 09:00", "fix");
          change.readyForReview(h.ada, at("2 10:00"));
          change.review(h.bob, at("2 13:00"), "approved");
          change.merge(h.bob, at("2 13:30"), MergeMethod.SQUASH);
          h.deploy("2 14:00", h.shop.head());
          h.expect(
              "SELECT first_commit_at, coding_seconds, pickup_seconds, review_seconds, deploy_seconds, lead_seconds"
                  + " FROM v_pull_requests",
              "2 08:00 7200 10800 1800 2100 21900");
          h.expect("SELECT repo_name, link_method FROM v_pull_requests", h.org() + "/shop commit");
          h.expect(
              "SELECT countIf(coding_seconds + pickup_seconds + review_seconds + deploy_seconds = lead_seconds)"
                  + " FROM v_pull_requests",
              "1");
        });
    histories.add(
        "the first end of a draft counts",
        h -> {
          SimulatedPullRequest draft = h.openDraft("2 09:00", "a");
          draft.readyForReview(h.ada, at("2 10:00"));
          draft.convertToDraft(h.ada, at("2 11:00"));
          draft.readyForReview(h.ada, at("2 12:00"));
          SimulatedPullRequest ready = h.open("2 09:00", "b");
          ready.convertToDraft(h.ada, at("2 11:00"));
          ready.readyForReview(h.ada, at("2 12:00"));
          h.openDraft("2 09:00", "c");
          h.open("2 09:00", "d").convertToDraft(h.ada, at("2 10:00"));
          h.expect(
              "SELECT draft, ready_at, why_not FROM v_pull_requests ORDER BY number",
              "false 2 10:00 not merged yet",
              "false 2 09:00 not merged yet",
              "true - draft",
              "true 2 09:00 draft");
        });
    histories.add(
        "the last end of a pull request counts",
        h -> {
          SimulatedPullRequest change = h.open("2 09:00", "a");
          change.close(h.ada, at("2 10:00"));
          change.reopen(h.ada, at("2 11:00"));
          change.merge(h.bob, at("2 12:00"), MergeMethod.REBASE);
          h.open("2 09:00", "b").close(h.ada, at("2 10:00"));
          SimulatedPullRequest open = h.open("2 09:00", "c");
          open.close(h.ada, at("2 10:00"));
          open.reopen(h.ada, at("2 11:00"));
          h.expect(
              "SELECT state, merged_at, closed_at, why_not FROM v_pull_requests ORDER BY number",
              "merged 2 12:00 2 12:00 not deployed yet",
              "closed - 2 10:00 closed without a merge",
              "open - - not merged yet");
        });
  }

  private static void addFirstCommits(Histories histories) {
    histories.add(
        "a branch name that is used again starts with its own commits",
        h -> {
          h.merged("2 09:00", "2 10:00", "fix");
          h.shop.deleteBranch(h.ada, at("2 10:01"), "fix");
          h.merged("4 09:00", "4 10:00", "fix");
          h.expect(
              "SELECT first_commit_at, coding_seconds FROM v_pull_requests ORDER BY number",
              "2 08:00 3600",
              "4 08:00 3600");
        });
    histories.add(
        "two open pull requests of one branch both have its commits",
        h -> {
          h.open("2 09:00", "fix");
          h.open("4 09:00", "fix");
          h.expect(
              "SELECT first_commit_at FROM v_pull_requests ORDER BY number", "2 08:00", "2 08:00");
        });
    histories.add(
        "a rebase does not change when the first commit was written",
        h -> {
          SimulatedPullRequest change = h.open("2 09:00", "fix");
          h.shop.forcePush(
              h.ada, at("2 11:00"), "fix", h.shop.commit(h.ada, at("2 10:30"), "README"));
          change.merge(h.bob, at("2 12:00"), MergeMethod.REBASE);
          h.expect("SELECT first_commit_at, coding_seconds FROM v_pull_requests", "2 08:00 3600");
        });
  }

  private static void addReviews(Histories histories) {
    histories.add(
        "only another human's review before the merge is the first one",
        h -> {
          User carla = h.company.user("carla");
          SimulatedPullRequest change = h.openDraft("2 09:00", "fix");
          change.comment(carla, at("2 09:30"));
          change.readyForReview(h.ada, at("2 10:00"));
          change.comment(h.ada, at("2 10:10"));
          change.review(h.dependabot, at("2 10:20"), "commented");
          change.review(h.copilot, at("2 10:30"), "approved");
          change.reviewComment(h.bob, at("2 11:00"));
          change.review(h.bob, at("2 11:01"), "commented");
          change.review(carla, at("2 12:00"), "approved");
          change.merge(h.ada, at("2 13:00"), MergeMethod.SQUASH);
          change.review(carla, at("2 14:00"), "approved");
          h.expect(
              "SELECT ready_at, first_review_at, approved_at, reviews FROM v_pull_requests",
              "2 10:00 2 11:00 2 12:00 2");
        });
    histories.add(
        "without a review the wait for it ends at the merge",
        h -> {
          SimulatedPullRequest change = h.open("2 09:00", "fix");
          change.merge(h.ada, at("2 10:00"), MergeMethod.SQUASH);
          change.review(h.bob, at("2 11:00"), "approved");
          h.open("2 09:00", "waiting");
          h.expect(
              "SELECT first_review_at, reviews, pickup_seconds, review_seconds FROM v_pull_requests ORDER BY number",
              "- 0 3600 0",
              "- 0 - -");
        });
    histories.add(
        "an approved draft was reviewed, but nobody waited for that",
        h -> {
          SimulatedPullRequest draft = h.openDraft("2 09:00", "fix");
          draft.review(h.bob, at("2 10:00"), "approved");
          draft.readyForReview(h.ada, at("2 11:00"));
          draft.merge(h.ada, at("2 11:10"), MergeMethod.SQUASH);
          h.expect(
              "SELECT first_review_at, approved_at, reviews, pickup_seconds, review_seconds"
                  + " FROM v_pull_requests",
              "- 2 10:00 1 600 0");
        });
    histories.add(
        "a comment on a closed pull request is no first review",
        h -> {
          SimulatedPullRequest change = h.open("2 09:00", "fix");
          change.close(h.ada, at("2 10:00"));
          change.comment(h.bob, at("20 10:00"));
          h.expect("SELECT first_review_at, pickup_seconds FROM v_pull_requests", "- -");
        });
    histories.add(
        "replies of the author are no review load",
        h -> {
          SimulatedPullRequest change = h.open("2 09:00", "fix");
          change.review(h.bob, at("2 10:00"), "changes_requested");
          change.review(h.ada, at("2 11:00"), "commented");
          h.expect("SELECT submitted_at FROM v_reviews", "2 10:00");
        });
    histories.add(
        "a dismissed approval is a review",
        h -> {
          SimulatedPullRequest change = h.open("2 09:00", "fix");
          change.dismiss(h.ada, at("2 11:00"), change.review(h.bob, at("2 10:00"), "approved"));
          h.expect(
              "SELECT first_review_at, approved_at, reviews FROM v_pull_requests", "2 10:00 - 1");
        });
    histories.add(
        "the second account of the author is not another human",
        h -> {
          User work = h.company.user("ada-at-work");
          h.catalog("{'people': {'Ada': ['github:ada', 'github:%d']}}".formatted(work.id()));
          h.open("2 09:00", "fix").review(work, at("2 10:00"), "approved");
          h.expect("SELECT first_review_at, reviews FROM v_pull_requests", "- 0");
          h.expect(
              "SELECT login FROM v_accounts WHERE person = 'Ada' ORDER BY login",
              "ada",
              "ada-at-work");
        });
  }

  private static void addLinks(Histories histories) {
    histories.add(
        "squash, rebase and merge commits are found on the default branch",
        h -> {
          h.open("2 09:00", "squash").merge(h.bob, at("2 10:00"), MergeMethod.SQUASH);
          h.open("2 09:00", "rebase").merge(h.bob, at("2 10:10"), MergeMethod.REBASE);
          h.open("2 09:00", "merge").merge(h.bob, at("2 10:20"), MergeMethod.MERGE);
          h.deploy("2 11:00", h.shop.head());
          h.expect(LINKS, "2 11:05 commit", "2 11:05 commit", "2 11:05 commit");
        });
    histories.add(
        "a deployment of an older commit does not deliver a later merge",
        h -> {
          h.merged("2 09:00", "2 10:00", "one");
          String older = h.shop.head();
          h.merged("2 09:00", "2 10:10", "two");
          h.deploy("2 11:00", older);
          SimulatedDeployment second = h.deploy("2 12:00", h.shop.head());
          h.deploy("2 13:00", older);
          h.expect(LINKS, "2 11:05 commit", "2 12:05 commit");
          h.expect("SELECT deployment_id FROM v_pull_requests WHERE number = 2", "" + second.id());
        });
    histories.add(
        "the deployment that succeeds first delivers",
        h -> {
          h.merged("2 09:00", "2 10:00", "one");
          SimulatedDeployment slow = h.shop.deploy(at("2 10:10"), "production", h.shop.head());
          h.merged("2 09:00", "2 10:20", "two");
          h.deploy("2 10:30", h.shop.head());
          slow.status(at("2 12:00"), "success");
          h.expect(LINKS, "2 10:35 commit", "2 10:35 commit");
        });
    histories.add(
        "staging and failed deployments deliver nothing",
        h -> {
          h.merged("2 09:00", "2 10:00", "one");
          h.deploy("2 10:10", h.shop.head(), "staging");
          h.shop
              .deploy(at("2 10:20"), "production", h.shop.head())
              .status(at("2 10:25"), "failure");
          h.expect(
              "SELECT deployed_at, deployment_id, deploy_seconds, lead_seconds, counted, why_not FROM v_pull_requests",
              "- - - - false not deployed yet");
        });
    histories.add(
        "without push events the merge commits link",
        h -> {
          h.merged("2 09:00", "2 10:00", "one");
          h.deploy("2 10:30", h.shop.head());
          h.merged("2 09:00", "2 11:00", "two");
          SimulatedDeployment slow = h.shop.deploy(at("2 11:10"), "production", h.shop.head());
          h.deploy("2 11:20", h.shop.head());
          slow.status(at("2 13:00"), "success");
          h.withoutEvents("push");
          h.expect(LINKS, "2 10:35 commit", "2 11:25 commit");
          h.expect(
              "SELECT first_commit_at, coding_seconds FROM v_pull_requests WHERE number = 1",
              "- 0");
        });
    histories.add(
        "a release branch does not deliver the default branch",
        h -> {
          h.deploy("2 08:00", h.push("2 07:00"));
          SimulatedPullRequest fix = h.open("2 09:00", "fix");
          fix.changeBase(h.ada, at("2 09:10"), "release");
          fix.merge(h.bob, at("2 10:00"), MergeMethod.SQUASH);
          h.merged("2 09:00", "2 10:30", "feature");
          h.deploy("2 11:00", fix.mergeCommitSha());
          h.deploy("2 12:00", h.shop.head());
          h.expect(
              "SELECT base_ref, deployed_at, link_method FROM v_pull_requests ORDER BY number",
              "release 2 11:05 commit",
              "main 2 12:05 commit");
          h.expect("SELECT count() FROM v_deployments WHERE failed", "0");
        });
  }

  private static void addPeople(Histories histories) {
    histories.add(
        "bots are not in the averages, agents are",
        h -> {
          User mona = h.company.user("mona");
          h.catalog("{'agents': ['Mona']}");
          for (User author : new User[] {h.ada, h.dependabot, h.copilot, mona}) {
            h.shop
                .pullRequest(
                    author,
                    at("2 09:00"),
                    author.login(),
                    h.shop.commit(author, at("2 08:00"), "README"))
                .merge(h.bob, at("2 10:00"), MergeMethod.SQUASH);
          }
          h.deploy("2 11:00", h.shop.head());
          h.expect(
              "SELECT author_login, author_kind, counted, why_not FROM v_pull_requests ORDER BY number",
              "ada human true -",
              "dependabot[bot] bot false bot",
              "Copilot agent true -",
              "mona agent true -");
          h.expect(
              "SELECT login FROM v_accounts WHERE kind = 'agent' ORDER BY login",
              "Copilot",
              "mona");
          h.expectDora(
              "changes, deployments",
              "repo_id = 0, team = '', period = '', tz = 'UTC', `from` = '2026-03-02 00:00:00', `to` = '2026-03-03 00:00:00'",
              "3 1");
        });
    histories.add(
        "a pull request counts for the team that its author was in at its creation",
        h -> {
          Team core = h.company.team("core");
          Team web = h.company.team("web");
          core.add(h.ada, at("2 08:00"));
          h.merged("2 09:00", "3 10:00", "one");
          core.remove(h.ada, at("3 08:00"));
          web.add(h.ada, at("3 08:00"));
          h.merged("3 09:00", "3 11:00", "two");
          web.delete(at("4 08:00"));
          h.merged("4 09:00", "4 10:00", "three");
          h.deploy("3 10:10", h.shop.head());
          h.expect(
              "SELECT teams FROM v_pull_requests ORDER BY number", "['core']", "['web']", "[]");
          h.expect(
              "SELECT team, member_from, member_until FROM v_team_memberships ORDER BY team",
              "core 2 08:00 3 08:00",
              "web 3 08:00 4 08:00");
        });
    histories.add(
        "a member from the catalog can leave the team",
        h -> {
          h.catalog("{'teams': {'core': ['github:ada']}}");
          h.open("2 09:00", "one");
          h.company.team("core").remove(h.ada, at("3 08:00"));
          h.open("4 09:00", "two");
          h.expect("SELECT teams FROM v_pull_requests ORDER BY number", "['core']", "[]");
          h.expect("SELECT team, member_until FROM v_team_memberships", "core 3 08:00");
        });
    histories.add(
        "the catalog knows members from before the first event",
        h -> {
          h.catalog(
              "{'teams': {'core': ['Ada', 'github:bob']}," + "'people': {'Ada': ['github:ada']}}");
          h.open("2 09:00", "one");
          h.company.team("web").remove(h.ada, at("3 08:00"));
          h.open("4 09:00", "two");
          h.expect("SELECT teams FROM v_pull_requests ORDER BY number", "['web']", "['core']");
        });
  }
}
