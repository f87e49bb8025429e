package dev.hookline.reports.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.contract.EventIdentity;
import dev.hookline.factstore.FactStore;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.ModelObject;
import dev.hookline.model.WorkflowRun;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Collects events through the job's normalizer, and then inserts them and computes the facts. */
public final class SimulatedDatabase {

  /** People and teams for the simulated organisation. */
  public static final String CATALOG =
      """
      {"people": {"ada": ["github:ada", "jira:ada"],
                  "barbara": ["github:barbara", "jira:barbara"],
                  "clara": ["github:clara", "jira:clara"]},
       "teams": {"search": ["barbara"], "shop": ["ada", "clara"]}}
      """;

  private final ClickHouseClient writer;
  private final EventLoader rows = new EventLoader();

  public SimulatedDatabase(ClickHouseClient writer) {
    this.writer = writer;
  }

  public SimulatedDatabase add(String org, Stream<Webhook> webhooks) {
    for (Webhook hook : webhooks.toList()) {
      EventIdentity identity = new EventIdentity(org, hook.source(), hook.deliveryId());
      // Mark the events as late, because the hourly view counts late events without the job's
      // windows.
      rows.add(
          Bodies.normalize(identity, hook.eventType(), hook.body(), hook.at()), Map.of("late", 1));
    }
    return this;
  }

  public SimulatedDatabase applyCatalog(String org, String json) {
    Sql insert =
        Sql.of(
            "INSERT INTO catalogs (org, document, version) SELECT {org:String}, {json:String}, 1");
    writer.execute(insert.bind("org", org).bind("json", json));
    return this;
  }

  /** Adds an organisation whose only event is a deployment that was reported to the API. */
  public SimulatedDatabase reportDeployment(String org, Instant at) {
    byte[] body = "{\"id\": \"1\", \"service\": \"orders\"}".getBytes(UTF_8);
    rows.add(Bodies.normalize(new EventIdentity(org, "api", "1"), "deployment", body, at));
    return this;
  }

  /** Inserts the collected events, and computes the facts of all organisations. */
  public void computeFacts() {
    rows.flush(sql -> writer.text(sql, "TSV"));
    FactStore.updateAll(writer);
  }

  /**
   * Adds an organisation whose deployments and incidents do not count, because it has no catalog.
   * It deploys through workflows, labels its incidents "outage", and has one event from GitLab.
   */
  public SimulatedDatabase addUncounted(
      String org, Stream<Webhook> webhooks, List<String> workflows) {
    for (Webhook hook : webhooks.filter(webhook -> webhook.source().equals("github")).toList()) {
      byte[] body =
          new String(hook.body(), UTF_8).replace("\"incident\"", "\"outage\"").getBytes(UTF_8);
      NormalizedEvent event =
          Bodies.normalize(
              new EventIdentity(org, "github", hook.deliveryId()),
              hook.eventType(),
              body,
              hook.at());
      if (!hook.eventType().startsWith("deployment")) {
        rows.add(event, Map.of("late", 1));
      }
      for (ModelObject object : event.objects()) {
        if (object instanceof DeploymentStatus one
            && one.state().equals("success")
            && one.environment().equals("production")) {
          workflows.forEach(
              name -> rows.addObjects(List.of(run(one, name, workflows.indexOf(name)))));
        }
      }
    }
    rows.add(
        Bodies.normalize(
            new EventIdentity(org, "gitlab", "1"), "push", "{}".getBytes(UTF_8), Instant.now()));
    return this;
  }

  private static WorkflowRun run(DeploymentStatus of, String workflow, int number) {
    long id = Math.floorMod(of.id(), 1L << 40) * 8 + number;
    return new WorkflowRun(
        of.origin(),
        of.repoId(),
        id,
        1,
        workflow,
        0,
        "",
        "push",
        "main",
        of.sha(),
        "completed",
        "success",
        of.at(),
        of.at(),
        null,
        null,
        "",
        0);
  }
}
