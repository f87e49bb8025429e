package dev.hookline.reports.history;

import static dev.hookline.reports.history.GoldenHistory.at;

import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedDeployment;
import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedWorkflowRun;

/** Test histories about which deployments count, which failed, and when they recovered. */
final class DeploymentHistories {

  private static final String FAILURES =
      "SELECT succeeded_at, failed, recovered_at, is_rework FROM v_deployments ORDER BY succeeded_at";

  private DeploymentHistories() {}

  static void addTo(Histories histories) {
    addRollbacks(histories);
    addStates(histories);
    addIncidents(histories);
    addCatalogs(histories);
  }

  private static void addRollbacks(Histories histories) {
    histories.add(
        "a deployment of an older commit after a newer one is a rollback",
        h -> {
          String older = h.push("2 09:00");
          String newer = h.push("2 10:00");
          h.deploy("2 09:10", older);
          h.deploy("2 10:10", newer);
          h.deploy("2 12:00", older);
          h.expect(
              FAILURES,
              "2 09:15 false - false",
              "2 10:15 true 2 12:05 false",
              "2 12:05 false - true");
          h.expect(
              "SELECT is_rollback FROM v_deployments WHERE succeeded_at > '2026-03-02 12:00:00'",
              "true");
        });
    histories.add(
        "without push events a return to an earlier commit is a rollback",
        h -> {
          String older = h.push("2 09:00");
          String newer = h.push("2 10:00");
          h.deploy("2 09:10", older);
          h.deploy("2 10:10", newer);
          h.merged("2 10:00", "2 11:00", "fix");
          h.deploy("2 12:00", older);
          h.deploy("2 13:00", h.shop.head());
          h.deploy("2 14:00", h.shop.head());
          h.withoutEvents("push");
          h.expect(
              FAILURES,
              "2 09:15 false - false",
              "2 10:15 true 2 12:05 false",
              "2 12:05 false - true",
              "2 13:05 false - false",
              "2 14:05 false - false");
          h.expect("SELECT deployed_at FROM v_pull_requests", "2 13:05");
        });
    histories.add(
        "going forward again after a rollback is no rollback",
        h -> {
          String first = h.push("2 09:00");
          String second = h.push("2 10:00");
          String third = h.push("2 11:00");
          h.deploy("2 09:10", first);
          h.deploy("2 11:10", third);
          h.deploy("2 12:00", first);
          h.deploy("2 13:00", second);
          h.deploy("2 14:00", third);
          h.expect(
              "SELECT succeeded_at, is_rollback, failed FROM v_deployments ORDER BY succeeded_at",
              "2 09:15 false false",
              "2 11:15 false true",
              "2 12:05 true false",
              "2 13:05 false false",
              "2 14:05 false false");
        });
    histories.add(
        "a deployment that was overtaken by a newer one is no rollback",
        h -> {
          String older = h.push("2 09:00");
          String newer = h.push("2 10:00");
          SimulatedDeployment slow = h.shop.deploy(at("2 10:05"), "production", older);
          h.deploy("2 10:10", newer);
          slow.status(at("2 10:30"), "success");
          h.expect(FAILURES, "2 10:15 false - false", "2 10:30 false - false");
        });
    histories.add(
        "an older commit in another production environment is no rollback",
        h -> {
          String older = h.push("2 09:00");
          String newer = h.push("2 10:00");
          h.deploy("2 10:10", newer, "prod-eu");
          h.deploy("2 11:00", older, "prod-us");
          h.expect(FAILURES, "2 10:15 false - false", "2 11:05 false - false");
        });
    histories.add(
        "a branch that was deployed before its merge has no place on the default branch",
        h -> {
          SimulatedCommit commit = h.shop.commit(h.ada, at("2 08:30"), "README");
          SimulatedPullRequest change = h.shop.pullRequest(h.ada, at("2 09:00"), "fix", commit);
          String older = h.push("2 09:10");
          h.deploy("2 09:20", commit.sha());
          h.deploy("2 09:30", older);
          change.merge(h.bob, at("2 10:00"), MergeMethod.MERGE);
          h.expect(FAILURES, "2 09:25 false - false", "2 09:35 false - false");
        });
  }

