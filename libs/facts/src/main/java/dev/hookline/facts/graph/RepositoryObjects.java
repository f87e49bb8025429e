package dev.hookline.facts.graph;

import dev.hookline.model.Commit;
import dev.hookline.model.ModelObject;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** The objects of one repository, by type. */
public final class RepositoryObjects {
  /** The provider's types that {@link History} is derived from. */
  private static final List<Class<?>> HISTORY_TYPES =
      List.of(Push.class, Commit.class, PullRequest.class, PullRequestChange.class);

  private final String source;
  private final long id;
  private final Map<Class<?>, List<ModelObject>> byType = new HashMap<>();
  private final List<ModelObject> fromGit = new ArrayList<>();
  private String name = "";
  private String defaultBranch = "";

  /** Creates a repository without objects. */
  public RepositoryObjects(String source, long id) {
    this.source = source;
    this.id = id;
  }

  /** Adds an object of this repository, or of a clone of it. */
  public void add(ModelObject object) {
    if (object instanceof Repository repository) {
      name = repository.name();
      defaultBranch = repository.defaultBranch();
    } else if (object.origin().source().equals(CloneObjects.SOURCE)) {
      fromGit.add(object);
      return;
    }
    byType.computeIfAbsent(object.getClass(), type -> new ArrayList<>()).add(object);
  }

  /** Returns whether all that {@link History} is derived from is equal, and in the same order. */
  public boolean hasSameHistoryAs(RepositoryObjects other) {
    return source.equals(other.source)
        && id == other.id
        && name.equals(other.name)
        && defaultBranch.equals(other.defaultBranch)
        && fromGit.equals(other.fromGit)
        && HISTORY_TYPES.stream()
            .allMatch(type -> Objects.equals(byType.get(type), other.byType.get(type)));
  }

  /**
   * Takes over the newer objects of a repository with {@link #hasSameHistoryAs the same history}.
   */
  public void replaceWith(RepositoryObjects newer) {
    byType.clear();
    byType.putAll(newer.byType);
  }

  CloneObjects readClone() {
    return new CloneObjects(fromGit);
  }

  /** Returns the provider's objects of a type, in no particular order. */
  public <T extends ModelObject> Stream<T> all(Class<T> type) {
    return byType.getOrDefault(type, List.of()).stream().map(type::cast);
  }

  /** Returns the provider, such as github. */
  public String source() {
    return source;
  }

  /** Returns the provider's id; 0 stands for a repository that is not known. */
  public long id() {
    return id;
  }

  /** Returns the newest name; empty if no event names it. */
  public String name() {
    return name;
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
