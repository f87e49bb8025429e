package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.change.ChangeRegistry;
import dev.hookline.facts.graph.History;
import dev.hookline.model.DeploymentReport;
import dev.hookline.model.FluxReportIds;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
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
  private final NameTimeline timeline;
  private final Map<String, ChangeRegistry> repositories;
  private final Map<String, List<CatalogPeriod>> periods = new HashMap<>();
  private final Map<String, List<Deployment>> deployments = new HashMap<>();

  /**
   * Creates an assigner for the repositories of one scope.
   *
   * @param repositories the changes of each repository by key, including {@link
   *     ServiceDirectory#UNKNOWN}
   */
  public DeploymentAssigner(
      ServiceDirectory directory, NameTimeline timeline, Map<String, ChangeRegistry> repositories) {
    this.timeline = timeline;
    this.directory = directory;
    this.repositories = repositories;
  }

  /**
   * Returns whether a repository contains the manifests from which services are deployed (GitOps).
   */
  public boolean hasManifests(String key) {
    return !key.equals(ServiceDirectory.UNKNOWN) && !directory.servicesDeployedFrom(key).isEmpty();
  }

  private List<Deployment> find(
      String key, ChangeRegistry changes, List<DeploymentReport> reports) {
    if (key.equals(ServiceDirectory.UNKNOWN)) {
      return List.of();
    }
    List<Deployment> found = new ArrayList<>();
    for (CatalogPeriod period : periodsOf(key)) {
      List<Catalog.Service> entries = new ArrayList<>(period.services());
      entries.addAll(period.deployedServices());
      new DeploymentFinder(directory.catalog(), period.rules(), entries, changes.history())
          .find(reports).stream()
              .filter(deployment -> period.includes(deployment.createdAt()))
              .forEach(found::add);
    }
    return found;
  }

  private List<CatalogPeriod> periodsOf(String key) {
    return periods.computeIfAbsent(key, unused -> CatalogPeriod.allOf(key, directory, timeline));
  }

  /**
   * Returns the key of a report's repository. For a reused name, that is the repository that had
   * the name at the time, unless only another holder of the name has the reported commit.
   */
  private String repositoryOf(DeploymentReport report) {
    Optional<String> name = directory.reusedNameOf(report);
    if (name.isEmpty()) {
      return directory.repositoryOf(report);
    }
    List<String> withCommit =
        directory.repositoryNames().holdersOf(name.get()).stream()
            .filter(key -> hasCommit(key, report.commit()))
            .toList();
    return withCommit.size() == 1 ? withCommit.get(0) : timeline.holderAt(name.get(), report.at());
  }

  private boolean hasCommit(String key, String hash) {
    History history = repositories.get(key).history();
    return !hash.isEmpty() && history.log().commit(history.graph().expand(hash)) != null;
  }

  /** Returns the services of each repository, with their deployments, by repository key. */
  public Map<String, List<Service>> assign(Collection<DeploymentReport> reports) {
    Map<String, List<DeploymentReport>> reportsByRepository =
        reports.stream()
            .filter(report -> !report.status().equals("void"))
            .sorted(Comparator.comparing(DeploymentReport::at).thenComparing(DeploymentReport::id))
            .collect(Collectors.groupingBy(this::repositoryOf));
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
    List<Service> services = new ArrayList<>();
    Instant shippedUntil = Instant.MIN;
    for (CatalogPeriod period : periodsOf(key)) {
      List<DeploymentReport> reportsOfPeriod =
          reports.stream().filter(report -> period.includes(report.at())).toList();
      List<Service> ofPeriod = servicesIn(period, key, changes, reportsOfPeriod);
      if (periodsOf(key).size() == 1) {
        return ofPeriod;
      }
      for (Service service : ofPeriod) {
        service.limitTo(shippedUntil, period.until());
      }
      shippedUntil = shippedUntil(ofPeriod, period);
      List<Service> earlier = List.copyOf(services);
      for (Service service : ofPeriod) {
        earlier.stream()
            .filter(other -> other.name().equals(service.name()))
            .findFirst()
            .ifPresentOrElse(other -> other.continueWith(service), () -> services.add(service));
      }
    }
    return services;
  }

  /**
   * Returns the time up to which the services of a period have shipped what was merged. Later
   * changes are left to the services of the next period.
   */
  private static Instant shippedUntil(List<Service> services, CatalogPeriod period) {
    return services.stream()
        .flatMap(
            service ->
                service.deployments().stream()
                    .filter(Deployment::isLive)
                    .map(deployment -> deployment.createdAt().plusMillis(1))
                    .max(Comparator.naturalOrder())
                    .stream())
        .min(Comparator.naturalOrder())
        .orElse(period.from());
  }

  private List<Service> servicesIn(
      CatalogPeriod period, String key, ChangeRegistry changes, List<DeploymentReport> reports) {
    List<Catalog.Service> entries = period.services();
    List<Deployment> found =
        deployments.getOrDefault(key, List.of()).stream()
            .filter(deployment -> period.includes(deployment.createdAt()))
            .toList();
    boolean hasOnlyReports = !reports.isEmpty() && found.isEmpty();
    List<Listed> listed =
        key.equals(ServiceDirectory.UNKNOWN) ? List.of() : group(entries, changes, hasOnlyReports);
    Service unlisted = new Service(changes.history().repository().name(), List.of(), changes);
    boolean hasManifests =
        !key.equals(ServiceDirectory.UNKNOWN) && !period.deployedServices().isEmpty();
    Map<Route, List<Service>> ownersByRoute = new HashMap<>();
    for (Deployment deployment : found) {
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
    addReports(reports, period, changes, services);
    if (listed.isEmpty()) {
      moveToNamesake(key, unlisted, services);
    }
    listed.forEach(group -> addFromManifests(group, key, period));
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
    RepositoryNames names = directory.repositoryNames();
    for (Service service : services) {
      if (names.fitting(service.name()).contains(key)
          || names
              .reusedName(service.name())
              .map(names::holdersOf)
              .orElse(List.of())
              .contains(key)) {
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
  private void addFromManifests(Listed listed, String codeKey, CatalogPeriod period) {
    Catalog.DeployedFrom deployedFrom = listed.entry().deployedFrom();
    if (deployedFrom == null) {
      return;
    }
    String name = deployedFrom.repository();
    String environment = listed.entry().environment();
    List<Deployment> serviceDeployments = listed.service().deployments();
    History code = listed.service().changes().history();
    Map<String, GitOpsTranslator> translators = new HashMap<>();
    for (String key : directory.repositoryNames().holdersOf(name)) {
      ChangeRegistry manifests = repositories.get(key);
      if (manifests == null) {
        return;
      }
      translators.put(key, new GitOpsTranslator(manifests.history(), deployedFrom.path(), code));
      for (Deployment deployment : deployments.getOrDefault(key, List.of())) {
        Instant at = deployment.createdAt();
        if ((environment.isEmpty() || environment.equalsIgnoreCase(deployment.environmentKey()))
            && period.includes(at)
            && timeline.holderAt(name, at).equals(key)
            && timeline.holderAt(listed.entry().repository(), at).equals(codeKey)) {
          serviceDeployments.add(deployment);
        }
      }
    }
    if (translators.isEmpty()) {
      return;
    }
    List<Deployment> candidates = serviceDeployments.stream().sorted(Deployment.ORDER).toList();
    serviceDeployments.clear();
    for (Deployment deployment : candidates) {
      translators
          .get(timeline.holderAt(name, deployment.createdAt()))
          .next(deployment)
          .ifPresent(serviceDeployments::add);
    }
  }

  /**
   * Adds each {@link DeploymentReport} as a deployment of the service that it names, creating the
   * service if necessary. That service then counts separately, even if it is also in a group of
   * services that are deployed together. Flux reports that repeat a revision are skipped.
   */
  private void addReports(
      List<DeploymentReport> reports,
      CatalogPeriod period,
      ChangeRegistry changes,
      List<Service> services) {
    List<Catalog.Service> entries = period.services();
    DeploymentFinder rules =
        new DeploymentFinder(directory.catalog(), period.rules(), entries, changes.history());
    Map<String, Service> byName = new HashMap<>();
    services.forEach(service -> byName.put(ServiceDirectory.lower(service.name()), service));
    TreeMap<String, Set<String>> servicesByCommit =
        reports.stream()
            .collect(
                Collectors.groupingBy(
                    DeploymentReport::commit,
                    TreeMap::new,
                    Collectors.mapping(directory::serviceOf, Collectors.toSet())));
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
      String commit = longestForm(report.commit(), servicesByCommit.navigableKeySet());
      boolean isShared = servicesByCommit.getOrDefault(commit, Set.of()).size() > 1;
      service
          .deployments()
          .add(rules.fromReport(report, commit, directory.isRepositoryGuessed(report), isShared));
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
