package dev.hookline.facts.graph;

import dev.hookline.facts.incremental.Dataflow;
import dev.hookline.facts.incremental.Input;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The objects of one repository, such as its pushes, pull requests and CI runs, grouped by type.
 */
public final class RepositoryObjects {
  private final String source;
  private final long id;
  private final Map<Class<?>, Input<?>> byType = new HashMap<>();
  private final Dataflow flow = new Dataflow();
  private final List<ModelObject> fromGit = new ArrayList<>();
  private String name = "";
  private String defaultBranch = "";
  private boolean isArchived;

  public RepositoryObjects(String source, long id) {
    this.source = source;
    this.id = id;
  }

  /** Adds an object of this repository, or of a clone of it. */
  public void add(ModelObject object) {
    if (object instanceof Repository repository) {
      name = repository.name();
      defaultBranch = repository.defaultBranch();
      isArchived = repository.isArchived();
    } else if (object.origin().source().equals(CloneObjects.SOURCE)) {
      fromGit.add(object);
      return;
    }
    input(object.getClass()).add(object);
  }

  /**
   * Removes an object, which must be the same instance that was added. Objects from a clone cannot
   * be removed.
   */
  public void remove(ModelObject object) {
    input(object.getClass()).remove(object);
  }

  CloneObjects readClone() {
    return new CloneObjects(fromGit);
  }

  /**
   * Returns the objects of a type, excluding those from imported clones, in no particular order.
   */
  public <T extends ModelObject> Stream<T> all(Class<T> type) {
    return this.<T>input(type).items();
  }

  /**
   * Returns the same objects as {@link #all}, but as a {@link Relation} for incremental
   * computations.
   */
  public <T extends ModelObject> Relation<T> relation(Class<T> type) {
    return this.<T>input(type).relation();
  }

  /** Returns the dataflow that maintains everything derived from these objects. */
  public Dataflow flow() {
    return flow;
  }

  @SuppressWarnings("unchecked")
  private <T extends ModelObject> Input<T> input(Class<?> type) {
    return (Input<T>) byType.computeIfAbsent(type, unused -> new Input<>(flow));
  }

  /** Returns the provider, such as {@code github}. */
  public String source() {
    return source;
  }

  /**
   * Returns the provider's id of the repository; 0 if this is a placeholder for objects whose
   * repository is unknown.
   */
  public long id() {
    return id;
  }

  /** Returns the repository's newest name; empty if no event names it. */
  public String name() {
    return name;
  }

  /**
   * Returns whether the repository is archived or deleted, in which case its pull requests and
   * changes no longer count as waiting.
   */
  public boolean isArchived() {
    return isArchived;
  }

  /**
   * Returns the default branch that the newest event names, or else the branch of the newest push
   * that is marked as going to the default branch.
   */
  public String defaultBranch() {
    return !defaultBranch.isEmpty()
        ? defaultBranch
        : all(Push.class)
            .filter(push -> push.onDefaultBranch() && !push.isTag())
            .max(Comparator.comparing(Push::pushedAt).thenComparing(Push::ref))
            .map(Push::ref)
            .orElse("");
  }
}
