package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.SimulatedDeployment;
import dev.hookline.simulator.organisation.SimulatedRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/**
 * Simulates the deployments of a service. A few of them fail before going live and are retried
 * later.
 */
final class Deployer {

  private final Scheduler scheduler;
  private final Practices practices;
  private final SimulatedRepository repository;
  private final String production;
  private final Duration delay;
  private Instant frozenUntil = Instant.MIN;
  private String liveSha;
  private boolean isScheduled;

  Deployer(AcmeCompany company, ServiceProfile profile, SimulatedRepository repository) {
    this.scheduler = company.scheduler;
    this.practices = company.practices;
    this.repository = repository;
    this.production = profile.isInMonorepo() ? "production-" + profile.name() : "production";
    this.delay = Duration.ofHours(profile.deployHours());
    this.liveSha = repository.head();
  }

  String liveSha() {
    return liveSha;
  }

  /** Postpones scheduled deployments until this time. */
  void freezeUntil(Instant end) {
    frozenUntil = end;
  }

  /**
   * Schedules a production deployment unless one is already pending. It will ship everything that
   * has been merged by the time it starts. If the company has a staging environment, the current
   * head is deployed there immediately.
   */
  void schedule(Instant at) {
    if (isScheduled) {
      return;
    }
    isScheduled = true;
    if (practices.isVaried()) {
      deploy(at, "staging", repository.head(), liveAt -> {});
    }
    scheduler.afterWork(at, delay, this::runScheduled);
  }

  /** Deploys a commit to production now, and calls back when the commit is live. */
  void deployNow(Instant at, String sha, Consumer<Instant> onLive) {
    liveSha = sha;
    deploy(at, production, sha, onLive);
  }

  private void runScheduled(Instant at) {
    if (at.isBefore(frozenUntil)) {
      scheduler.at(frozenUntil, this::runScheduled);
      return;
    }
    isScheduled = false;
    if (scheduler.chance(0.02)) {
      SimulatedDeployment failing = repository.deploy(at, production, repository.head());
      scheduler.at(at.plusSeconds(90), ended -> failing.status(ended, "failure"));
      schedule(at);
    } else if (!repository.head().equals(liveSha)) {
      deployNow(at, repository.head(), liveAt -> {});
    }
  }

  private void deploy(Instant at, String environment, String sha, Consumer<Instant> onLive) {
    SimulatedDeployment deployment = repository.deploy(at, environment, sha);
    if (practices.isVaried()) {
      deployment.status(at, "in_progress");
    }
    scheduler.at(
        at.plusSeconds(240 + scheduler.randomInt(120)),
        ended -> {
          deployment.status(ended, "success");
          onLive.accept(ended);
        });
  }
}
