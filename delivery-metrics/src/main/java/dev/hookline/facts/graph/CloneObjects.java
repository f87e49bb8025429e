package dev.hookline.facts.graph;

import dev.hookline.model.Commit;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Push;
import dev.hookline.model.Tag;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The commits and tags that were imported from git clones of a repository. Unlike commits from
 * webhooks, these commits have their real parents.
 */
public final class CloneObjects {

  /** The value of {@code source} for the objects that are read from a git clone. */
  public static final String SOURCE = "git";

  /**
   * Sorts commits by committer date. If several imports sent the same commit, the most complete
   * version comes first.
   */
  private static final Comparator<Commit> COMMIT_ORDER =
      Comparator.comparing(Commit::pushedAt)
          .thenComparing(Commit::sha)
          .thenComparing(commit -> -commit.parents().size())
          .thenComparing(commit -> commit.paths().isEmpty())
          .thenComparing(commit -> !commit.onDefaultBranch())
          .thenComparing(commit -> commit.origin().eventId());

  private final Map<String, Commit> commits = new LinkedHashMap<>();
  private final Map<String, Tag> tags = new HashMap<>();
  private final Map<String, String> gaps = new LinkedHashMap<>();
  private final String tip;

  CloneObjects(List<ModelObject> objects) {
    ofType(Commit.class, objects)
        .sorted(COMMIT_ORDER)
        .forEach(commit -> commits.putIfAbsent(commit.sha(), commit));
    // A lightweight tag only has its commit's date, so if a tag has moved, the time of the import
    // decides which target is current.
    ofType(Tag.class, objects)
        .sorted(
            Comparator.comparingLong((Tag tag) -> tag.origin().version())
                .thenComparing(Tag::pushedAt)
                .thenComparing(Tag::sha))
        .forEach(tag -> tags.put(tag.name(), tag));
    List<String> tips =
        ofType(Push.class, objects)
            .sorted(Comparator.comparing(Push::pushedAt).thenComparing(Push::afterSha))
            .map(Push::afterSha)
            .filter(commits::containsKey)
            .toList();
    tip = newestTip(tips);
    findGaps(tips);
  }

  /** Returns whether nothing was imported. */
  public boolean isEmpty() {
    return commits.isEmpty() && tags.isEmpty();
  }

  /** Returns all commits by hash, in the order of their committer dates. */
  public Map<String, Commit> commits() {
    return commits;
  }

  /** Returns the tags by name. */
  public Map<String, Tag> tags() {
    return tags;
  }

  /** Returns the tip commit of the default branch; empty if it is unknown. */
  String tip() {
    return tip;
  }

  /**
   * Returns the places where the history of a shallow clone ends. Each key is the hash of a missing
   * parent commit, and its value is the tip of an earlier import that the missing commit probably
   * descends from.
   */
  Map<String, String> gaps() {
    return gaps;
  }

  /**
   * Returns the commits that are reachable from the default branch or a tag, oldest first. This
   * leaves out commits that a force push removed. If the default branch's tip is unknown, returns
   * all commits.
   */
  public Stream<Commit> reachable() {
    if (tip.isEmpty()) {
      return commits.values().stream();
    }
    Set<String> found = new HashSet<>();
    addAncestors(tip, found);
    gaps.values().forEach(earlierTip -> addAncestors(earlierTip, found));
    tags.values().forEach(tag -> addAncestors(tag.sha(), found));
    return commits.values().stream().filter(commit -> found.contains(commit.sha()));
  }

  /** Returns the parents of a commit; empty if it is a root or unknown. */
  public List<String> parents(String sha) {
    Commit commit = commits.get(sha);
    return commit == null ? List.of() : commit.parents();
  }

  /** Adds a commit and its ancestors to {@code seen}, and returns the commits that were new. */
  public List<String> addAncestors(String sha, Set<String> seen) {
    return walk(sha, this::parents, seen);
  }

  /**
   * Picks the current tip of the default branch from the tips of all imports. The last import wins,
   * unless its clone was stale, which shows in an earlier import's tip descending from its tip.
   */
  private String newestTip(List<String> tips) {
    Map<String, List<String>> children = new HashMap<>();
    for (Commit commit : commits.values()) {
      for (String parent : commit.parents()) {
        children.computeIfAbsent(parent, sha -> new ArrayList<>(1)).add(commit.sha());
      }
    }
    String newest = "";
    Set<String> ahead = new HashSet<>();
    for (int i = tips.size() - 1; i >= 0; i--) {
      if (newest.isEmpty() || (!newest.equals(tips.get(i)) && ahead.contains(tips.get(i)))) {
        newest = tips.get(i);
        ahead = new HashSet<>();
        walk(newest, sha -> children.getOrDefault(sha, List.of()), ahead);
      }
    }
    return newest;
  }

  /**
   * Finds the places where a shallow clone's history ends before reaching the tip of an earlier
   * import. The commits in between are assumed to be missing, rather than removed by a force push.
   */
  private void findGaps(List<String> tips) {
    Set<String> seen = new HashSet<>();
    NavigableMap<Instant, String> missing = new TreeMap<>();
    addMissingParents(tip, seen, missing);
    for (int i = tips.size() - 1; i >= 0; i--) {
      Commit earlier = commits.get(tips.get(i));
      Instant end = earlier == null ? null : missing.higherKey(earlier.pushedAt());
      if (end != null && !seen.contains(tips.get(i))) {
        gaps.putIfAbsent(missing.remove(end), tips.get(i));
        addMissingParents(tips.get(i), seen, missing);
      }
    }
  }

  /**
   * Walks the unseen ancestors of a commit, and adds each first parent that was not imported to
   * {@code missing}, keyed by its child's committer date.
   */
  private void addMissingParents(String sha, Set<String> seen, Map<Instant, String> missing) {
    for (String ancestor : addAncestors(sha, seen)) {
      Commit commit = commits.get(ancestor);
      if (commit != null
          && !commit.parents().isEmpty()
          && !commits.containsKey(commit.parents().get(0))) {
        missing.put(commit.pushedAt(), commit.parents().get(0));
      }
    }
  }

  private static List<String> walk(
      String start, Function<String, List<String>> next, Set<String> seen) {
    List<String> found = new ArrayList<>();
    Deque<String> open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      String sha = open.pop();
      if (seen.add(sha)) {
        found.add(sha);
        open.addAll(next.apply(sha));
      }
    }
    return found;
  }

  private static <T> Stream<T> ofType(Class<T> type, List<ModelObject> objects) {
    return objects.stream().filter(type::isInstance).map(type::cast);
  }
}
