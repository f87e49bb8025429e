package dev.hookline.metrics.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.worker.rule.RuleRunner;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeliveryRulesIT extends CommentChecks {
  DeliveryRulesIT() throws IOException {}

  @Test
  void theShippedRulesReportEachCauseOnceAlsoWhenTheLogIsReadAgain() throws Exception {
    shop.push(ada, minutesAgo(900), "main", shop.commit(ada, minutesAgo(901), "README"));
    shop.deploy(minutesAgo(800), "production", shop.head()).status(minutesAgo(799), "failure");
    shop.deploy(minutesAgo(700), "production", shop.head()).status(minutesAgo(9), "failure");
    shop.deploy(minutesAgo(8), "staging", shop.head()).status(minutesAgo(7), "failure");
    shop.deploy(minutesAgo(6), "production", shop.head()).status(minutesAgo(5), "success");
    shop.issue(ada, minutesAgo(30), "Bug", "incident").close(ada, minutesAgo(20));
    int minute = 60;
    for (String conclusion : List.of("success", "failure", "cancelled", "failure", "success")) {
      shop.workflowRun(ada, minutesAgo(minute--), "CI", "push", "main")
          .complete(minutesAgo(minute--), conclusion);
    }
    shop.workflowRun(ada, minutesAgo(3), "CI", "push", "feature")
        .complete(minutesAgo(2), "failure");
    shipped("deployment-failed", "incident", "workflow-failing");
    for (int reading = 0; reading < 2; reading++) {
      receive(org, webhooks);
      updateFacts();
      assertThat(run("slack")).isEmpty();
      assertThat(table.rows("resolves, split_part(text, ':', 1)"))
          .containsExactly(
              "f The deployment of acme/shop to production failed",
              "f Incident acme/shop#1 was opened",
              "t Incident acme/shop#1 was resolved",
              "f Workflow CI fails on main of acme/shop",
              "t Workflow CI passes again on main of acme/shop");
      assertThat(Set.copyOf(table.rows("order_key")))
          .as("a trigger and its resolve share a key")
          .hasSize(3);
    }
  }

  @Test
  void aDeployingWorkflowIsReportedWhenItFailsHoweverLongItHasWaited() throws Exception {
    database.run(
        """
        INSERT INTO catalogs SELECT '%s', '{"deployments": [{"by": "workflow", "name": "Deploy"}]}', 1
        """
            .formatted(org));
    shop.push(ada, minutesAgo(900), "main", shop.commit(ada, minutesAgo(901), "README"));
    shop.workflowRun(ada, minutesAgo(800), "Deploy", "push", "main")
        .complete(minutesAgo(799), "failure");
    shop.workflowRun(ada, minutesAgo(700), "Deploy", "push", "main")
        .complete(minutesAgo(9), "failure");
    shop.workflowRun(ada, minutesAgo(8), "Deploy", "push", "main")
        .complete(minutesAgo(7), "success");
    shipped("deployment-failed");
    receive(org, webhooks);
    updateFacts();
    assertThat(run("slack")).isEmpty();
    assertThat(table.rows("extract(epoch FROM caused_at)::bigint"))
        .containsExactly(Long.toString(minutesAgo(9).getEpochSecond()));
  }

  @Test
  void aReopenedIncidentIsReportedAgain() throws Exception {
    shipped("incident");
    SimulatedIssue incident = shop.issue(ada, minutesAgo(30), "Bug", "incident");
    try (RuleRunner runner = runner("slack")) {
      for (Runnable step :
          List.<Runnable>of(
              () -> incident.close(ada, minutesAgo(20)),
              () -> incident.reopen(ada, minutesAgo(10)),
              () -> incident.close(ada, now))) {
        step.run();
        receive(org, webhooks);
        updateFacts();
        runner.runOnce();
        assertThat(runner.statuses())
            .extracting(RuleRunner.RuleStatus::state)
            .containsExactly("running");
      }
    }
    assertThat(table.rows("split_part(text, ' ', 4)"))
        .containsExactly("opened:", "resolved:", "reopened:", "resolved:");
  }
}
