package dev.hookline.simulator.acme;

import dev.hookline.simulator.organisation.JiraProject;
import dev.hookline.simulator.organisation.Scheduler;
import dev.hookline.simulator.organisation.SimulatedDeployment;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.SimulatedWorkflowRun;
import dev.hookline.simulator.organisation.User;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A service with its team, its CI and its deployments. */
final class AcmeService {

  /**
   * What sets a service apart.
   *
   * @param language the extension of its files
   * @param deployHours working hours from a merge to the deployment
   * @param parts what the titles of its tickets speak of
   */
  record Profile(
      String name, String language, double tasksPerWeek, int deployHours, List<String> parts) {}

  final Profile profile;
  final SimulatedRepository repository;
  final List<User> team;

  /** Null if the team uses GitHub's issues. */
  final @Nullable JiraProject jira;

  /** Reviews all pull requests of the others. Null if the team shares the reviews. */
  @Nullable User codeOwner;

  /** Working time until the first review. */
  Duration pickup = Duration.ofMinutes(150);

  /** No planned deployment starts before it. */
  Instant frozenUntil = Instant.MIN;

  private final Scheduler time;
  private final Duration buildTime;
  private String liveSha;
  private boolean deploymentPlanned;

  AcmeService(
      Profile profile,
      Scheduler time,
      SimulatedRepository repository,
      @Nullable JiraProject jira,
      List<User> team) {
    this.profile = profile;
    this.time = time;
    this.repository = repository;
    this.jira = jira;
    this.team = team;
    this.buildTime = Duration.ofSeconds(180 + time.below(420));
    this.liveSha = repository.head();
  }

  boolean isInMonorepo() {
    return repository.name().equals(AcmeHistory.MONOREPO);
  }

  /** The path of the file with one of its parts. */
  String file(String part) {
    String directory = isInMonorepo() ? "apps/" + profile.name() + "/" : "src/";
    return directory + slug(part) + "." + profile.language();
  }

  static String slug(String text) {
    return text.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("-$", "");
  }

  /** A member of the team other than the author. */
  User reviewerFor(User author) {
    if (codeOwner != null && codeOwner != author) {
      return codeOwner;
    }
    return time.any(team.stream().filter(member -> member != author).toList());
  }

  /** Tests the branch of a pull request. */
  void build(User who, Instant at, String branch) {
    String workflow = isInMonorepo() ? "Test " + profile.name() : "Build and test";
    attempt(repository.workflowRun(who, at, workflow, "pull_request", branch), at, 0.07);
  }

  private void attempt(SimulatedWorkflowRun run, Instant at, double flakiness) {
    SimulatedWorkflowRun.Job job = run.job(at, "test");
    Instant started = at.plus(time.around(Duration.ofSeconds(25)));
    job.start(started);
    time.at(
        started.plus(time.around(buildTime)),
        ended -> {
          boolean failed = time.chance(flakiness);
          job.complete(ended, failed ? "failure" : "success");
          run.complete(ended, failed ? "failure" : "success");
          if (failed) {
            time.at(
                ended.plusSeconds(120),
                again -> {
                  run.rerun(again);
                  attempt(run, again, 0);
                });
          }
        });
  }

  /** Plans a deployment, which takes along what is merged until it starts. */
  void merged(Instant at) {
    if (!deploymentPlanned) {
      deploymentPlanned = true;
      time.afterWork(at, Duration.ofHours(profile.deployHours()), this::deployPlanned);
    }
  }

  private void deployPlanned(Instant at) {
    if (at.isBefore(frozenUntil)) {
      time.at(frozenUntil, this::deployPlanned);
      return;
    }
    deploymentPlanned = false;
    if (time.chance(0.02)) {
      SimulatedDeployment broken = repository.deploy(at, environment(), repository.head());
      time.at(at.plusSeconds(90), ended -> broken.status(ended, "failure"));
      merged(at);
    } else if (!repository.head().equals(liveSha)) {
      deploy(at, repository.head(), live -> {});
    }
  }

  /** Deploys a commit now, and goes on when it is live. */
  void deploy(Instant at, String sha, Consumer<Instant> next) {
    SimulatedDeployment deployment = repository.deploy(at, environment(), sha);
    liveSha = sha;
    time.at(
        at.plusSeconds(240 + time.below(120)),
        ended -> {
          deployment.status(ended, "success");
          next.accept(ended);
        });
  }

  String liveSha() {
    return liveSha;
  }

  private String environment() {
    return isInMonorepo() ? "production-" + profile.name() : "production";
  }
}
