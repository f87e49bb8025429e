package dev.hookline.facts.failure;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.deployment.Service;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.graph.RepositoryObjects;
import dev.hookline.model.Issue;
import dev.hookline.model.Repository;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The services that an incident may be about. All of them are in one scope.
 *
 * @param services names of services
 * @param repository key of a repository whose services are all meant; may be empty
 */
public record Suspects(String scope, List<String> services, String repository) {

  /** A label with a service's name decides, or else the Jira project, or else the repository. */
  public static Suspects ofIssue(Issue issue, Catalog catalog, ServiceDirectory directory) {
    String key = ServiceDirectory.key(issue.origin().source(), issue.repoId());
    Repository project = directory.repositories().get(key);
    List<String> names =
        labelsOf(issue).stream()
            .filter(label -> directory.scopeOfService(label).isPresent())
            .sorted()
            .toList();
    if (names.isEmpty() && project != null) {
      names =
          catalog.services().stream()
              .filter(
                  service ->
                      !service.project().isEmpty()
                          && service.project().equalsIgnoreCase(project.name()))
              .map(Catalog.Service::name)
              .toList();
    }
    if (names.isEmpty()) {
      String repository = issue.origin().source().equals("jira") ? ServiceDirectory.UNKNOWN : key;
      return new Suspects(directory.scopeOf(repository), List.of(), repository);
    }
    Function<String, String> scopeOf = name -> directory.scopeOfService(name).orElseThrow();
    String scope = names.stream().map(scopeOf).max(Comparator.naturalOrder()).orElseThrow();
    return new Suspects(
        scope,
        names.stream().filter(name -> scopeOf.apply(name).equals(scope)).toList(),
        ServiceDirectory.UNKNOWN);
  }

  /** The name is that of a service, or else of a repository with or without its owner. */
  public static Suspects ofService(String name, ServiceDirectory directory) {
    String repository = directory.withAnyName(name);
    return directory
        .scopeOfService(name)
        .map(scope -> new Suspects(scope, List.of(name), ServiceDirectory.UNKNOWN))
        .orElseGet(() -> new Suspects(directory.scopeOf(repository), List.of(), repository));
  }

  /** Returns the labels of an issue. A scoped one, such as type::incident, adds its value. */
  static List<String> labelsOf(Issue issue) {
    return issue.labels().stream()
        .flatMap(
            label ->
                label.contains("::")
                    ? Stream.of(label, label.substring(label.lastIndexOf("::") + 2))
                    : Stream.of(label))
        .toList();
  }

  boolean include(Service service) {
    RepositoryObjects home = service.changes().history().repository();
    return repository.equals(ServiceDirectory.key(home.source(), home.id()))
        || services.stream().anyMatch(service::isCalled);
  }
}
