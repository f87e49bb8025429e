package dev.hookline.facts.graph;

import dev.hookline.facts.incremental.Index;
import dev.hookline.facts.incremental.Relation;
import dev.hookline.model.Commit;
import dev.hookline.model.Push;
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
import java.util.Set;
import java.util.function.Predicate;

/** Joins branch pushes with their commits, and orders pushes that have the same timestamp. */
final class ReportedPushes {
  private record Key(String branch, String after) {}

  private final Index<String, Commit> commitsByEvent;
  private final Index<Instant, Push> byTime;
  private final Predicate<Push> isByBot;

  private ReportedPushes(
      RepositoryObjects objects, Relation<Push> pushes, Predicate<Push> isByBot) {
    this.isByBot = isByBot;
    this.commitsByEvent =
        objects
            .relation(Commit.class)
            .index(
                commit -> commit.origin().eventId(),
                Comparator.comparingLong(Commit::position).thenComparing(Commit::sha));
    this.byTime =
        pushes.index(
            Push::pushedAt,
            Comparator.comparing((Push push) -> push.origin().eventId()).thenComparing(Push::ref));
  }

  static Relation<BranchPush> of(RepositoryObjects objects, Predicate<Push> isByBot) {
    Relation<Push> pushes =
        objects.relation(Push.class).filter(push -> !push.isTag() && !push.deleted());
    return pushes.derive(new ReportedPushes(objects, pushes, isByBot)::allAtTimeOf);
  }

  /**
   * Returns the pushes that have the same timestamp as {@code first}, in order and without
   * duplicates. Only the first push of each timestamp gets a result, so that no push is returned
   * twice.
   */
  private List<BranchPush> allAtTimeOf(Push first) {
    if (!byTime.isFirst(first.pushedAt(), first)) {
      return List.of();
    }
    Map<Key, BranchPush> found = new LinkedHashMap<>();
    for (Push reported : byTime.get(first.pushedAt())) {
      BranchPush push = withCommits(reported);
      if (!push.after().isEmpty()) {
        found.putIfAbsent(new Key(push.branch(), push.after()), push);
      }
    }
    return found.size() == 1 ? List.copyOf(found.values()) : inOrder(found);
  }

  private BranchPush withCommits(Push push) {
    Set<String> hashes = new HashSet<>(List.of(push.beforeSha()));
    List<Commit> listed = new ArrayList<>(commitsOf(push));
    listed.removeIf(commit -> !hashes.add(commit.sha()));
    String after =
        push.afterSha().isEmpty() && !listed.isEmpty()
            ? listed.get(listed.size() - 1).sha()
            : push.afterSha();
    return new BranchPush(
        push.ref(),
        push.pushedAt(),
        push.beforeSha(),
        after,
        push.created(),
        push.forced(),
        push.unprotected(),
        push.onDefaultBranch(),
        isByBot.test(push),
        List.copyOf(listed),
        /* sequence= */ 0);
  }

  /**
   * Returns the commits of a push. If the webhook's list was truncated and a longer list was later
   * fetched from the provider's API, returns that longer list.
   */
  private List<Commit> commitsOf(Push push) {
    String eventId = push.origin().eventId();
    List<Commit> listed = commitsByEvent.get(eventId);
    if (listed.size() >= push.commitCount()) {
      return listed;
    }
    List<Commit> fetched = commitsByEvent.get(Push.FETCHED_COMMITS_PREFIX + eventId);
    return fetched.size() > listed.size() ? fetched : listed;
  }

  /**
   * Orders pushes with the same timestamp by their commits: a push that moved a branch from A to B
   * comes before the push that moved it from B to C.
   */
  private static List<BranchPush> inOrder(Map<Key, BranchPush> pushes) {
    Map<Key, Integer> depths = new HashMap<>();
    for (Key last : pushes.keySet()) {
      Deque<Key> chain = new ArrayDeque<>();
      Key key = last;
      while (pushes.containsKey(key) && depths.putIfAbsent(key, 0) == null) {
        chain.push(key);
        key = new Key(key.branch(), pushes.get(key).before());
      }
      int depth = depths.getOrDefault(key, -1);
      for (Key next : chain) {
        depths.put(next, ++depth);
      }
    }
    List<BranchPush> ordered = new ArrayList<>();
    pushes.keySet().stream()
        .sorted(
            Comparator.<Key, Integer>comparing(depths::get)
                .thenComparing(key -> pushes.get(key).commits().stream().noneMatch(Commit::isNew))
                .thenComparing(Key::branch)
                .thenComparing(Key::after))
        .forEachOrdered(key -> ordered.add(pushes.get(key).withSequence(ordered.size())));
    return ordered;
  }
}
