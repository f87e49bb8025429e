package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.change.ChangeRegistry;
import dev.hookline.facts.graph.History;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.FluxReportIds;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the deployments of a scope's repositories, and assigns each to the services that it
 * deploys.
 */
public final class DeploymentAssigner {
  /** A service and its catalog entry. A group of services uses the entry of its first member. */
  private record Listed(Catalog.Service entry, Service service) {}

  /** The fields of a deployment that determine which services it belongs to. */
  private record Route(String tag, String ref, String environment) {}

  private final ServiceDirectory directory;
  private final Map<String, ChangeRegistry> repositories;
  private final Map<String, List<Deployment>> deployments = new HashMap<>();

  /**
   * Creates an assigner for the repositories of one scope.
   *
   * @param repositories the changes of each repository by key, including {@link
   *     ServiceDirectory#UNKNOWN}
   */
  public DeploymentAssigner(ServiceDirectory directory, Map<String, ChangeRegistry> repositories) {
    this.directory = directory;
    this.repositories = repositories;
  }

  /**
   * Returns whether a repository contains the manifests from which services are deployed (GitOps).
   */
  public boolean hasManifests(String key) {
    return !key.equals(ServiceDirectory.UNKNOWN) && !directory.servicesDeployedFrom(key).isEmpty();
  }

  private DeploymentFinder rulesOf(List<Catalog.Service> entries, History history) {
    List<Catalog.Rule> rules = directory.rulesFor(history.repository().name());
    return new DeploymentFinder(directory.catalog(), rules, entries, history);
  }

  private List<Deployment> find(
      String key, ChangeRegistry changes, List<DeploymentReport> reports) {
    if (key.equals(ServiceDirectory.UNKNOWN)) {
      return List.of();
    }
    List<Catalog.Service> entries = new ArrayList<>(directory.servicesIn(key));
    entries.addAll(directory.servicesDeployedFrom(key));
    return rulesOf(entries, changes.history()).find(reports);
  }

  /** Returns the services of each repository, with their deployments, by repository key. */
  public Map<String, List<Service>> assign(Collection<DeploymentReport> reports) {
    Map<String, List<DeploymentReport>> reportsByRepository =
        reports.stream()
            .filter(report -> !report.status().equals("void"))
            .sorted(Comparator.comparing(DeploymentReport::at).thenComparing(DeploymentReport::id))
            .collect(Collectors.groupingBy(directory::repositoryOf));
    repositories.forEach(
        (key, changes) ->
            deployments.put(
                key, find(key, changes, reportsByRepository.getOrDefault(key, List.of()))));
    Map<String, List<Service>> servicesByRepository = new TreeMap<>();
    repositories.forEach(
        (key, changes) -> {
          List<Service> services =
              servicesOf(key, changes, reportsByRepository.getOrDefault(key, List.of()));
          services.forEach(service -> service.deployments().sort(Deployment.ORDER));
          servicesByRepository.put(key, services);
        });
    return servicesByRepository;
  }