  private static void addStates(Histories histories) {
    histories.add(
        "a deployment that fails after its success is fixed by the next one",
        h -> {
          SimulatedDeployment broken = h.deploy("2 09:00", h.push("2 08:00"));
          broken.status(at("2 09:30"), "failure");
          h.deploy("2 11:00", h.push("2 10:30"));
          h.expect(FAILURES, "2 09:05 true 2 11:05 false", "2 11:05 false - true");
          h.expect(
              "SELECT recovery_seconds, state, failure FROM v_deployments WHERE failed",
              "7200 failure failure status");
        });
    histories.add(
        "a deployment that fails after its success may fix itself",
        h -> {
          SimulatedDeployment broken = h.deploy("2 09:00", h.push("2 08:00"));
          broken.status(at("2 09:30"), "error");
          broken.status(at("2 10:05"), "success");
          h.deploy("2 11:00", h.push("2 10:30"));
          h.expect(FAILURES, "2 09:05 true 2 10:05 false", "2 11:05 false - false");
        });
    histories.add(
        "a deployment that never succeeded does not count",
        h -> {
          h.shop
              .deploy(at("2 09:00"), "production", h.push("2 08:00"))
              .status(at("2 09:05"), "failure");
          h.shop
              .deploy(at("2 10:00"), "production", h.shop.head())
              .status(at("2 10:05"), "in_progress");
          h.shop.deploy(at("2 11:00"), "production", h.shop.head());
          h.deploy("2 12:00", h.shop.head());
          h.expect(
              "SELECT created_at, state, succeeded_at, counted, why_not, failed FROM v_deployments ORDER BY created_at",
              "2 09:00 failure - false never succeeded false",
              "2 10:00 in_progress - false not successful yet false",
              "2 12:00 success 2 12:05 true - false");
        });
    histories.add(
        "inactive comes later and moves nothing",
        h -> {
          SimulatedDeployment first = h.deploy("2 09:00", h.push("2 08:00"));
          h.deploy("3 09:00", h.push("3 08:00"));
          first.status(at("3 09:06"), "inactive");
          h.expect(
              "SELECT state, succeeded_at, failed FROM v_deployments ORDER BY created_at",
              "success 2 09:05 false",
              "success 3 09:05 false");
        });
    histories.add(
        "environments are production by their names",
        h -> {
          String sha = h.push("2 08:00");
          h.deploy("2 09:00", sha, "Production");
          h.deploy("2 10:00", sha, "prod-eu");
          h.deploy("2 11:00", sha, "staging");
          h.deploy("2 12:00", sha, "reproduction");
          h.expect(
              "SELECT environment, is_production, counted, why_not FROM v_deployments ORDER BY created_at",
              "Production true true -",
              "prod-eu true false same rollout",
              "staging false false not production",
              "reproduction false false unclassified environment");
        });
  }

