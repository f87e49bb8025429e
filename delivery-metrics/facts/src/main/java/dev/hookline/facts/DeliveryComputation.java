package dev.hookline.facts;

import dev.hookline.facts.change.Changes;
import dev.hookline.facts.deployment.CorrectedDeployments;
import dev.hookline.facts.deployment.FurtherTags;
import dev.hookline.facts.deployment.Rollouts;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.deployment.Services;
import dev.hookline.facts.failure.Blame;
import dev.hookline.facts.failure.Corrections;
import dev.hookline.facts.failure.IncidentCandidate;
import dev.hookline.facts.graph.History;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.incremental.Lookups;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.FactSink;
import dev.hookline.facts.row.ServiceFact;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Push;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Applies the delivery rules to one scope, and then follows the changes of its objects. After each
 * update, the rows are those that a new computation would give. Not thread-safe. After an exception
 * it must be dropped.
 */
public final class DeliveryComputation {
  private final String org;
  private final Names names;
  private final ScopeObjects objects;
  private final FactSink sink;
  private final SortedMap<String, RepositoryFacts> repositories = new TreeMap<>();
  private final List<Runnable> retractions = new ArrayList<>();

  /**
   * Computes all rows. They do not depend on the order of the objects.
   *
   * @param own the newest state of each object of the scope's repositories. Objects that no rule
   *     needs are ignored.
   */
  public DeliveryComputation(
      String org, People people, ScopeObjects scope, Collection<ModelObject> own, FactSink sink) {
    this.org = org;
    this.names = new Names(people, scope.directory());
    this.objects = scope;
    this.sink = sink;
    own.forEach(objects::add);
    objects
        .repositories()
        .forEach(
            (key, repository) ->
                repositories.put(
                    key,
                    new RepositoryFacts(
                        org, scope.directory().catalog(), names, repository, sink)));
    publish(scope);
  }

  /**
   * Retracts and adds the rows that a change of the scope may affect.
   *
   * @param removed the instances of the repositories' objects that are gone or outdated
   * @return false, without any change of the rows, if a new computation is needed. That is so after
   *     a new catalog, an import of a clone, or a change of the scope's repositories or their
   *     names.
   */
  public boolean update(
      People people, ScopeObjects scope, List<ModelObject> removed, List<ModelObject> added) {
    if (!objects.canFollow(scope, removed) || !objects.canFollow(scope, added)) {
      return false;
    }
    removed.forEach(objects::remove);
    added.forEach(objects::add);
    List<History> histories =
        repositories.values().stream().map(repository -> repository.changes().history()).toList();
    if (histories.stream()
        .anyMatch(
            history -> !history.defaultBranch().equals(history.repository().defaultBranch()))) {
      return false;
    }
    Lookups changedNames = names.update(people, scope.directory());
    histories.forEach(history -> history.flow().refresh(changedNames));
    publish(scope);
    return true;
  }

  /** Finds the deployments and the causes of incidents, which may span the repositories. */
  private void publish(ScopeObjects scope) {
    Map<String, Changes> changes = new TreeMap<>();
    repositories.forEach((key, repository) -> changes.put(key, repository.changes()));
    Services finder = new Services(scope.directory(), changes);
    Map<String, List<Service>> byRepository = finder.assign(scope.reports());
    List<Service> services = byRepository.values().stream().flatMap(List::stream).toList();
    CorrectedDeployments corrected = CorrectedDeployments.apply(scope.corrections(), services);
    services.forEach(service -> FurtherTags.exclude(service, corrected));
    List<Rollouts> rollouts = new ArrayList<>();
    repositories.forEach(
        (key, repository) -> rollouts.addAll(repository.updateRollouts(byRepository.get(key))));

    Corrections corrections = new Corrections(scope.corrections(), corrected, rollouts);
    Blame blame = new Blame(rollouts, scope.directory().catalog().incidents(), corrections);
    retractions.forEach(Runnable::run);
    retractions.clear();
    for (IncidentCandidate incident : scope.incidentCandidates(blame)) {
      retractions.add(sink.add(blame.attach(org, incident)));
    }
    services.stream()
        .flatMap(service -> serviceRows(service, scope.directory()))
        .distinct()
        .forEach(row -> retractions.add(sink.add(row)));
    repositories.forEach(
        (key, repository) -> repository.publish(blame, corrections, finder.hasManifests(key)));
  }

  /**
   * Returns a row for the repository of a service, and for each of its Jira projects. A service
   * without activity gets no row: it may belong to another scope, from which a correction moved an
   * incident.
   */
  private Stream<ServiceFact> serviceRows(Service service, ServiceDirectory directory) {
    History history = service.changes().history();
    if (service.deployments().isEmpty()
        && service.changes().touching(List.of()).isEmpty()
        && history.requests().byNumber().isEmpty()
        && history.repository().all(Push.class).allMatch(push -> push.isTag() || push.deleted())) {
      return Stream.empty();
    }
    RepositoryObjects repository = history.repository();
    return Stream.concat(
        Stream.of(
            new ServiceFact(
                org,
                service.name(),
                service.team(),
                repository.source(),
                repository.id(),
                repository.name())),
        service.projects().stream()
            .flatMap(key -> directory.repositoryNames().projectsCalled(key).entrySet().stream())
            .map(
                project ->
                    new ServiceFact(
                        org,
                        service.name(),
                        service.team(),
                        "jira",
                        project.getKey(),
                        project.getValue())));
  }
}
