package dev.hookline.metrics.bench;

import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedOrganisation;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedRepository;
import dev.hookline.simulator.organisation.User;
import dev.hookline.simulator.organisation.Webhook;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A simulated repository in which each pull request changes one service, and is then reviewed,
 * merged and deployed.
 */
final class TrunkRepository {

  private final List<Webhook> webhooks = new ArrayList<>();
  private final SimulatedRepository repository;
  private final User author;
  private final User reviewer;
  private final int services;
  private long pullRequests;

  /**
   * Creates a repository whose ids are derived from {@code number}, which should be small and
   * unique. The bot that deploys it also gets its own id, although its login is always {@code
   * github-actions[bot]}.
   */
  TrunkRepository(String name, int number, int services) {
    SimulatedOrganisation organisation =
        new SimulatedOrganisation(GeneratedHistory.ORG, number, webhooks::add);
    this.repository = organisation.repository(name);
    this.author = organisation.user(name + "-author");
    this.reviewer = organisation.user(name + "-reviewer");
    this.services = services;
  }

  long id() {
    return repository.id();
  }

  /** Returns the number of pull requests so far, which is also the number of the last one. */
  long pullRequests() {
    return pullRequests;
  }

  /**
   * Returns a catalog that defines this repository's services, as JSON for the {@code catalogs}
   * table.
   */
  String catalog() {
    String service =
        "\"s%1$d\": {\"repository\": \"%2$s/%3$s\", \"path\": \"s%1$d\", \"environment\": \"prod-%1$d\"}";
    return IntStream.range(0, services)
        .mapToObj(i -> service.formatted(i, GeneratedHistory.ORG, repository.name()))
        .collect(Collectors.joining(", ", "{\"services\": {", "}}"));
  }

  /**
   * Merges and deploys pull requests until the repository has {@code number} of them, and inserts
   * their objects. Their timestamps are spread over {@link GeneratedHistory#SPAN}, assuming that
   * the repository will have {@code total} pull requests in the end.
   */
  void shipUpTo(long number, long total, ObjectInserter objects) {
    Duration interval = GeneratedHistory.SPAN.dividedBy(total);
    while (pullRequests < number) {
      Instant at = GeneratedHistory.END.minus(interval.multipliedBy(total - pullRequests));
      merge(at).forEach(objects::add);
      deploy(at.plusSeconds(60)).forEach(objects::add);
    }
  }

  /** Opens, reviews and merges a new pull request, and returns the resulting webhooks. */
  List<Webhook> merge(Instant at) {
    pullRequests++;
    Instant opened = at.minusSeconds(120);
    SimulatedCommit commit =
        repository.commit(author, opened, "s" + pullRequests % services + "/Main.java");
    SimulatedPullRequest request =
        repository.pullRequest(author, opened, "change-" + pullRequests, commit);
    request.review(reviewer, at.minusSeconds(60), "approved");
    request.merge(author, at, SimulatedPullRequest.MergeMethod.SQUASH);
    return drain();
  }

  /**
   * Returns the webhooks that deploy the latest pull request. The last webhook reports the success.
   */
  List<Webhook> deploy(Instant at) {
    String environment = services == 1 ? "production" : "prod-" + pullRequests % services;
    repository.deploy(at, environment, repository.head()).status(at, "success");
    return drain();
  }

  private List<Webhook> drain() {
    List<Webhook> drained = List.copyOf(webhooks);
    webhooks.clear();
    return drained;
  }
}