  private static void addIncidents(Histories histories) {
    histories.add(
        "two incidents on one deployment are one failure, which ends with the second one",
        h -> {
          h.deploy("2 09:00", h.push("2 08:00"));
          SimulatedIssue first = h.shop.issue(h.bob, at("2 10:00"), "Bug", "incident");
          SimulatedIssue second = h.shop.issue(h.bob, at("2 10:30"), null, "Incident", "urgent");
          first.close(h.bob, at("2 11:00"));
          second.close(h.bob, at("2 13:05"));
          h.deploy("2 14:00", h.push("2 13:30"));
          h.expect(
              "SELECT succeeded_at, incidents, failed, recovered_at, recovery_seconds FROM v_deployments ORDER BY succeeded_at",
              "2 09:05 2 true 2 13:05 14400",
              "2 14:05 0 false - -");
          h.expect(
              "SELECT opened_at, resolved_at, link_method FROM v_incidents ORDER BY opened_at",
              "2 10:00 2 11:00 time",
              "2 10:30 2 13:05 time");
        });
    histories.add(
        "a deployment does not recover while one of its incidents is open",
        h -> {
          h.deploy("2 09:00", h.push("2 08:00"));
          h.shop.issue(h.bob, at("2 10:00"), null, "incident");
          h.shop.issue(h.bob, at("2 10:00"), null, "incident").close(h.bob, at("2 11:00"));
          h.deploy("2 12:00", h.push("2 11:00"));
          h.expect(FAILURES, "2 09:05 true - false", "2 12:05 false - true");
        });
    histories.add(
        "an incident belongs to the deployment that its text names",
        h -> {
          SimulatedDeployment guilty = h.deploy("2 09:00", h.push("2 08:00"));
          h.deploy("2 10:00", h.push("2 09:30"));
          h.describe(
              h.shop.issue(h.bob, at("2 11:00"), null, "incident"),
              "Down since deployment: " + guilty.id());
          h.shop.issue(h.bob, at("2 08:30"), null, "incident");
          h.shop.issue(h.bob, at("2 12:00"), "Bug", "bug");
          h.expect(
              "SELECT opened_at, deployment_id, link_method FROM v_incidents ORDER BY opened_at",
              "2 08:30 - -",
              "2 11:00 " + guilty.id() + " named");
          h.expect("SELECT succeeded_at FROM v_deployments WHERE failed", "2 09:05");
        });
    histories.add(
        "an incident belongs to the first deployment of its rollout",
        h -> {
          String sha = h.push("2 08:00");
          SimulatedDeployment first = h.deploy("2 09:00", sha, "prod-eu");
          h.deploy("2 09:00", sha, "prod-us");
          h.deploy("2 09:00", sha, "prod-asia");
          h.shop.issue(h.bob, at("2 10:00"), null, "incident");
          h.expect("SELECT deployment_id FROM v_incidents", "" + first.id());
        });
    histories.add(
        "an incident during a deployment never gives a negative recovery",
        h -> {
          SimulatedDeployment deployment = h.deploy("2 09:00", h.push("2 08:00"));
          SimulatedIssue incident = h.shop.issue(h.bob, at("2 09:01"), null, "incident");
          incident.close(h.bob, at("2 09:03"));
          h.describe(incident, "deployment: " + deployment.id());
          h.expect(FAILURES, "2 09:05 true 2 09:05 false");
        });
    histories.add(
        "a shared change counts for each service with its own lead time, and once for all",
        h -> {
          h.catalog(
              """
              {'services': {
                'cart': {'repository': '%1$s/shop', 'paths': ['ui'], 'environment': 'prod-cart'},
                'web': {'repository': '%1$s/shop', 'paths': ['ui'], 'environment': 'prod-web'}}}"""
                  .formatted(h.org()));
          h.merged("2 08:00", "2 08:30", "button", "ui/button.js");
          h.deploy("2 08:55", h.shop.head(), "prod-cart");
          h.deploy("3 08:55", h.shop.head(), "prod-web");
          String columns = "changes, lead_time_median_seconds";
          String filter =
              "repo_id = 0, team = '', service = '%s', period = '', tz = 'UTC', `from` = '2020-01-01 00:00:00', `to` = '2030-01-01 00:00:00'";
          h.expectDora(columns, filter.formatted(""), "1 7200");
          h.expectDora(columns, filter.formatted("web"), "1 93600");
          h.expectPanel("services", "service, " + columns, "cart 1 7200", "web 1 93600");
          h.expect("SELECT service FROM v_changes WHERE number = 1", "cart");
        });
    histories.add(
        "a renamed repository stays the same",
        h -> {
          h.merged("2 08:00", "2 08:30", "one");
          h.deploy("2 09:00", h.shop.head());
          h.shop.issue(h.bob, at("2 09:30"), null, "incident").close(h.bob, at("2 10:00"));
          h.shop.rename(h.ada, at("2 10:30"), "store");
          h.merged("2 11:00", "2 11:30", "two");
          h.deploy("2 12:00", h.shop.head());
          String name = h.org() + "/store";
          h.expect(
              "SELECT repo_name, succeeded_at, failed FROM v_deployments ORDER BY succeeded_at",
              name + " 2 09:05 true",
              name + " 2 12:05 false");
          h.expect(
              "SELECT repo_name, deployed_at FROM v_pull_requests ORDER BY number",
              name + " 2 09:05",
              name + " 2 12:05");
          h.expect("SELECT issue_key FROM v_issues", name + "#2");
        });
  }

