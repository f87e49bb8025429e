package dev.hookline.facts;

import static dev.hookline.facts.TestObjects.ORG;
import static dev.hookline.facts.TestObjects.only;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.ci.CiFacts;
import dev.hookline.facts.deployment.RepositoryNames;
import dev.hookline.facts.issue.IssueFacts;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.PullRequestFact;
import dev.hookline.facts.scope.ScopeRouter;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Repository;
import dev.hookline.model.WorkflowJob;
import dev.hookline.model.WorkflowRun;
import dev.hookline.model.WorkflowTransition;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;

/**
 * The facts computed from a test case, such as a file in resources/cases, with helpers to query
 * them.
 */
record CaseRows(List<Fact> facts) {

  private static final int SHUFFLES = 5;

  /** Computes a case, and checks that other orders of arrival give the same rows. */
  static CaseRows of(String name) {
    JsonNode json = read(name);
    return of(name, json.path("catalog").asText(), TestObjects.readCase(json));
  }

  /** Like {@link #of(String)}, for deliveries that a test has built. */
  static CaseRows of(String name, String catalogText, List<Delivery> deliveries) {
    Catalog catalog = TestCatalogs.parse(catalogText);
    List<Fact> facts = compute(catalog, TestObjects.of(deliveries));
    for (int seed = 0; seed < SHUFFLES; seed++) {
      assertThat(compute(catalog, TestObjects.of(shuffle(deliveries, new Random(seed)))))
          .as("%s, shuffled with seed %d", name, seed)
          .containsExactlyInAnyOrderElementsOf(facts);
    }
    Increments.assertEqualToNewComputations(catalog, TestObjects.of(deliveries), new Random(1));
    return new CaseRows(facts);
  }

  <T extends Fact> List<T> all(Class<T> type) {
    return facts.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Returns the changes, pull requests and deployments of one repository. */
  CaseRows in(long repoId) {
    List<Fact> rows = new ArrayList<>();
    all(ChangeFact.class).stream()
        .filter(row -> row.repository().repoId() == repoId)
        .forEach(rows::add);
    all(PullRequestFact.class).stream()
        .filter(row -> row.repository().repoId() == repoId)
        .forEach(rows::add);
    all(DeploymentFact.class).stream()
        .filter(row -> row.repository().repoId() == repoId)
        .forEach(rows::add);
    return new CaseRows(rows);
  }

  PullRequestFact pullRequest(long number) {
    List<PullRequestFact> found =
        all(PullRequestFact.class).stream().filter(row -> row.number() == number).toList();
    assertThat(found).as("pull request %d", number).hasSize(1);
    return found.get(0);
  }

  /** Returns the counted deployments, oldest first. */
  List<DeploymentFact> rollouts() {
    return all(DeploymentFact.class).stream()
        .filter(DeploymentFact::counted)
        .sorted(Comparator.comparing(row -> row.status().succeededAt()))
        .toList();
  }

  static JsonNode read(String name) {
    try (var in = CaseRows.class.getResourceAsStream("/cases/" + name + ".json")) {
      return new ObjectMapper().readTree(requireNonNull(in, name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Shuffles the deliveries and reassigns their receipt times. GitLab's events keep their original
   * receipt time, because some have no other timestamp.
   */
  private static List<Delivery> shuffle(List<Delivery> deliveries, Random random) {
    List<Delivery> shuffled = new ArrayList<>(deliveries);
    Collections.shuffle(shuffled, random);
    for (int i = 0; i < shuffled.size(); i++) {
      Delivery one = shuffled.get(i);
      if (!one.source().equals("gitlab")) {
        shuffled.set(
            i,
            new Delivery(
                one.source(), one.eventType(), one.body(), deliveries.get(i).receivedAt()));
      }
    }
    return shuffled;
  }

  /** Computes scope by scope, as the fact store does. */
  static List<Fact> compute(Catalog catalog, List<ModelObject> objects) {
    ScopeRouter router = new ScopeRouter(ORG, catalog);
    router.apply(List.of(), objects, TestScopes.keysOf(objects));
    List<Fact> facts = new ArrayList<>();
    router.scopes().forEach(scope -> facts.addAll(TestScopes.compute(router, scope, objects)));
    for (Repository repository :
        new RepositoryNames(only(Repository.class, objects)).all().values()) {
      facts.addAll(issuesAndRuns(catalog, repository, objects));
    }
    return facts;
  }

  /**
   * Computes the issue and CI facts of one repository. Matching by id is enough, because the
   * repositories of a case have distinct ids across providers.
   */
  private static List<Fact> issuesAndRuns(
      Catalog catalog, Repository repository, List<ModelObject> objects) {
    long id = repository.repoId();
    IssueFacts issues =
        IssueFacts.compute(
            catalog,
            repository.name(),
            only(Issue.class, objects).stream().filter(issue -> issue.repoId() == id).toList(),
            only(IssueTransition.class, objects));
    List<Fact> facts = new ArrayList<>(issues.issues());
    facts.addAll(issues.transitions());
    facts.addAll(
        CiFacts.compute(
            repository.name(),
            only(WorkflowRun.class, objects).stream().filter(run -> run.repoId() == id).toList(),
            only(WorkflowJob.class, objects),
            only(WorkflowTransition.class, objects)));
    return facts;
  }
}
