package dev.hookline.facts.scope;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.catalog.Catalog.By;
import dev.hookline.facts.catalog.Catalog.Rule;
import dev.hookline.facts.catalog.Correction;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.failure.IncidentCandidate;
import dev.hookline.facts.failure.Suspects;
import dev.hookline.facts.graph.CloneObjects;
import dev.hookline.facts.issue.IssueFacts;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Incident;
import dev.hookline.model.IncidentReport;
import dev.hookline.model.Issue;
import dev.hookline.model.ModelObject;
import dev.hookline.model.PullRequest;
import dev.hookline.model.Release;
import dev.hookline.model.ServiceAlert;
import dev.hookline.model.Tag;
import dev.hookline.model.WorkflowRun;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Resolves the catalog's corrections across all {@link ScopeRouter scopes} of an organisation.
 *
 * <p>A correction names an incident or a deployment, and the name can be ambiguous, as when two
 * repositories both have a tag v1.2.0. A single scope cannot detect that, so this class drops such
 * corrections. If a correction attributes an incident to a deployment in another scope, this class
 * moves the incident to that scope.
 */
final class CorrectionScopes {

  private final Catalog catalog;
  private final ServiceDirectory directory;
  private final Map<String, Set<ModelObject>> incidentsByName = new HashMap<>();
  private final Map<String, Set<String>> scopesByDeploymentName = new HashMap<>();
  private final Map<ModelObject, String> correctedScopes = new HashMap<>();
  private final List<Correction> unambiguous = new ArrayList<>();

  /**
   * Matches each correction to the incidents and deployments that it names.
   *
   * @param objects the organisation's incidents and deployment reports, and any other object, such
   *     as a tag, that a correction names as a deployment. Unrelated objects are ignored.
   */
  CorrectionScopes(ServiceDirectory directory, Collection<ModelObject> objects) {
    this.catalog = directory.catalog();
    this.directory = directory;
    for (Correction correction : catalog.corrections()) {
      correction.incidentNames().forEach(name -> incidentsByName.put(name, new HashSet<>()));
      scopesByDeploymentName.put(correction.deployment(), new HashSet<>());
    }
    if (!catalog.corrections().isEmpty()) {
      objects.forEach(this::index);
    }
    catalog.corrections().forEach(this::resolve);
  }

  /**
   * Returns the catalog's corrections, except those that match several incidents, or deployments in
   * several scopes.
   */
  List<Correction> unambiguous() {
    return List.copyOf(unambiguous);
  }

  /**
   * Returns the scope that a correction moves an object to, or else its {@link #homeOf home scope}.
   */
  String scopeOf(ModelObject object) {
    String correctedScope = correctedScopes.get(object);
    return correctedScope != null ? correctedScope : homeOf(object, directory);
  }

  /**
   * Returns the incidents that a correction attributes to a deployment, each with the scope of that
   * deployment.
   */
  Map<ModelObject, String> moves() {
    return correctedScopes;
  }

  /**
   * Returns an object's home scope, which is the scope that it belongs to if no correction applies.
   */
  static String homeOf(ModelObject object, ServiceDirectory directory) {
    return switch (object) {
      case Issue issue -> Suspects.ofIssue(issue, directory).scope();
      case Incident incident -> Suspects.ofService(incident.service(), directory).scope();
      case ServiceAlert alert ->
          Suspects.ofService(directory.catalog().incidents().serviceOf(alert), directory).scope();
      case IncidentReport report -> Suspects.ofService(report.service(), directory).scope();
      case DeploymentReport report -> directory.scopeOfService(directory.serviceOf(report));
      default -> directory.scopeOf(RepositoryKey.of(object).text());
    };
  }

  /**
   * Returns a predicate that accepts every object that a correction might refer to. It ignores
   * repository names, so it stays valid when a repository is renamed.
   */
  static Predicate<ModelObject> candidates(Catalog catalog) {
    Set<String> endings =
        catalog.corrections().stream()
            .flatMap(correction -> Stream.of(correction.incident(), correction.deployment()))
            .map(CorrectionScopes::withoutRepository)
            .collect(Collectors.toSet());
    return object ->
        !endings.isEmpty()
            && Stream.concat(incidentNames(object, ""), deploymentNames(object))
                .map(CorrectionScopes::withoutRepository)
                .anyMatch(endings::contains);
  }

  private static String withoutRepository(String name) {
    return name.substring(Math.max(0, name.lastIndexOf('#')));
  }

