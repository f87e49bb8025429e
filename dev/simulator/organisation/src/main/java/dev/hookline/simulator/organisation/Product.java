package dev.hookline.simulator.organisation;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;

/** A repository with the team that works on it, and its way from the merge to production. */
final class Product {

  /** Every 12th deployment to production is faulty. */
  private static final int FAULTY_EVERY = 12;

  final SimulatedRepository repository;
  final JiraProject jira;
  final List<User> team;

  private final Scheduler time;
  private final int jobs;
  private String deployedSha;
  private boolean deploying;

  /** Starts here so that a short history has a faulty one too: the 4th. */
  private int deployments = 8;

  Product(
      SimulatedRepository repository, JiraProject jira, List<User> team, Scheduler time, int jobs) {
    this.repository = repository;
    this.jira = jira;
    this.team = team;
    this.time = time;
    this.jobs = jobs;
    this.deployedSha = repository.head();
  }

  /** A member of the team, other than the given person. */
  User colleague(User of) {
    User found = time.any(team);
    return found == of ? team.get((team.indexOf(of) + 1) % team.size()) : found;
  }

  /** Tests a pushed branch. */
  void build(Instant at, User who, String branch) {
    new Build(repository.workflowRun(who, at, "ci", "push", branch), time, jobs).start(at);
  }

  /** Plans a deployment, which takes along what is merged until it starts. */
  void merged(Instant at) {
    if (!deploying) {
      deploying = true;
      time.atWork(at, Duration.ofHours(3), this::deployToStaging);
    }
  }

  private void deployToStaging(Instant at) {
    String sha = repository.head();
    SimulatedDeployment staging = repository.deploy(at, "staging", sha);
    Consumer<Instant> next = tested -> deployToProduction(tested, sha);
    run(staging, at, staged -> time.atWork(staged, Duration.ofMinutes(40), next));
  }

  private void deployToProduction(Instant at, String sha) {
    SimulatedDeployment production = repository.deploy(at, "production", sha);
    run(production, at, succeeded -> watch(production, succeeded));
  }

  private void run(SimulatedDeployment deployment, Instant at, Consumer<Instant> next) {
    deployment.status(at, "in_progress");
    boolean succeeds = time.chance(0.97);
    time.after(
        at,
        Duration.ofMinutes(5),
        ended -> {
          deployment.status(ended, succeeds ? "success" : "failure");
          (succeeds ? next : (Consumer<Instant>) this::finish).accept(ended);
        });
  }

  /** Finds out within an hour that a deployment is faulty: by an incident, or by itself. */
  private void watch(SimulatedDeployment production, Instant at) {
    String shaBefore = deployedSha;
    deployedSha = production.sha();
    deployments++;
    Instant noticed = at.plusSeconds(600 + time.below(3000));
    if (deployments % FAULTY_EVERY != 0) {
      finish(at);
    } else if (deployments % (2 * FAULTY_EVERY) == 0) {
      time.at(noticed, failed -> rollBack(production, failed, shaBefore));
    } else {
      time.at(noticed, this::handleIncident);
    }
  }

  private void rollBack(SimulatedDeployment production, Instant at, String shaBefore) {
    production.status(at, "failure");
    deployToProduction(at, shaBefore);
  }

  private void handleIncident(Instant at) {
    User who = time.any(team);
    SimulatedIssue incident = repository.issue(who, at, "Bug", "incident");
    time.after(
        at,
        Duration.ofHours(2),
        resolved -> {
          incident.close(who, resolved);
          finish(resolved);
        });
  }

  /** Allows the next deployment, and plans it if something is still to be deployed. */
  private void finish(Instant at) {
    deploying = false;
    if (!repository.head().equals(deployedSha)) {
      merged(at);
    }
  }
}
