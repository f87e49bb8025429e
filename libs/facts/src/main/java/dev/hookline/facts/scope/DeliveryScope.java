package dev.hookline.facts.scope;

import dev.hookline.facts.DeliveryFacts;
import dev.hookline.facts.DeliveryMemo;
import dev.hookline.facts.ScopeObjects;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.deployment.ServiceDirectory;
import dev.hookline.facts.lookup.Lookups;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.Fact;
import dev.hookline.model.ModelObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A snapshot of what the {@link ScopeRouter} knows about one scope. */
public final class DeliveryScope {
  final String name;
  final People people;
  final ServiceDirectory directory;
  private final String org;
  private final Catalog catalog;
  private final Set<RepositoryKey> repositories;
  private final List<ModelObject> routed;
  private volatile @Nullable Lookups lookups;

  DeliveryScope(
      String org, String name, People people, Set<RepositoryKey> repositories, Routes routes) {
    this.org = org;
    this.name = name;
    this.people = people;
    this.repositories = Set.copyOf(repositories);
    this.directory = routes.directory();
    this.catalog = routes.catalog();
    this.routed = routes.objectsOf(name);
  }

  /** Returns its repositories, with their clones. */
  public Set<RepositoryKey> repositories() {
    return repositories;
  }

  /** Returns the number of its incidents, reports, incident issues and their transitions. */
  public int routedObjects() {
    return routed.size();
  }

  /**
   * Computes the scope's facts, without the router's lock. Call {@link ScopeRouter#recordLookups}
   * afterwards.
   *
   * @param objectsOfRepositories the objects of {@link #repositories}, without their issues
   */
  public void compute(
      Collection<ModelObject> objectsOfRepositories, DeliveryMemo memo, Consumer<Fact> rows) {
    List<ModelObject> objects = new ArrayList<>(objectsOfRepositories);
    objects.addAll(routed);
    List<String> keys = repositories.stream().map(RepositoryKey::text).toList();
    lookups =
        Lookups.madeBy(
            () -> {
              ScopeObjects input = new ScopeObjects(catalog, directory, keys, objects);
              DeliveryFacts.compute(org, catalog, people, input, memo, rows);
            });
  }

  Lookups lookups() {
    return Objects.requireNonNull(lookups, "the scope has not been computed");
  }
}
