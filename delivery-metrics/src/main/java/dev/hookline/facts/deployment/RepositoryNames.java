package dev.hookline.facts.deployment;

import static dev.hookline.facts.deployment.ServiceDirectory.UNKNOWN;
import static dev.hookline.facts.deployment.ServiceDirectory.lower;

import dev.hookline.facts.graph.CloneObjects;
import dev.hookline.facts.incremental.NameIndex;
import dev.hookline.model.Repository;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Looks up repositories by their current or former names, ignoring case. Repositories are
 * identified by their {@link ServiceDirectory#key}.
 *
 * <p>If several repositories have used a name, it resolves to the repository that has it now, or
 * else to the one that had it last.
 */
public final class RepositoryNames {
  private static final String ANY = "";

  private final NameIndex<Repository> newestByKey =
      new NameIndex<>(
          "repository",
          newest -> List.of(newest.name(), newest.defaultBranch(), newest.isArchived()));
  private final NameIndex<String> keyByName = new NameIndex<>("full name");
  private final NameIndex<Set<String>> keysByShortName = new NameIndex<>("short name");
  private final NameIndex<Set<String>> keysByFormerShortName = new NameIndex<>("former name");
  private final NameIndex<String> originalByClone = new NameIndex<>("clone");
  private final NameIndex<Map<Long, String>> projectsByName = new NameIndex<>("project");
  private final NameIndex<Boolean> hasProjects = new NameIndex<>("any project");

  /**
   * Indexes the repositories of an organisation.
   *
   * @param repositories one object for each name that a repository has had
   */
  public RepositoryNames(Collection<Repository> repositories) {
    List<Repository> oldestFirst =
        repositories.stream()
            .sorted(
                Comparator.comparingLong((Repository repository) -> repository.origin().version())
                    .thenComparing(RepositoryNames::keyOf)
                    .thenComparing(Repository::name))
            .toList();
    oldestFirst.forEach(repository -> newestByKey.put(keyOf(repository), repository));
    oldestFirst.stream()
        .filter(repository -> !isClone(repository) && !isProject(repository))
        .filter(repository -> !repository.name().isEmpty())
        .sorted(Comparator.comparing(this::isNewest))
        .forEach(repository -> keyByName.put(lower(repository.name()), keyOf(repository)));
    // If several clones share a name and no provider has reported that repository, they all count
    // as the clone with the lowest id.
    all().values().stream()
        .filter(repository -> isClone(repository) && !repository.name().isEmpty())
        .sorted(Comparator.comparingLong(Repository::repoId))
        .forEach(this::addClone);
    keyByName.all().forEach(this::addShortName);
    all().values().stream().filter(RepositoryNames::isProject).forEach(this::addProject);
  }

  private void addProject(Repository project) {
    hasProjects.put(ANY, true);
    projectsByName
        .computeIfAbsent(lower(project.name()), name -> new TreeMap<>())
        .put(project.repoId(), project.name());
  }

  private void addClone(Repository clone) {
    String original = keyByName.computeIfAbsent(lower(clone.name()), name -> keyOf(clone));
    if (!original.equals(keyOf(clone))) {
      originalByClone.put(keyOf(clone), original);
    }
  }

  private void addShortName(String fullName, String key) {
    boolean isCurrent = fullName.equals(lower(currentName(fullName)));
    (isCurrent ? keysByShortName : keysByFormerShortName)
        .computeIfAbsent(fullName.substring(fullName.lastIndexOf('/') + 1), name -> new HashSet<>())
        .add(key);
  }

  /** Returns the newest state of all repositories and Jira projects by key. */
  public Map<String, Repository> all() {
    return newestByKey.all();
  }

  /** Returns the newest state of a repository or Jira project, or null. */
  public @Nullable Repository withKey(String key) {
    return newestByKey.get(key);
  }

  /** Returns whether any Jira project is known. */
  public boolean hasProjects() {
    return hasProjects.getOrDefault(ANY, false);
  }

  /**
   * Returns the Jira projects with the given name, ignoring case, as a map from project id to the
   * exact spelling.
   */
  public Map<Long, String> projectsCalled(String name) {
    return projectsByName.getOrDefault(lower(name), Map.of());
  }

  /**
   * Returns whether the name in {@code repository} is still current: the repository has not been
   * renamed since, and no other repository has taken over the name.
   */
  public boolean isCurrent(Repository repository) {
    Repository newest = withKey(keyOf(repository));
    String owner = withName(repository.name());
    return newest != null
        && newest.name().equals(repository.name())
        && (owner.equals(keyOf(repository)) || owner.equals(UNKNOWN));
  }

  /**
   * Returns the indexes behind all lookups. Comparing them with those of an earlier instance shows
   * which names now resolve differently.
   */
  public List<NameIndex<?>> indexes() {
    return List.of(
        newestByKey,
        keyByName,
        keysByShortName,
        keysByFormerShortName,
        originalByClone,
        projectsByName,
        hasProjects);
  }

  /**
   * Maps the key of an imported clone to the key of the provider's repository that was cloned. Any
   * other key is returned unchanged.
   */
  public String originalOf(String key) {
    return originalByClone.getOrDefault(key, key);
  }

  /** Returns the key of the repository with this full name, or {@link ServiceDirectory#UNKNOWN}. */
  public String withName(String fullName) {
    return keyByName.getOrDefault(lower(fullName), UNKNOWN);
  }

  /**
   * Returns the keys of the repositories that match a full or short name. A short name, such as
   * {@code shop} for {@code acme/shop}, can match several repositories.
   */
  public Set<String> fitting(String name) {
    String key = withName(name);
    if (!key.equals(UNKNOWN)) {
      return Set.of(key);
    }
    Set<String> former = keysByFormerShortName.getOrDefault(lower(name), Set.of());
    return Collections.unmodifiableSet(keysByShortName.getOrDefault(lower(name), former));
  }

  /**
   * Returns the current name of the repository that has or had this full name. An unknown name is
   * returned unchanged.
   */
  public String currentName(String fullName) {
    Repository repository = newestByKey.get(withName(fullName));
    return repository == null ? fullName : repository.name();
  }

  private boolean isNewest(Repository repository) {
    return repository.equals(newestByKey.get(keyOf(repository)));
  }

  private static boolean isProject(Repository repository) {
    return repository.origin().source().equals("jira");
  }

  private static boolean isClone(Repository repository) {
    return repository.origin().source().equals(CloneObjects.SOURCE);
  }

  private static String keyOf(Repository repository) {
    return ServiceDirectory.key(repository.origin().source(), repository.repoId());
  }
}
