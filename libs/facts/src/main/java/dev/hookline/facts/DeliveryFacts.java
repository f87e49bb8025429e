package dev.hookline.facts;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Changes;
import dev.hookline.facts.change.Revert;
import dev.hookline.facts.deployment.CorrectedDeployments;
import dev.hookline.facts.deployment.DeploymentLink;
import dev.hookline.facts.deployment.FurtherTags;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.deployment.Services;
import dev.hookline.facts.failure.Blame;
import dev.hookline.facts.failure.Corrections;
import dev.hookline.facts.failure.Hotfixes;
import dev.hookline.facts.failure.IncidentCandidate;
import dev.hookline.facts.failure.Outcomes;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.issue.IssueLinks;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.DeploymentFact;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.row.IncidentFact;
import dev.hookline.facts.row.PullRequestFact;
import dev.hookline.facts.row.ReviewFact;
import dev.hookline.facts.row.ServiceFact;
import dev.hookline.facts.row.SharedChangeFact;
import dev.hookline.model.ModelObject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The rows from which the DORA metrics are computed. */
public record DeliveryFacts(
    List<ChangeFact> changes,
    List<SharedChangeFact> sharedChanges,
    List<PullRequestFact> pullRequests,
    List<DeploymentFact> deployments,
    List<IncidentFact> incidents,
    List<ReviewFact> reviews,
    List<ServiceFact> services) {

  /** Applies the delivery rules from nothing, and collects the rows. */
  public static DeliveryFacts compute(
      String org, Catalog catalog, People people, Collection<? extends ModelObject> objects) {
    List<Fact> rows = new ArrayList<>();
    compute(org, catalog, people, objects, new DeliveryMemo(), rows::add);
    return new DeliveryFacts(
        only(ChangeFact.class, rows),
        only(SharedChangeFact.class, rows),
        only(PullRequestFact.class, rows),
        only(DeploymentFact.class, rows),
        only(IncidentFact.class, rows),
        only(ReviewFact.class, rows),
        only(ServiceFact.class, rows));
  }

  /**
   * Applies the delivery rules, and passes each row to {@code rows}. The tables are interleaved.
   * The rows depend neither on the order of the objects nor on the memo.
   *
   * @param objects the newest state of each object of one or more scopes, and every repository of
   *     the organisation. Objects that no rule needs are ignored.
   * @param memo what earlier calls for the same scope have left
   */
  public static void compute(
      String org,
      Catalog catalog,
      People people,
      Collection<? extends ModelObject> objects,
      DeliveryMemo memo,
      Consumer<Fact> rows) {
    compute(org, catalog, people, ScopeObjects.ofOrganisation(catalog, objects), memo, rows);
  }

  /** Applies the delivery rules to one scope, and passes each row to {@code rows}. */
  public static void compute(
      String org,
      Catalog catalog,
      People people,
      ScopeObjects input,
      DeliveryMemo memo,
      Consumer<Fact> rows) {
    Map<String, Changes> changesByRepository = memo.update(input.repositories(), catalog, people);
    Services services = new Services(catalog, input.directory(), changesByRepository);
    Map<String, List<Service>> servicesByRepository = services.assign(input.reports());
    CorrectedDeployments corrected =
        CorrectedDeployments.apply(catalog.corrections(), flatten(servicesByRepository));
    flatten(servicesByRepository).forEach(service -> FurtherTags.exclude(service, corrected));
    Map<String, List<Rollouts>> rolloutsByRepository = new TreeMap<>();
    servicesByRepository.forEach(
        (key, list) -> rolloutsByRepository.put(key, memo.rolloutsOf(key, list)));

    List<Rollouts> allRollouts = flatten(rolloutsByRepository);
    Corrections corrections = new Corrections(catalog.corrections(), corrected, allRollouts);
    Blame blame = new Blame(allRollouts, catalog.incidents(), corrections);
    for (IncidentCandidate incident : input.incidentCandidates()) {
      rows.accept(blame.attach(org, incident));
    }

    Duration window = catalog.incidents().window();
    Set<ServiceFact> serviceRows = new LinkedHashSet<>();
    IssueLinks issues = new IssueLinks(input.directory());
    changesByRepository.forEach(
        (key, changes) -> {
          List<Revert> reverts = memo.revertsOf(key);
          Hotfixes hotfixes = memo.hotfixesOf(key);
          LiveStates states = new LiveStates(reverts);
          ServiceLinks serviceLinks = new ServiceLinks(services.hasManifests(key));
          for (Rollouts rollouts : rolloutsByRepository.getOrDefault(key, List.of())) {
            Map<Change, DeploymentLink> links = rollouts.links();
            Outcomes outcomes =
                new Outcomes(rollouts, links, reverts, hotfixes, blame, corrections, window);
            new DeploymentRows(org, people, rollouts, outcomes, corrections).addTo(rows);
            serviceLinks.addService(rollouts.service(), links);
            states.addService(rollouts, links, outcomes);
            serviceRows(org, rollouts.service(), input.directory()).forEach(serviceRows::add);
          }
          new ChangeRows(org, people, changes, issues, serviceLinks, states).addTo(rows);
        });
    serviceRows.forEach(rows);
  }

  private static <T extends Fact> List<T> only(Class<T> table, List<Fact> rows) {
    return rows.stream().filter(table::isInstance).map(table::cast).toList();
  }

  private static <T> List<T> flatten(Map<String, List<T>> byRepository) {
    return byRepository.values().stream().flatMap(List::stream).toList();
  }

  /**
   * Returns a row for the repository of a service, and for each of its Jira projects. A service
   * without activity gets no row: it may belong to another scope, from which a correction moved an
   * incident.
   */
  private static Stream<ServiceFact> serviceRows(
      String org, Service service, ServiceDirectory directory) {
    History history = service.changes().history();
    if (service.changes().all().isEmpty()
        && history.requests().isEmpty()
        && history.log().pushes().isEmpty()
        && service.deployments().isEmpty()) {
      return Stream.empty();
    }
    RepositoryObjects repository = history.repository();
    return Stream.concat(
        Stream.of(
            new ServiceFact(
                org, service.name(), repository.source(), repository.id(), repository.name())),
        service.projects().stream()
            .flatMap(key -> directory.repositoryNames().projectsCalled(key).entrySet().stream())
            .map(
                project ->
                    new ServiceFact(
                        org, service.name(), "jira", project.getKey(), project.getValue())));
  }

  /** Returns the rows of all tables. */
  public List<Fact> all() {
    return Stream.of(
            changes, sharedChanges, pullRequests, deployments, incidents, reviews, services)
        .<Fact>flatMap(List::stream)
        .toList();
  }
}
