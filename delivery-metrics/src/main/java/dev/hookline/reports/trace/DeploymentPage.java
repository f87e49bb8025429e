package dev.hookline.reports.trace;

import dev.hookline.panels.Cell;
import dev.hookline.panels.ResultRow;
import dev.hookline.reports.query.AsyncQuery;
import dev.hookline.reports.trace.TimelineBuilder.Label;
import dev.hookline.reports.trace.TracePage.Item;
import dev.hookline.reports.trace.TracePage.Property;
import dev.hookline.reports.trace.TracePage.Section;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Builds the page of a deployment, which shows what it shipped and what went wrong afterwards. */
final class DeploymentPage {
  private static final Map<String, String> METHODS =
      Map.of(
          "deployment_status", "A deployment status",
          "workflow", "A workflow run",
          "release", "A release",
          "tag", "A tag",
          "merge", "A merge",
          "flux", "An event of Flux",
          "api", "A report to the API");

  private final FactQueries facts;
  private final ResultRow deployment;
  private final Wording wording;

  DeploymentPage(FactQueries facts, ResultRow deployment, Wording wording) {
    this.facts = facts;
    this.deployment = deployment;
    this.wording = wording;
  }

  TracePage page(List<TracePage.Offer> corrections) {
    AsyncQuery<ResultRow> previous = AsyncQuery.start(() -> facts.neighbour(deployment, false));
    AsyncQuery<ResultRow> next = AsyncQuery.start(() -> facts.neighbour(deployment, true));
    boolean isRepeat = deployment.text("why_not").equals("same rollout");
    ResultRow firstOfRollout = isRepeat ? facts.firstOfRollout(deployment) : ResultRow.MISSING;
    ResultRow rollout = firstOfRollout.exists() ? firstOfRollout : deployment;
    List<ResultRow> changes = facts.changesOf(rollout);
    List<ResultRow> incidents = facts.incidentsOf(List.of(rollout));
    ListItemFactory items = new ListItemFactory(wording);
    return new TracePage(
        "Deployment of " + deployment.text("service"),
        "%s to %s".formatted(deployment.text("service"), ListItemFactory.environment(deployment)),
        ListItemFactory.statusOfDeployment(deployment),
        answer(ResultRow.total(changes))
            + (deployment.isTrue("is_sha_guessed") ? " " + GuessExplanations.ASSUMED_ROLLBACK : "")
            + (deployment.isTrue("is_change_guessed") ? " " + GuessExplanations.ASSUMED_CHANGE : "")
            + guessedCause(incidents)
            + Wording.correction(deployment)
            + guessedChanges(changes, rollout),
        Wording.url(deployment),
        deployment.text("entity_id"),
        properties(firstOfRollout),
        timeline(incidents),
        List.of(
            items.changes(
                isRepeat ? "Changes of its rollout" : "Changes",
                changes,
                rollout,
                rollout.isTrue("counted")
                    ? "No change is known to have gone live with it."
                    : "Only a successful production deployment delivers changes."),
            items.incidents(incidents, "No incident is linked to it."),
            neighbours(items, previous.get(), next.get())),
        corrections);
  }

  private String answer(long changes) {
    Instant live = deployment.timeOrNull("succeeded_at");
    if (live == null) {
      return "%s: it was created on %s, and no success was reported."
          .formatted(
              ListItemFactory.statusOfDeployment(deployment).text(),
              wording.time(deployment.time("created_at")));
    }
    String outcome =
        (deployment.isTrue("is_rollback") ? "Rolled back to an older commit on " : "Deployed on ")
            + wording.time(live)
            + (changes == 0 ? "" : " with " + Cell.count(changes, "change"));
    if (!deployment.isTrue("failed")) {
      return outcome + (deployment.isTrue("counted") ? "; no failure is known." : ".");
    }
    Instant recovered = deployment.timeOrNull("recovered_at");
    return "%s; it %s, and %s."
        .formatted(
            outcome,
            FailureSteps.phrase(deployment),
            recovered == null
                ? FailureSteps.withoutRecovery(deployment)
                : "recovered after " + Wording.duration(live, recovered));
  }

