package dev.hookline.simulator.acme;

import static dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod.SQUASH;
import static dev.hookline.simulator.organisation.SimulatedRepository.MAIN;

import dev.hookline.simulator.organisation.JiraIssue;
import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.JiraStatus;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.SimulatedWorkflowRun;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/**
 * Generates background events that the delivery metrics must ignore, such as housekeeping
 * workflows, epics and an archived repository. It uses its own random numbers and id range, so that
 * it does not change the rest of the history.
 */
final class Noise {

  private final SplittableRandom random = new SplittableRandom(1);
  private final AcmeCompany company;
  private final AcmeService service;
  private final User person;

  /**
   * Creates a generator that runs the housekeeping workflows in the given service's repository. The
   * other repositories get none, because every webhook makes the demo slower.
   */
  Noise(AcmeService service) {
    this.company = service.company;
    this.service = service;
    this.person = service.team.get(0);
  }

  /**
   * Schedules the background events. At {@code cleanup}, some epics are closed and a repository is
   * archived.
   */
  void schedule(Instant start, Instant cleanup) {
    service.ci.onPullRequest =
        (at, branch) ->
            at(at, now -> run(person, now, "Labeler", "pull_request_target", branch, "success"));
    at(start, this::runWeekly);
    at(start, now -> planEpics(now, cleanup));
    at(start, now -> retireRepository(now, cleanup));
  }

  private void runWeekly(Instant at) {
    run(person, at, "Close stale issues", "schedule", MAIN, "success");
    String conclusion = random.nextDouble() < 0.4 ? "failure" : "success";
    run(company.dependabot, at, "Dependabot Updates", "dynamic", MAIN, conclusion);
    at(at.plus(Duration.ofDays(7)), this::runWeekly);
  }

  private void run(
      User actor, Instant at, String workflow, String event, String branch, String conclusion) {
    SimulatedWorkflowRun run = service.repository.workflowRun(actor, at, workflow, event, branch);
    at(at.plusSeconds(random.nextInt(8, 30)), now -> run.complete(now, conclusion));
  }

  private void planEpics(Instant at, Instant cleanup) {
    JiraProject project = company.organisation.jiraProject("PLAN");
    for (String line : WorkTopic.EPICS) {
      String summary = line.substring(0, line.indexOf(" | "));
      JiraIssue epic = project.titledIssue(person, at, summary, "Epic", "Medium", null);
      at(at.plus(Duration.ofDays(1)), now -> epic.transition(person, now, JiraStatus.IN_PROGRESS));
      if (random.nextBoolean()) {
        at(cleanup, now -> epic.resolve(person, now));
      }
    }
  }

  /**
   * Schedules a repository that deploys once, and is later archived with an undeployed change, an
   * open pull request and an open bug.
   */
  private void retireRepository(Instant at, Instant cleanup) {
    SimulatedRepository old = company.organisation.repository("old-shop");
    SimulatedPullRequest deployed = open(old, at, "Link to the new shop");
    at(at.plusSeconds(3600), now -> deployed.merge(person, now, SQUASH));
    at(
        at.plusSeconds(7200),
        now -> old.deploy(now, "production", old.head()).status(now, "success"));
    Instant lastDay = cleanup.minus(Duration.ofDays(1));
    at(lastDay, now -> open(old, now, "Remove the banner").merge(person, now, SQUASH));
    at(lastDay, now -> open(old, now, "Update the imprint"));
    at(lastDay, now -> old.titledIssue(person, now, "The logo is blurred", "Bug"));
    at(cleanup, now -> old.archive(person, now));
  }

  private SimulatedPullRequest open(SimulatedRepository repository, Instant at, String title) {
    return repository.pullRequest(
        person,
        at,
        WorkTopic.slug(title),
        repository.commit(person, at, "index.php").message(title));
  }

  private void at(Instant at, Consumer<Instant> action) {
    company.scheduler.at(at, now -> company.organisation.withSpareIds(() -> action.accept(now)));
  }
}
