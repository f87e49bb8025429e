package dev.hookline.facts.graph;

import dev.hookline.model.Commit;
import dev.hookline.model.Push;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The pushes to a repository's branches, in the order in which they happened. */
public final class PushLog {
  private record Key(String branch, Instant at, String after) {}

  private static final Comparator<Commit> IMPORT_ORDER =
      Comparator.comparing(Commit::pushedAt)
          .thenComparingLong(Commit::position)
          .thenComparing(Commit::sha)
          .thenComparing(commit -> commit.origin().eventId());

  private final List<BranchPush> pushes = new ArrayList<>();
  private final Map<String, Commit> commits = new LinkedHashMap<>();
  private final Map<String, Commit> imported = new LinkedHashMap<>();
  private final SortedMap<String, List<BranchPush>> branches = new TreeMap<>();

  PushLog(RepositoryObjects objects, CloneObjects git, Predicate<Push> isByBot) {
    for (BranchPush listed : inOrder(reportedPushes(objects, isByBot))) {
      List<Commit> firstSeen = new ArrayList<>();
      for (Commit commit : listed.commits()) {
        if (commits.putIfAbsent(commit.sha(), commit) == null) {
          firstSeen.add(commit);
        }
      }
      BranchPush push = listed.withFirstSeen(List.copyOf(firstSeen));
      pushes.add(push);
      branches.computeIfAbsent(push.branch(), branch -> new ArrayList<>(1)).add(push);
    }
    // The worker sends real parents without a push.
    objects
        .all(Commit.class)
        .filter(commit -> !commit.parents().isEmpty())
        .sorted(IMPORT_ORDER)
        .forEach(commit -> imported.putIfAbsent(commit.sha(), commit));
    for (Commit commit : git.commits().values()) {
      commits.putIfAbsent(commit.sha(), commit);
      imported.put(commit.sha(), commit);
    }
  }

  /**
   * Returns the time of the first reported push to the default branch; {@link Instant#MAX} if there
   * is none. Other events can be about a distant past, such as a new label on an old pull request.
   */
  public Instant firstPushAt() {
    return pushes.stream()
        .filter(BranchPush::onDefaultBranch)
        .map(BranchPush::at)
        .findFirst()
        .orElse(Instant.MAX);
  }

  /** Returns the reported pushes, oldest first. */
  public List<BranchPush> pushes() {
    return pushes;
  }

  /**
   * Returns the commits by hash. Each pushed commit is taken from the first push that lists it. The
   * clone's other commits follow.
   */
  public Map<String, Commit> commits() {
    return commits;
  }

  /** Returns the pushes to a branch, oldest first. A merge stands for its lost push. */
  public List<BranchPush> to(String branch) {
    return branches.getOrDefault(branch, List.of());
  }

  /** Returns the commit of a branch at a time; empty if it is unknown. */
  public String tip(String branch, Instant at) {
    List<BranchPush> toBranch = to(branch);
    int count = Timeline.countUntil(toBranch, BranchPush::at, at);
    return count == 0 ? "" : toBranch.get(count - 1).after();
  }

  /** Returns whether the branch's next push after a time does not start at its known commit. */
  public boolean hasGap(String branch, Instant at) {
    List<BranchPush> toBranch = to(branch);
    int next = Timeline.countUntil(toBranch, BranchPush::at, at);
    return next < toBranch.size() && !toBranch.get(next).before().equals(tip(branch, at));
  }

  /** Returns the commits whose real parents and author dates are known, by hash. */
  public Map<String, Commit> imported() {
    return imported;
  }

  boolean hasParents(String sha) {
    return imported.containsKey(sha);
  }

  /** Returns the real parents of a commit; empty if it is a root or they are unknown. */
  List<String> parents(String sha) {
    Commit commit = imported.get(sha);
    return commit == null ? List.of() : commit.parents();
  }

  /** Returns the pushes to each branch, oldest first. No list is empty. */
  Collection<List<BranchPush>> branches() {
    return branches.values();
  }

  /** Adds a push for each merge whose own push was not reported. */
  void addMissingPushes(List<PullRequestHistory> merged) {
    Map<String, Set<String>> reportedByBase = new HashMap<>();
    for (PullRequestHistory request : merged) {
      String base = request.latest().baseRef();
      Set<String> reported = reportedByBase.computeIfAbsent(base, this::hashesPushedTo);
      if (!request.sha().isEmpty() && !reported.contains(request.sha())) {
        branches
            .computeIfAbsent(base, branch -> new ArrayList<>())
            .add(BranchPush.ofMerge(base, request.end(), request.sha()));
      }
    }
    branches.values().forEach(toBranch -> toBranch.sort(Comparator.comparing(BranchPush::at)));
  }

  private Set<String> hashesPushedTo(String branch) {
    Set<String> hashes = new HashSet<>();
    for (BranchPush push : to(branch)) {
      hashes.add(push.after());
      push.commits().forEach(commit -> hashes.add(commit.sha()));
    }
    return hashes;
  }

  private static Map<Key, BranchPush> reportedPushes(
      RepositoryObjects objects, Predicate<Push> isByBot) {
    Map<String, List<Commit>> byEvent =
        objects
            .all(Commit.class)
            .collect(Collectors.groupingBy(commit -> commit.origin().eventId()));
    Map<Key, BranchPush> found = new LinkedHashMap<>();
    List<Push> toBranches =
        objects
            .all(Push.class)
            .filter(push -> !push.isTag() && !push.deleted())
            .sorted(
                Comparator.comparing(Push::pushedAt).thenComparing(push -> push.origin().eventId()))
            .toList();
    for (Push push : toBranches) {
      List<Commit> listed =
          new ArrayList<>(byEvent.getOrDefault(push.origin().eventId(), List.of()));
      listed.removeIf(commit -> commit.sha().equals(push.beforeSha()));
      listed.sort(Comparator.comparingLong(Commit::position).thenComparing(Commit::sha));
      String after =
          push.afterSha().isEmpty() && !listed.isEmpty()
              ? listed.get(listed.size() - 1).sha()
              : push.afterSha();
      if (!after.isEmpty()) {
        found.putIfAbsent(
            new Key(push.ref(), push.pushedAt(), after),
            new BranchPush(
                push.ref(),
                push.pushedAt(),
                push.beforeSha(),
                after,
                push.created(),
                push.forced(),
                push.onDefaultBranch(),
                isByBot.test(push),
                List.copyOf(listed),
                List.of()));
      }
    }
    return found;
  }

  /** Sorts by time. Pushes with the same time follow the chain from before to after. */
  private static List<BranchPush> inOrder(Map<Key, BranchPush> pushes) {
    Map<Key, Integer> depths = new HashMap<>();
    for (Key last : pushes.keySet()) {
      Deque<Key> chain = new ArrayDeque<>();
      Key key = last;
      while (pushes.containsKey(key) && depths.putIfAbsent(key, 0) == null) {
        chain.push(key);
        key = new Key(key.branch(), key.at(), pushes.get(key).before());
      }
      int depth = depths.getOrDefault(key, -1);
      for (Key next : chain) {
        depths.put(next, ++depth);
      }
    }
    return pushes.keySet().stream()
        .sorted(
            Comparator.comparing(Key::at)
                .thenComparing(depths::get)
                .thenComparing(key -> pushes.get(key).commits().stream().noneMatch(Commit::isNew))
                .thenComparing(Key::branch)
                .thenComparing(Key::after))
        .map(pushes::get)
        .toList();
  }
}
