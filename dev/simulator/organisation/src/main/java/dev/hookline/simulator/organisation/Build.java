package dev.hookline.simulator.organisation;

import java.time.Duration;
import java.time.Instant;

/** A workflow run with its jobs. Some attempts fail, and the next one passes the same commit. */
final class Build {

  private final SimulatedWorkflowRun run;
  private final Scheduler time;
  private final int jobs;
  private int running;
  private String conclusion;

  Build(SimulatedWorkflowRun run, Scheduler time, int jobs) {
    this.run = run;
    this.time = time;
    this.jobs = jobs;
  }

  void start(Instant at) {
    run.start(at);
    conclusion = time.chance(0.1) ? "failure" : "success";
    running = jobs;
    for (int i = 1; i <= jobs; i++) {
      SimulatedWorkflowRun.Job job = run.job(at, "test-" + i);
      time.after(at, Duration.ofSeconds(30), started -> run(job, started));
    }
  }

  private void run(SimulatedWorkflowRun.Job job, Instant at) {
    job.start(at);
    time.after(
        at,
        Duration.ofMinutes(5),
        ended -> {
          job.complete(ended, conclusion);
          running--;
          if (running == 0) {
            complete(ended);
          }
        });
  }

  private void complete(Instant at) {
    run.complete(at, conclusion);
    if (conclusion.equals("failure")) {
      time.atWork(at, Duration.ofMinutes(15), this::runAgain);
    }
  }

  private void runAgain(Instant at) {
    run.rerun(at);
    start(at);
  }
}
