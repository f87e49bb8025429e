package dev.hookline.facts;

import dev.hookline.facts.catalog.Correction;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.failure.AlertIncident;
import dev.hookline.facts.failure.IncidentAttributor;
import dev.hookline.facts.failure.IncidentCandidate;
import dev.hookline.facts.failure.Suspects;
import dev.hookline.facts.graph.CloneObjects;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.facts.issue.IssueFacts;
import dev.hookline.facts.row.IssueFact;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.IssueTransition;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Repository;
import dev.hookline.model.ServiceAlert;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of the delivery rules for one scope: its repositories with their objects, and the
 * incidents, alerts and reported deployments that were routed to the scope.
 */
public final class ScopeObjects {
  private final SortedMap<String, RepositoryObjects> repositories = new TreeMap<>();
  private final RepositoryObjects withoutRepository = new RepositoryObjects("", 0);

  /**
   * The name, default branch and archived flag of each repository, by repository key. For an
   * imported git clone, it also has the key of the original repository. If any of these changes,
   * the scope must be computed from scratch.
   */
  private final Map<String, List<?>> layout = new HashMap<>();

  private final Map<RepositoryKey, RepositoryObjects> byKey = new HashMap<>();
  private final List<Correction> corrections;
  private final ServiceDirectory directory;
  private final List<IncidentCandidate> incidents;

  /**
   * Creates the input for a scope. The repositories' own objects, such as pull requests, are added
   * later with {@link #add}.
   *
   * @param corrections the corrections from the catalog that apply
   * @param keys the scope's repositories
   * @param routed the scope's incidents (after {@code MergedIncidents.resolve}), alerts, deployment
   *     and incident reports, and issues with their transitions
   */
  public ScopeObjects(
      List<Correction> corrections,
      ServiceDirectory directory,
      Collection<String> keys,
      Collection<? extends ModelObject> routed) {
    this.corrections = corrections;
    this.directory = directory;
    repositories.put(ServiceDirectory.UNKNOWN, new RepositoryObjects("", 0));
    keys.forEach(this::addRepository);
    routed.forEach(withoutRepository::add);
    incidents = findIncidentsWithoutAlerts();
    // A correction can move an incident here from another scope. The incident's row still lists its
    // original services, so their repositories are added too.
    Stream<Suspects> ofAlerts =
        withoutRepository
            .all(ServiceAlert.class)
            .map(directory.catalog().incidents()::serviceOf)
            .distinct()
            .map(name -> Suspects.ofService(name, directory));
    for (Suspects suspects :
        Stream.concat(incidents.stream().map(IncidentCandidate::suspects), ofAlerts)
            .distinct()
            .toList()) {
      addRepository(suspects.repository());
      suspects.services().forEach(name -> addRepository(directory.repositoryOfService(name)));
    }
  }

  void add(ModelObject object) {
    byKey.computeIfAbsent(RepositoryKey.of(object), this::repository).add(object);
  }

  void remove(ModelObject object) {
    byKey.get(RepositoryKey.of(object)).remove(object);
  }

  /**
   * Returns whether this scope can be updated incrementally to {@code newer}. Both must have the
   * same catalog, corrections and repositories. Each of the changed {@code objects} must belong to
   * one of those repositories, and must not come from an imported clone.
   */
  boolean canUpdateTo(ScopeObjects newer, List<ModelObject> objects) {
    return directory.catalog().equals(newer.directory.catalog())
        && corrections.equals(newer.corrections)
        && layout.equals(newer.layout)
        && objects.stream()
            .map(RepositoryKey::of)
            .allMatch(
                key -> layout.containsKey(key.text()) && !key.source().equals(CloneObjects.SOURCE));
  }

  /**
   * Adds a repository to the scope, if it is known. Jira projects are skipped, because they have no
   * code and no services.
   */
  private void addRepository(String key) {
    String original = directory.repositoryNames().originalOf(key);
    Repository newest = directory.repositoryNames().withKey(original);
    if (newest != null && !newest.origin().source().equals("jira")) {
      layout.put(
          key, List.of(original, newest.name(), newest.defaultBranch(), newest.isArchived()));
      if (!repositories.containsKey(original)) {
        repository(RepositoryKey.of(newest)).add(newest);
      }
    }
  }

  private RepositoryObjects repository(RepositoryKey key) {
    return repositories.computeIfAbsent(
        directory.repositoryNames().originalOf(key.text()),
        unused -> new RepositoryObjects(key.source(), key.repoId()));
  }

  List<Correction> corrections() {
    return corrections;
  }

  /**
   * Returns the objects of each repository by repository key. The map includes an empty placeholder
   * under {@link ServiceDirectory#UNKNOWN}.
   */
  SortedMap<String, RepositoryObjects> repositories() {
    return repositories;
  }

  ServiceDirectory directory() {
    return directory;
  }

  List<DeploymentReport> reports() {
    return withoutRepository.all(DeploymentReport.class).toList();
  }

  /**
   * Returns the scope's incidents from issues, on-call tools, alerts and the reporting API, oldest
   * first.
   */
  List<IncidentCandidate> incidentCandidates(IncidentAttributor blame) {
    List<IncidentCandidate> candidates = new ArrayList<>(incidents);
    AlertIncident.group(
            withoutRepository.all(ServiceAlert.class).toList(), directory, blame::nextRollout)
        .forEach(incident -> candidates.add(incident.candidate()));
    candidates.sort(
        Comparator.comparing(blame::startOf)
            .thenComparing(candidate -> candidate.ids().source())
            .thenComparing(candidate -> candidate.ids().incidentId())
            .thenComparing(candidate -> candidate.ids().issueKey()));
    return candidates;
  }

  private List<IncidentCandidate> findIncidentsWithoutAlerts() {
    List<IncidentCandidate> candidates = incidentsFromIssues();
    for (Incident incident : withoutRepository.all(Incident.class).toList()) {
      candidates.add(
          IncidentCandidate.of(incident, Suspects.ofService(incident.service(), directory)));
    }
    for (IncidentReport report : withoutRepository.all(IncidentReport.class).toList()) {
      if (!report.isVoid()) {
        candidates.add(
            IncidentCandidate.of(report, Suspects.ofService(report.service(), directory)));
      }
    }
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
            .filter(issue -> IncidentCandidate.isIncident(issue, directory.catalog()))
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
          IssueFacts.compute(directory.catalog(), project, List.of(issue), history).issues()) {
        candidates.add(IncidentCandidate.of(issue, fact, Suspects.ofIssue(issue, directory)));
      }
    }
    return candidates;
  }
}
