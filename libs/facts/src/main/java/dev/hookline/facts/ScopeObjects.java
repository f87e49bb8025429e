package dev.hookline.facts;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.failure.IncidentCandidate;
import dev.hookline.facts.failure.MergedIncidents;
import dev.hookline.facts.failure.Suspects;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.issue.IssueFacts;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.model.Account;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Repository;
import dev.hookline.model.TeamChange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The input of the delivery rules, grouped by repository. */
public final class ScopeObjects {
  private static final Set<Class<?>> WITHOUT_REPOSITORY =
      Set.of(
          DeploymentReport.class,
          Incident.class,
          IncidentReport.class,
          Issue.class,
          IssueTransition.class,
          Account.class,
          TeamChange.class);

  private final SortedMap<String, RepositoryObjects> repositories = new TreeMap<>();
  private final RepositoryObjects withoutRepository = new RepositoryObjects("", 0);
  private final Catalog catalog;
  private final ServiceDirectory directory;
  private final List<IncidentCandidate> incidents;

  /**
   * Groups the objects of a scope.
   *
   * @param keys the scope's repositories, also those without objects
   */
  public ScopeObjects(
      Catalog catalog,
      ServiceDirectory directory,
      Collection<String> keys,
      Collection<? extends ModelObject> objects) {
    this.catalog = catalog;
    this.directory = directory;
    repositories.put(ServiceDirectory.UNKNOWN, new RepositoryObjects("", 0));
    keys.forEach(this::addRepository);
    Map<RepositoryKey, RepositoryObjects> byKey = new HashMap<>();
    for (ModelObject object : objects) {
      if (WITHOUT_REPOSITORY.contains(object.getClass())) {
        withoutRepository.add(object);
      } else if (!(object instanceof Repository)) {
        byKey.computeIfAbsent(RepositoryKey.of(object), this::repository).add(object);
      }
    }
    incidents = findIncidents();
    // A correction can move an incident here. Its row still names the services of its own scope.
    for (Suspects suspects :
        incidents.stream().map(IncidentCandidate::suspects).distinct().toList()) {
      addRepository(suspects.repository());
      suspects.services().forEach(name -> addRepository(directory.repositoryOfService(name)));
    }
  }

  /** Takes the objects of a whole organisation as one scope. */
  static ScopeObjects ofOrganisation(Catalog catalog, Collection<? extends ModelObject> objects) {
    ServiceDirectory directory =
        new ServiceDirectory(
            catalog, only(Repository.class, objects), only(DeploymentReport.class, objects));
    return new ScopeObjects(
        catalog, directory, directory.repositoryNames().all().keySet(), objects);
  }

  private static <T> List<T> only(Class<T> type, Collection<? extends ModelObject> objects) {
    return objects.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Adds a repository that an event has named. A Jira project has no code and no services. */
  private void addRepository(String key) {
    String original = directory.originalOf(key);
    Repository newest = directory.repositoryNames().withKey(original);
    if (newest != null
        && !newest.origin().source().equals("jira")
        && !repositories.containsKey(original)) {
      repository(RepositoryKey.of(newest)).add(newest);
    }
  }

  private RepositoryObjects repository(RepositoryKey key) {
    return repositories.computeIfAbsent(
        directory.originalOf(key.text()),
        unused -> new RepositoryObjects(key.source(), key.repoId()));
  }

  /** Returns the objects by the key of their repository, with an empty unknown repository. */
  SortedMap<String, RepositoryObjects> repositories() {
    return repositories;
  }

  ServiceDirectory directory() {
    return directory;
  }

  List<DeploymentReport> reports() {
    return withoutRepository.all(DeploymentReport.class).toList();
  }

  /** Returns the incidents of all sources, oldest first. */
  List<IncidentCandidate> incidentCandidates() {
    return incidents;
  }

  private List<IncidentCandidate> findIncidents() {
    List<IncidentCandidate> candidates = incidentsFromIssues();
    for (Incident incident :
        MergedIncidents.resolveAll(withoutRepository.all(Incident.class).toList())) {
      candidates.add(
          IncidentCandidate.of(incident, Suspects.ofService(incident.service(), directory)));
    }
    for (IncidentReport report : withoutRepository.all(IncidentReport.class).toList()) {
      if (!report.isVoid()) {
        candidates.add(
            IncidentCandidate.of(report, Suspects.ofService(report.service(), directory)));
      }
    }
    candidates.sort(
        Comparator.comparing(IncidentCandidate::openedAt)
            .thenComparing(IncidentCandidate::source)
            .thenComparing(IncidentCandidate::id)
            .thenComparing(IncidentCandidate::key));
    return candidates;
  }

  private List<IncidentCandidate> incidentsFromIssues() {
    Map<Long, List<IssueTransition>> transitionsByIssue =
        withoutRepository
            .all(IssueTransition.class)
            .collect(Collectors.groupingBy(IssueTransition::issueId));
    List<Issue> issues =
        withoutRepository
            .all(Issue.class)
            .filter(issue -> IncidentCandidate.isIncident(issue, catalog))
            .toList();
    List<IncidentCandidate> candidates = new ArrayList<>();
    for (Issue issue : issues) {
      String source = issue.origin().source();
      String project = directory.repositoryName(source, issue.repoId());
      List<IssueTransition> history =
          transitionsByIssue.getOrDefault(issue.id(), List.of()).stream()
              .filter(transition -> transition.origin().source().equals(source))
              .toList();
      for (IssueFact fact :
          IssueFacts.compute(catalog, project, List.of(issue), history).issues()) {
        candidates.add(
            IncidentCandidate.of(issue, fact, Suspects.ofIssue(issue, catalog, directory)));
      }
    }
    return candidates;
  }
}
