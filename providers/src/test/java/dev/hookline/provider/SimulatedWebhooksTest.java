package dev.hookline.provider;

import static dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod.SQUASH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.simulator.acme.OrganisationHistory;
import dev.hookline.simulator.organisation.JiraIssue;
import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.JiraStatus;
import dev.hookline.simulator.organisation.SimulatedDeployment;
import dev.hookline.simulator.organisation.SimulatedIssue;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.SimulatedWorkflowRun;
import dev.hookline.simulator.organisation.Team;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Reads the bodies that the simulated organisation sends as if GitHub and Jira had sent them. */
class SimulatedWebhooksTest {

  /** The event types that have no time in the simulator's bodies, as in GitHub's real ones. */
  private static final Set<String> WITHOUT_TIME = Set.of("membership", "team", "repository");

  private final List<Webhook> webhooks = new ArrayList<>();
  private final SimulatedOrganisation acme = new SimulatedOrganisation("acme", 1, webhooks::add);
  private final User ada = acme.user("ada");
  private final User bob = acme.user("bob");
  private Instant now = Instant.parse("2026-03-02T06:00:00Z");

  @BeforeEach
  void changeEverything() {
    SimulatedRepository shop = acme.repository("shop");
    changePullRequests(shop);
    changeRuns(shop);
    changeIssues(shop);
    changeIssues(acme.jiraProject("SHOP"));
    Team team = acme.team("core");
    team.add(ada, next());
    team.remove(ada, next());
    team.delete(next());
    shop.release(ada, next(), "v1");
    shop.rename(ada, next(), "store");
  }

  @Test
  void everyWebhookHasATimeAnEntityAndAnActor() {
    assertThat(webhooks).hasSizeGreaterThan(40);
    for (Webhook webhook : webhooks) {
      String type = webhook.eventType();
      NormalizedEvent event = normalize(webhook);
      assertThat(event.subject().actor().id()).as(type).isNotEmpty();
      if (WITHOUT_TIME.contains(type)) {
        assertThat(event.time().payloadTime()).as(type).isEqualTo(Instant.EPOCH);
      } else {
        assertThat(event.time().payloadTime()).as(type).isEqualTo(webhook.at());
      }
      assertThat(event.subject().entityId().isEmpty()).as(type).isEqualTo(type.equals("push"));
    }
  }

  @Test
  void creditsTheCountsToTheRightPeople() {
    Map<String, Map<Metric, Long>> people = new TreeMap<>();
    for (Webhook webhook : webhooks) {
      NormalizedEvent.Credit credit = normalize(webhook).credit();
      credit
          .contributions()
          .forEach(
              (metric, count) ->
                  people
                      .computeIfAbsent(credit.personLogin(), login -> new TreeMap<>())
                      .merge(metric, count, Long::sum));
    }

    assertThat(people)
        .isEqualTo(
            Map.of(
                "ada",
                Map.of(
                    Metric.PR_OPENED, 2L, //
                    Metric.PR_MERGED, 1L,
                    Metric.PR_CLOSED_UNMERGED, 1L,
                    Metric.ISSUES_CREATED, 2L),
                "bob",
                Map.of(
                    Metric.REVIEWS, 1L,
                    Metric.REVIEW_COMMENTS, 1L,
                    Metric.REVIEW_LATENCY_MS, 180_000L,
                    Metric.REVIEW_LATENCY_COUNT, 1L,
                    Metric.ISSUES_RESOLVED, 2L)));
  }

  @Test
  void aPlayedHistoryHasItsTimesAndPeople() {
    Instant end = Bodies.RECEIVED;
    Set<String> credited = new HashSet<>();
    new OrganisationHistory(1, end)
        .webhooks()
        .forEach(
            webhook -> {
              NormalizedEvent event = normalize(webhook);
              boolean timed = !WITHOUT_TIME.contains(webhook.eventType());
              assertThat(event.time().source() == EventTimeSource.PAYLOAD).isEqualTo(timed);
              credited.add(event.credit().personLogin());
            });

    assertThat(credited).hasSizeGreaterThan(10).doesNotContain("Copilot");
  }

  private void changePullRequests(SimulatedRepository shop) {
    SimulatedPullRequest merged =
        shop.draftPullRequest(ada, next(), "fix", shop.commit(ada, now, "a"));
    merged.readyForReview(ada, next());
    merged.requestReview(ada, next(), bob);
    SimulatedPullRequest.Review review = merged.review(bob, next(), "changes_requested");
    merged.reviewComment(bob, next());
    merged.comment(ada, next());
    merged.dismiss(ada, next(), review);
    merged.edit(ada, next(), "Fix the \"cart\"");
    merged.merge(bob, next(), SQUASH);
    SimulatedPullRequest closed = shop.pullRequest(ada, next(), "try", shop.commit(ada, now, "a"));
    closed.convertToDraft(ada, next());
    closed.changeBase(ada, next(), "release");
    closed.close(bob, next());
  }

  private void changeRuns(SimulatedRepository shop) {
    SimulatedWorkflowRun run = shop.workflowRun(ada, next(), "ci", "push", "main");
    run.start(next());
    SimulatedWorkflowRun.Job job = run.job(next(), "test");
    job.start(next());
    job.complete(next(), "failure");
    run.complete(next(), "failure");
    run.rerun(next());
    run.complete(next(), "success");
    SimulatedDeployment deployment = shop.deploy(next(), "production", shop.head());
    deployment.status(next(), "in_progress");
    deployment.status(next(), "success");
  }

  private void changeIssues(SimulatedRepository shop) {
    SimulatedIssue issue = shop.issue(ada, next(), "Bug", "incident");
    issue.label(bob, next(), "urgent");
    issue.assign(bob, next(), bob);
    issue.comment(bob, next());
    issue.close(bob, next());
    issue.reopen(ada, next());
  }

  private void changeIssues(JiraProject project) {
    JiraIssue issue = project.issue(ada, next(), "Bug", "High", "incident");
    issue.assign(ada, next(), bob);
    issue.transition(bob, next(), JiraStatus.IN_PROGRESS);
    issue.resolve(bob, next());
    issue.reopen(ada, next());
  }

  /** Advances the simulated time by a minute, and returns it. */
  private Instant next() {
    now = now.plusSeconds(60);
    return now;
  }

  private static NormalizedEvent normalize(Webhook webhook) {
    return Bodies.normalize(webhook.source(), webhook.eventType(), webhook.body());
  }
}
