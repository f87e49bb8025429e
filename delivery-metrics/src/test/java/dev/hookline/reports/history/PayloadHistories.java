package dev.hookline.reports.history;

import static dev.hookline.reports.history.GoldenHistory.at;

import dev.hookline.provider.Bodies;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.util.List;

/**
 * Test histories with unusual accounts, and with payloads that differ from those of github.com and
 * Jira Cloud.
 */
final class PayloadHistories {

  private PayloadHistories() {}

  static void addTo(Histories histories) {
    addAccounts(histories);
    addBodies(histories);
    addTags(histories);
  }

  private static void addTags(Histories histories) {
    histories.add(
        "a tag that was moved has its newest commit",
        h -> {
          String push =
              "{'ref':'refs/tags/v1','after':'tagobject','head_commit':{'id':'%s'},'repository':{'id':9,'pushed_at':'%s'}}";
          h.receive("github", "push", "2 09:00", push.formatted("old", at("2 09:00")));
          h.receive("github", "push", "2 10:00", push.formatted("new", at("2 10:00")));
          h.expect(
              "SELECT name, argMax(sha, pushed_at) FROM tags FINAL WHERE org = '"
                  + h.org()
                  + "' GROUP BY name",
              "v1 new");
        });
  }

  private static void addAccounts(Histories histories) {
    histories.add(
        "the change of a deleted author counts, but for no account",
        h -> {
          h.merged("2 09:00", "2 10:00", "one");
          h.rewrite(body -> body.replaceAll("\\{\"login\":\"ada\"[^}]*}", "null"));
          h.ada.rename("ghost");
          h.merged("2 09:00", "2 10:30", "two");
          h.deploy("2 11:00", h.shop.head());
          h.expect(
              "SELECT author_id, author_login, counted, lead_seconds FROM v_pull_requests ORDER BY number",
              "- - true 11100",
              "- ghost true 11100");
        });
    histories.add(
        "a bot of the catalog is neither author nor reviewer",
        h -> {
          User ci = h.company.user("ci");
          h.catalog("{'bots': ['github:CI']}");
          h.open("2 09:00", "fix").review(ci, at("2 09:01"), "approved");
          h.shop
              .pullRequest(ci, at("2 09:00"), "bump", h.shop.commit(ci, at("2 08:00"), "README"))
              .merge(h.bob, at("2 10:00"), MergeMethod.SQUASH);
          h.deploy("2 11:00", h.shop.head());
          h.expect(
              "SELECT author_kind, reviews, why_not FROM v_pull_requests ORDER BY number",
              "human 0 not merged yet",
              "bot 0 bot");
        });
  }

  private static void addBodies(Histories histories) {
    histories.add(
        "commit ids of 64 digits link, also if the first 40 are the same",
        h -> {
          h.merged("2 09:00", "2 10:00", "one");
          String older = h.shop.head();
          h.merged("2 09:00", "2 10:10", "two");
          h.deploy("2 11:00", older);
          h.rewrite(
              body ->
                  body.replaceAll("\\b\\p{XDigit}{16}(\\p{XDigit}{24})\\b", "0".repeat(40) + "$1"));
          h.expect("SELECT length(sha) FROM v_deployments", "64");
          h.expect(
              "SELECT deployed_at, link_method FROM v_pull_requests ORDER BY number",
              "2 11:05 commit",
              "- -");
        });
    histories.add(
        "a missing size is unknown, not small",
        h -> {
          h.merged("2 09:00", "2 10:00", "one");
          h.rewrite(body -> body.replaceAll(",\"(additions|deletions|changed_files)\":\\d+", ""));
          h.merged("2 09:00", "2 10:10", "two");
          h.rewrite(body -> body.replaceAll("(\"(additions|deletions)\"):\\d+", "$1:50"));
          h.expect(
              "SELECT additions, deletions, changed_files FROM v_pull_requests ORDER BY number",
              "- - -",
              "50 50 1");
          h.expectPanel("size", "changed_lines, pull_requests", "11 to 100 1", "unknown 1");
          h.expectPanel("humans-and-agents", "changed_lines", "100");
        });
    for (String name : List.of("server_resolved", "server_old_resolved")) {
      histories.add(
          "Jira Server has user keys, local times and a context path: " + name,
          h -> {
            byte[] body = Bodies.own("jira/" + name);
            h.webhooks().add(new Webhook("jira", "jira:issue_updated", name, at("2 10:00"), body));
            h.replace("\"reporter\"", "\"assignee\"");
            h.replace(
                "\"fields\"",
                "\"self\":\"https://example.org/jira/rest/api/2/issue/20001\",\"fields\"");
            h.expect(
                "SELECT assignee_id, resolved_at, lead_seconds, url FROM v_issues",
                "ada 2026-03-02 09:30:00.470 5400 https://example.org/jira/browse/GEAR-1");
          });
    }
  }
}
