package dev.hookline.reports.testing;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.contract.EventIdentity;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.ModelObject;
import dev.hookline.model.WorkflowRun;
import dev.hookline.provider.Bodies;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.schema.EventLoader;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * An organisation whose deployments and incidents do not count, because it has no catalog. It
 * deploys through workflows, labels its incidents "outage", and has one event from GitLab.
 */
public final class UncountedOrganisation {
  private UncountedOrganisation() {}

  public static void addTo(
      EventLoader rows, String org, Stream<Webhook> webhooks, List<String> workflows) {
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
        rows.addLate(event);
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
    rows.add(new EventIdentity(org, "gitlab", "1"), "push", "{}", Instant.now());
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