  private static void addCatalogs(Histories histories) {
    histories.add(
        "the catalog names production environments and incidents",
        h -> {
          h.catalog(
              "{'production': ['Blue', '!*'], 'incidents': {'labels': ['Sev1', '!*'], 'types': ['outage']}}");
          String sha = h.push("2 08:00");
          h.deploy("2 09:00", sha, "blue");
          h.deploy("2 10:00", sha, "production");
          h.shop.issue(h.bob, at("2 11:00"), null, "sev1");
          h.shop.issue(h.bob, at("2 12:00"), "Outage");
          h.shop.issue(h.bob, at("2 13:00"), null, "incident");
          h.expect(
              "SELECT environment, counted, incidents FROM v_deployments ORDER BY created_at",
              "blue true 2",
              "production false 0");
        });
    histories.add(
        "the catalog counts a workflow as a deployment",
        h -> {
          h.catalog("{'deployments': [{'by': 'workflow', 'name': 'ship'}]}");
          h.push("2 08:00");
          SimulatedWorkflowRun run =
              h.shop.workflowRun(h.ada, at("2 09:00"), "ship", "push", "main");
          run.complete(at("2 09:10"), "failure");
          run.rerun(at("2 09:20"));
          run.complete(at("2 09:30"), "success");
          h.shop
              .workflowRun(h.ada, at("2 10:00"), "test", "push", "main")
              .complete(at("2 10:10"), "success");
          h.deploy("2 11:00", h.shop.head());
          h.expect(
              "SELECT method, created_at, succeeded_at, state, counted FROM v_deployments",
              "workflow 2 09:20 2 09:30 success true");
        });
    histories.add(
        "the catalog counts a release as a deployment",
        h -> {
          h.catalog("{'deployments': [{'by': 'release'}]}");
          h.merged("2 08:00", "2 09:00", "fix");
          h.shop.release(h.ada, at("2 10:00"), "v1");
          h.expect(
              "SELECT method, succeeded_at, counted FROM v_deployments", "release 2 10:00 true");
          h.expect("SELECT deployed_at, link_method FROM v_pull_requests", "2 10:00 time");
        });
    histories.add(
        "a pre-release is not production, whatever environment releases have",
        h -> {
          h.catalog("{'deployments': [{'by': 'release', 'environment': 'production'}]}");
          h.merged("2 08:00", "2 09:00", "fix");
          h.shop.release(h.ada, at("2 10:00"), "v1-rc1");
          h.replace("\"prerelease\":false", "\"prerelease\":true");
          h.shop.release(h.ada, at("3 10:00"), "v1");
          h.expect("SELECT counted FROM v_deployments ORDER BY created_at", "false", "true");
          h.expect("SELECT deployed_at FROM v_pull_requests", "3 10:00");
        });
    histories.add(
        "services that are deployed together keep their changes and incidents",
        h -> {
          h.catalog(
              ("{'services': {'api': {'repository': '%1$s/shop', 'path': 'api'},"
                      + "'web': {'repository': '%1$s/shop', 'path': 'web', 'project': 'WEB'}}}")
                  .formatted(h.org()));
          h.merged("2 08:00", "2 09:00", "one", "api/Cart.java");
          h.merged("2 08:00", "2 09:10", "two", "web/cart.ts");
          h.deploy("2 10:00", h.shop.head());
          h.company.jiraProject("WEB").issue(h.bob, at("2 11:00"), "Incident", "High");
          h.expect("SELECT deployed_at FROM v_pull_requests", "2 10:05", "2 10:05");
          h.expect("SELECT service, incidents FROM v_deployments", h.org() + "/shop 1");
        });
    histories.add(
        "the service that names the environment wins, in upper or lower case",
        h -> {
          h.catalog(
              ("{'services': {'api': {'repository': '%1$s/shop'},"
                      + "'web': {'repository': '%1$s/shop', 'environment': 'prod-web'}}}")
                  .formatted(h.org()));
          h.deploy("2 09:00", h.push("2 08:00"));
          h.deploy("2 10:00", h.shop.head(), "prod-web");
          h.deploy("2 11:00", h.shop.head(), "Prod-Web");
          h.expect("SELECT service FROM v_deployments ORDER BY created_at", "api", "web", "web");
        });
    histories.add(
        "a service gets the changes of its folder",
        h -> {
          String repository = h.org() + "/shop";
          h.catalog(
              "{'services': {'api': {'repository': '%s', 'path': 'api', 'environment': 'production-api'},"
                      .formatted(repository)
                  + "'web': {'repository': '%s', 'path': 'web/', 'environment': 'production-web'}}}"
                      .formatted(repository));
          h.merged("2 08:00", "2 09:00", "one", "api/Cart.java");
          h.merged("2 08:00", "2 09:10", "two", "web/cart.ts");
          h.merged("2 08:00", "2 09:20", "three", "api-docs/cart.md", "web/cart.ts");
          h.deploy("2 10:00", h.shop.head(), "production-api");
          h.deploy("2 11:00", h.shop.head(), "production-web");
          h.expect(
              "SELECT deployed_at FROM v_pull_requests ORDER BY number",
              "2 10:05",
              "2 11:05",
              "2 11:05");
          h.expect("SELECT service FROM v_deployments ORDER BY created_at", "api", "web");
        });
  }
}