  private List<Service> servicesOf(
      String key, ChangeRegistry changes, List<DeploymentReport> reports) {
    if (key.equals(ServiceDirectory.UNKNOWN) && reports.isEmpty()) {
      // Return before the lookup below, which would make this scope depend on every catalog
      // repository that no event has named yet.
      return List.of();
    }
    List<Catalog.Service> entries = directory.servicesIn(key);
    boolean hasOnlyReports =
        !reports.isEmpty() && deployments.getOrDefault(key, List.of()).isEmpty();
    List<Listed> listed =
        key.equals(ServiceDirectory.UNKNOWN) ? List.of() : group(entries, changes, hasOnlyReports);
    Service unlisted = new Service(changes.history().repository().name(), List.of(), changes);
    boolean hasManifests = hasManifests(key);
    Map<Route, List<Service>> ownersByRoute = new HashMap<>();
    for (Deployment deployment : deployments.getOrDefault(key, List.of())) {
      Deployment.Code code = deployment.code();
      List<Service> owners =
          ownersByRoute.computeIfAbsent(
              new Route(code.tag(), code.ref(), deployment.environmentKey()),
              route -> ownersOf(route, listed));
      owners.forEach(service -> service.deployments().add(deployment));
      if (owners.isEmpty() && !hasManifests) {
        unlisted.deployments().add(deployment);
      }
    }
    List<Service> services = new ArrayList<>();
    listed.forEach(group -> services.add(group.service()));
    addReports(reports, entries, changes, services);
    if (listed.isEmpty()) {
      moveToNamesake(key, unlisted, services);
    }
    listed.forEach(this::addFromManifests);
    // A deployment that matches no service must not ship the changes of a catalog service that has
    // successful deployments of its own.
    listed.stream()
        .map(Listed::service)
        .filter(service -> service.deployments().stream().anyMatch(Deployment::isLive))
        .forEach(unlisted::exclude);
    if (!unlisted.deployments().isEmpty()
        || (services.isEmpty() && !hasManifests && !key.equals(ServiceDirectory.UNKNOWN))) {
      services.add(unlisted);
    }
    return services;
  }

  /**
   * Moves the deployments of {@code unlisted}, which match no catalog service, to the service that
   * has the repository's name, if there is one. For example, the deployments of {@code acme/shop}
   * go to a service that deployment reports call {@code shop}.
   */
  private void moveToNamesake(String key, Service unlisted, List<Service> services) {
    for (Service service : services) {
      if (directory.repositoryNames().fitting(service.name()).contains(key)) {
        service.deployments().addAll(unlisted.deployments());
        unlisted.deployments().clear();
      }
    }
  }

  /**
   * Groups the catalog services whose deployments cannot be told apart, because they have the same
   * environment, tags and manifests.
   *
   * @param hasOnlyReports whether all deployments come from Hookline's reporting API or Flux. Those
   *     name their service, so only services that share manifests are then grouped.
   */
  private static List<Listed> group(
      List<Catalog.Service> entries, ChangeRegistry changes, boolean hasOnlyReports) {
    Map<List<Object>, List<Catalog.Service>> groups = new LinkedHashMap<>();
    for (Catalog.Service entry : entries) {
      List<Object> key =
          List.of(
              ServiceDirectory.lower(entry.environment()),
              entry.tags(),
              hasOnlyReports && entry.deployedFrom() == null ? entry.name() : "",
              Optional.ofNullable(entry.deployedFrom()));
      groups.computeIfAbsent(key, unused -> new ArrayList<>()).add(entry);
    }
    List<Listed> listed = new ArrayList<>();
    for (List<Catalog.Service> group : groups.values()) {
      String name = group.size() == 1 ? group.get(0).name() : changes.history().repository().name();
      listed.add(new Listed(group.get(0), new Service(name, group, changes)));
    }
    return listed;
  }

  /**
   * Returns the services that a deployment belongs to. Services whose catalog entry matches its tag
   * or environment take precedence over services that specify neither.
   */
  private static List<Service> ownersOf(Route route, List<Listed> listed) {
    String tag = route.tag();
    String ref = route.ref();
    List<Service> named = new ArrayList<>();
    List<Service> general = new ArrayList<>();
    for (Listed group : listed) {
      Catalog.Service entry = group.entry();
      if (entry.deployedFrom() != null) {
        continue;
      }
      if (!tag.isEmpty() && !entry.tags().isEmpty()) {
        if (entry.tags().matches(tag)) {
          named.add(group.service());
        }
      } else if (!entry.environment().isEmpty()) {
        if (entry.environment().equalsIgnoreCase(route.environment())) {
          named.add(group.service());
        }
      } else if (!ref.isEmpty() && entry.tags().matches(ref)) {
        // A deployment or workflow run that a tag started has that tag as its ref.
        named.add(group.service());
      } else {
        general.add(group.service());
      }
    }
    return named.isEmpty() ? general : named;
  }

