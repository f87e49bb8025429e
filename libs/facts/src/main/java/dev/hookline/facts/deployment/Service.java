package dev.hookline.facts.deployment;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.change.Change;
import dev.hookline.facts.change.Changes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What is deployed as one: a service of the catalog, several of them, or a whole repository. */
public final class Service {
  private final String name;
  private final Set<String> aliases;
  private final BitSet covered;
  private final Changes changes;
  private final List<Deployment> deployments = new ArrayList<>();

  /** Without entries of the catalog, it has all files of the repository. */
  Service(String name, List<Catalog.Service> entries, Changes changes) {
    this.name = name;
    this.changes = changes;
    this.aliases =
        Stream.concat(Stream.of(name), entries.stream().map(Catalog.Service::name))
            .map(ServiceDirectory::lower)
            .collect(Collectors.toSet());
    this.covered =
        changes.touching(
            entries.stream().anyMatch(entry -> entry.paths().isEmpty())
                ? List.of()
                : entries.stream().flatMap(entry -> entry.paths().stream()).toList());
  }

  /** Returns its name. Services that are deployed together have that of their repository. */
  public String name() {
    return name;
  }

  /** Returns whether it is, or includes, the service with this name. Ignores case. */
  public boolean isCalled(String other) {
    return aliases.contains(ServiceDirectory.lower(other));
  }

  /** Returns the changes of its repository. */
  public Changes changes() {
    return changes;
  }

  /** Returns all its deployments, in the order of their success. */
  public List<Deployment> deployments() {
    return deployments;
  }

  /** Returns whether a change touches its paths. One whose files are unknown does. */
  public boolean covers(Change change) {
    return covers(change.index());
  }

  boolean covers(int changeIndex) {
    return covered.get(changeIndex);
  }

  /** Leaves the changes of another service of its repository to that one. */
  void exclude(Service other) {
    covered.andNot(other.covered);
  }
}