  private static String guessedChanges(List<ResultRow> changes, ResultRow rollout) {
    long guesses = changes.isEmpty() ? 0 : changes.get(0).number("guesses");
    if (guesses == 0) {
      return "";
    }
    return " For %s, it is a guess that this deployment shipped %s.%s"
        .formatted(
            Cell.count(guesses, "change"),
            guesses == 1 ? "it" : "them",
            rollout.isTrue("is_sha_guessed")
                ? ""
                : " " + GuessExplanations.reasonAndRemedy(List.of(rollout)));
  }

  /**
   * Returns a caveat if the deployment counts as failed because of incidents, and all of them were
   * linked to it only by their timing. Otherwise returns an empty string.
   */
  private String guessedCause(List<ResultRow> incidents) {
    boolean isByTime =
        deployment.text("failure").equals("incident")
            && !incidents.isEmpty()
            && incidents.stream().allMatch(incident -> incident.text("link_method").equals("time"));
    return isByTime
        ? " The incident names no deployment, so this one is only its likely cause."
        : "";
  }

  private TimelineBuilder.Drawing timeline(List<ResultRow> incidents) {
    TimelineBuilder timeline = new TimelineBuilder(wording);
    Instant created = deployment.time("created_at");
    Instant live = deployment.timeOrNull("succeeded_at");
    timeline.focusOn(created);
    timeline.addStep(created, "Created");
    timeline.addStep(live, "good", new Label("Succeeded"));
    if (live == null) {
      timeline.addStep(
          deployment.timeOrNull("last_failed_at"), "bad", new Label("Failure reported"));
    } else if (FailureSteps.hasEvents(deployment) || !incidents.isEmpty()) {
      timeline.focusOn(deployment.isTrue("failed") ? deployment.timeOrNull("recovered_at") : live);
      if (live.isAfter(created)) {
        timeline.addWait("deploy", new Label("Deploying", "created → live"), created, live);
      }
    }
    FailureSteps.addIncidentSteps(timeline, incidents);
    FailureSteps.addTo(timeline, deployment);
    for (ResultRow incident : incidents) {
      Label label =
          new Label(
              Wording.incidentTitle(incident),
              "opened → " + (incident.has("resolved_at") ? "resolved" : "now"),
              "incident:" + incident.text("incident_key"));
      timeline.focusOn(incident.time("opened_at"));
      timeline.addWait(
          "failure", label, incident.time("opened_at"), incident.timeOrNull("resolved_at"));
    }
    return timeline.draw();
  }

  private List<Property> properties(ResultRow firstOfRollout) {
    String service = deployment.text("service");
    String method = deployment.text("method");
    String sha = deployment.text("sha");
    return List.of(
        Property.of("Service", service, "service:" + service),
        Property.of("Environment", deployment.text("environment")),
        Property.of("Repository", deployment.text("repo_name")),
        Property.of("Commit", sha.isEmpty() ? "Unknown" : Wording.shortSha(sha)),
        Property.of("Known from", METHODS.getOrDefault(method, method)),
        Property.of(
            "In the metrics",
            Wording.counted(deployment) + (deployment.isTrue("is_rework") ? ", as rework" : "")),
        Property.of(
            "Rollout",
            firstOfRollout.exists() ? "Began in " + firstOfRollout.text("environment") : "",
            ListItemFactory.link(firstOfRollout)));
  }

  private Section neighbours(ListItemFactory items, ResultRow previous, ResultRow next) {
    List<Item> found = new ArrayList<>();
    List<String> missing = new ArrayList<>();
    for (String name : List.of("Previous", "Next")) {
      ResultRow neighbour = name.equals("Next") ? next : previous;
      if (neighbour.exists()) {
        found.add(items.deployment(name, neighbour));
      } else {
        missing.add("No " + name.toLowerCase(Locale.ROOT) + " one is known.");
      }
    }
    return new Section("Other deployments of the service", found, String.join(" ", missing));
  }
}