  private void resolve(Correction correction) {
    Set<ModelObject> incidents = new HashSet<>();
    correction.incidentNames().forEach(name -> incidents.addAll(incidentsByName.get(name)));
    Set<String> deploymentScopes =
        new HashSet<>(scopesByDeploymentName.get(correction.deployment()));
    if (!correction.service().isEmpty()) {
      String serviceScope = Suspects.ofService(correction.service(), directory).scope();
      deploymentScopes.retainAll(Set.of(serviceScope));
    }
    if (incidents.size() <= 1 && deploymentScopes.size() <= 1) {
      unambiguous.add(correction);
      for (ModelObject incident : incidents) {
        deploymentScopes.forEach(scope -> correctedScopes.putIfAbsent(incident, scope));
      }
    }
  }

  private void index(ModelObject object) {
    String keyPrefix = "";
    if (object instanceof Issue issue) {
      if (!IncidentCandidate.isIncident(issue, catalog)) {
        return;
      }
      keyPrefix = directory.repositoryName(issue.origin().source(), issue.repoId());
    } else if (object instanceof ServiceAlert alert) {
      if (!catalog.incidents().matches(alert)) {
        return;
      }
      keyPrefix = catalog.incidents().serviceOf(alert);
    }
    incidentNames(object, keyPrefix)
        .filter(name -> !name.isEmpty() && incidentsByName.containsKey(name))
        .forEach(name -> incidentsByName.get(name).add(object));
    deploymentNames(object)
        .filter(name -> scopesByDeploymentName.containsKey(name) && isDeployment(object))
        .forEach(name -> scopesByDeploymentName.get(name).add(homeOf(object, directory)));
  }

  private static Stream<String> incidentNames(ModelObject object, String keyPrefix) {
    String source = object.origin().source();
    return switch (object) {
      case Issue issue -> {
        String key = IssueFacts.keyOf(issue, keyPrefix);
        yield Correction.namesOfIncident(source, Long.toString(issue.id()), key).stream();
      }
      case Incident incident ->
          Correction.namesOfIncident(source, incident.id(), incident.key()).stream();
      case ServiceAlert alert ->
          Correction.namesOfIncident(source, alert.id(), alert.key(keyPrefix)).stream();
      case IncidentReport report when !report.isVoid() ->
          Correction.namesOfIncident(source, report.id(), report.id()).stream();
      default -> Stream.empty();
    };
  }

  private static Stream<String> deploymentNames(ModelObject object) {
    return deploymentIds(object).stream()
        .flatMap(id -> Correction.namesOfDeployment(object.origin().source(), id).stream());
  }

  /**
   * Returns the deployment ids that an object would have if a catalog rule turned it into a
   * deployment.
   */
  private static List<String> deploymentIds(ModelObject object) {
    return switch (object) {
      case DeploymentReport report when !report.status().equals("void") -> List.of(report.id());
      case DeploymentStatus status -> List.of(status.deploymentId());
      case WorkflowRun run ->
          List.of(Long.toString(run.runId()), run.runId() + "/" + run.attempt());
      case Release release -> List.of(Long.toString(release.id()));
      case Tag tag -> List.of(tag.name());
      case PullRequest request when request.mergedAt() != null ->
          List.of(Long.toString(request.number()));
      default -> List.of();
    };
  }

  /**
   * Returns whether a catalog rule may turn an object into a deployment. The object must have
   * {@link #deploymentIds deployment ids}.
   */
  private boolean isDeployment(ModelObject object) {
    return switch (object) {
      case DeploymentReport _ -> true;
      case DeploymentStatus _ -> hasRule(object, rule -> rule.by() == By.DEPLOYMENT_STATUS);
      case WorkflowRun run ->
          hasRule(run, rule -> rule.by() == By.WORKFLOW && rule.name().equals(run.workflow()));
      case Release release ->
          hasRule(release, rule -> rule.by() == By.RELEASE && includes(rule, release.tag()));
      case Tag tag -> mayDeploy(tag);
      default -> hasRule(object, rule -> rule.by() == By.MERGE);
    };
  }

  private boolean mayDeploy(Tag tag) {
    return tag.origin().source().equals(CloneObjects.SOURCE)
        || hasRule(tag, rule -> rule.by() == By.TAG && includes(rule, tag.name()));
  }

  private static boolean includes(Rule rule, String tag) {
    return rule.pattern().isEmpty() || rule.pattern().matches(tag);
  }

  private boolean hasRule(ModelObject object, Predicate<Rule> condition) {
    return directory.rulesOf(RepositoryKey.of(object).text()).stream().anyMatch(condition);
  }
}
