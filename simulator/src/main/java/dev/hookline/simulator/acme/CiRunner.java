package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.SimulatedWorkflowRun;
import dev.hookline.simulator.organisation.SimulatedWorkflowRun.Job;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Runs the CI workflow of a service. Some runs fail, and then pass on the second attempt. */
final class CiRunner {

  private static final double FLAKY_SHARE = 0.07;

  private final Scheduler scheduler;
  private final Practices practices;
  private final SimulatedRepository repository;
  private final String workflow;
  private final Duration buildTime;

  /** A listener that is called with the time and the branch whenever a pull request is built. */
  BiConsumer<Instant, String> onPullRequest = (at, branch) -> {};

  CiRunner(AcmeCompany company, ServiceProfile profile, SimulatedRepository repository) {
    this.scheduler = company.scheduler;
    this.practices = company.practices;
    this.repository = repository;
    this.workflow = profile.isInMonorepo() ? "Test " + profile.name() : "Build and test";
    this.buildTime = Duration.ofSeconds(180 + scheduler.randomInt(420));
  }

  /** Builds the head of a branch. */
  void build(User actor, Instant at, String branch) {
    String event = branch.equals(SimulatedRepository.MAIN) ? "push" : "pull_request";
    attempt(repository.workflowRun(actor, at, workflow, event, branch), at, FLAKY_SHARE);
    if (event.equals("pull_request")) {
      onPullRequest.accept(at, branch);
    }
  }

  private void attempt(SimulatedWorkflowRun run, Instant at, double failureProbability) {
    List<Job> jobs =
        IntStream.rangeClosed(1, practices.jobsPerBuild())
            .mapToObj(number -> run.job(at, number == 1 ? "test" : "test-" + number))
            .toList();
    Instant started = at.plus(scheduler.randomDuration(Duration.ofSeconds(25)));
    if (practices.isVaried()) {
      run.start(at);
      scheduler.at(started, now -> jobs.forEach(job -> job.start(now)));
    } else {
      // The demo does not send this webhook, so it needs no step of its own.
      jobs.forEach(job -> job.start(started));
    }
    scheduler.at(
        started.plus(scheduler.randomDuration(buildTime)),
        ended -> complete(run, jobs, ended, scheduler.chance(failureProbability)));
  }

  private void complete(SimulatedWorkflowRun run, List<Job> jobs, Instant at, boolean failed) {
    String conclusion = failed ? "failure" : "success";
    jobs.forEach(job -> job.complete(at, conclusion));
    run.complete(at, conclusion);
    if (failed) {
      scheduler.at(at.plusSeconds(120), now -> rerun(run, now));
    }
  }

  private void rerun(SimulatedWorkflowRun run, Instant at) {
    run.rerun(at);
    attempt(run, at, 0);
  }
}