  /**
   * For a GitOps service, adds the deployments of its manifest repository, with each manifest
   * commit translated to a commit of the service's code. Deployments that the service already has
   * from reports are translated too, because they may name a manifest commit.
   */
  private void addFromManifests(Listed listed) {
    Catalog.DeployedFrom deployedFrom = listed.entry().deployedFrom();
    if (deployedFrom == null) {
      return;
    }
    String key = directory.repositoryNames().withName(deployedFrom.repository());
    ChangeRegistry manifests = repositories.get(key);
    if (manifests == null) {
      return;
    }
    String environment = listed.entry().environment();
    List<Deployment> serviceDeployments = listed.service().deployments();
    for (Deployment deployment : deployments.getOrDefault(key, List.of())) {
      if (environment.isEmpty() || environment.equalsIgnoreCase(deployment.environmentKey())) {
        serviceDeployments.add(deployment);
      }
    }
    List<Deployment> candidates = serviceDeployments.stream().sorted(Deployment.ORDER).toList();
    serviceDeployments.clear();
    History code = listed.service().changes().history();
    GitOpsTranslator gitOps = new GitOpsTranslator(manifests.history(), deployedFrom.path(), code);
    candidates.forEach(deployment -> gitOps.next(deployment).ifPresent(serviceDeployments::add));
  }

  /**
   * Adds each {@link DeploymentReport} as a deployment of the service that it names, creating the
   * service if necessary. That service then counts separately, even if it is also in a group of
   * services that are deployed together. Flux reports that repeat a revision are skipped.
   */
  private void addReports(
      List<DeploymentReport> reports,
      List<Catalog.Service> entries,
      ChangeRegistry changes,
      List<Service> services) {
    DeploymentFinder rules = rulesOf(entries, changes.history());
    Map<String, Service> byName = new HashMap<>();
    services.forEach(service -> byName.put(ServiceDirectory.lower(service.name()), service));
    NavigableSet<String> commits = new TreeSet<>();
    reports.forEach(report -> commits.add(report.commit()));
    for (DeploymentReport report : withoutRepeatedRevisions(reports)) {
      String name = directory.serviceOf(report);
      Service service = byName.get(ServiceDirectory.lower(name));
      if (service == null) {
        List<Catalog.Service> namedEntries =
            entries.stream().filter(entry -> entry.name().equalsIgnoreCase(name)).toList();
        service =
            new Service(
                namedEntries.isEmpty() ? name : namedEntries.get(0).name(), namedEntries, changes);
        byName.put(ServiceDirectory.lower(name), service);
        services.add(service);
      }
      String commit = longestForm(report.commit(), commits);
      service
          .deployments()
          .add(rules.fromReport(report, commit, directory.isRepositoryGuessed(report)));
    }
  }

  /**
   * Expands an abbreviated hash to its longest reported form, because pipelines abbreviate hashes
   * to different lengths. An ambiguous hash is returned unchanged.
   */
  private static String longestForm(String hash, NavigableSet<String> reported) {
    SortedSet<String> forms = reported.subSet(hash, hash + Character.MAX_VALUE);
    return !hash.isEmpty() && forms.stream().allMatch(forms.last()::startsWith)
        ? forms.last()
        : hash;
  }

  /**
   * Drops the Flux reports that have the same revision as the previous report for the same target,
   * because they deploy nothing new. The reports must be sorted by time.
   */
  private static List<DeploymentReport> withoutRepeatedRevisions(List<DeploymentReport> reports) {
    Map<String, String> revisionByTarget = new HashMap<>();
    List<DeploymentReport> deployments = new ArrayList<>();
    for (DeploymentReport report : reports) {
      if (FluxReportIds.isFromFlux(report)) {
        String revision = report.commit().isEmpty() ? report.deployedVersion() : report.commit();
        String previous = revisionByTarget.put(FluxReportIds.targetOf(report), revision);
        if (revision.equals(previous)) {
          continue;
        }
      }
      deployments.add(report);
    }
    return deployments;
  }
}
