package dev.hookline.factstore;

import dev.hookline.facts.graph.Timeline;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The scopes of one organisation that wait to be computed, at most once each. Thread-safe. */
final class Backlog {

  /** Maximum number of objects in a batch. A scope that costs more is left to a second thread. */
  static final long MAX_BATCH_OBJECTS = 50_000;

  static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private static final int MAX_BATCH_SCOPES = 200;

  /**
   * Why a scope waits.
   *
   * @param since all inserts before this time are in the scope's facts
   * @param ids its own objects that changed
   * @param isRerouted whether its incidents and reports, or a name that it looked up, changed
   * @param isUrgent false if the scope only waits to be compared, such as after a start
   */
  record Task(Scope scope, Instant since, ChangedIds ids, boolean isRerouted, boolean isUrgent) {
    static Task whole(Scope scope, Instant since) {
      return new Task(scope, since, ChangedIds.ALL, /* isRerouted= */ true, /* isUrgent= */ false);
    }

    static Task rerouted(Scope scope, Instant since) {
      return new Task(scope, since, ChangedIds.NONE, /* isRerouted= */ true, /* isUrgent= */ true);
    }

    Task plus(Task other) {
      return new Task(
          scope,
          Timeline.min(since, other.since),
          ChangedIds.sum(Stream.of(ids, other.ids)),
          isRerouted || other.isRerouted,
          isUrgent || other.isUrgent);
    }
  }

  private final ToLongFunction<Task> cost;
  private final LongSupplier nanoTime;
  private final Map<Scope, Task> waiting = new LinkedHashMap<>();
  private final Map<Scope, Task> running = new HashMap<>();
  private final Map<Scope, Long> notBefore = new HashMap<>();
  private final Set<Scope> retried = new HashSet<>();
  private final Set<Scope> regrouped = new HashSet<>();
  private boolean prefersUrgent = true;

  /** Takes the cost of a task, as a number of objects to read. */
  Backlog(ToLongFunction<Task> cost, LongSupplier nanoTime) {
    this.cost = cost;
    this.nanoTime = nanoTime;
  }

  synchronized void add(Task task) {
    waiting.merge(task.scope(), task, Task::plus);
  }

  /**
   * Adds tasks at once.
   *
   * @param regroupedScopes those that have passed a repository to each other. They join one batch,
   *     or else the repository's facts would be missing or doubled for a while.
   */
  synchronized void addAll(List<Task> tasks, Set<Scope> regroupedScopes) {
    tasks.forEach(this::add);
    regrouped.addAll(regroupedScopes);
  }

  /**
   * Takes a batch of small scopes, or one large scope. Each ends with {@link #done} or {@link
   * #retry}. Urgent scopes and the oldest scopes take turns.
   */
  synchronized List<Task> take(boolean large) {
    List<Task> batch = nextBatch(large);
    for (Task task : batch) {
      running.put(task.scope(), waiting.remove(task.scope()));
      regrouped.remove(task.scope());
      retried.remove(task.scope());
    }
    if (!batch.isEmpty()) {
      prefersUrgent = batch.stream().noneMatch(Task::isUrgent);
    }
    return batch;
  }

  synchronized boolean hasSmallBatch() {
    return !nextBatch(/* large= */ false).isEmpty();
  }

  synchronized void done(Scope scope, long throttleNanos) {
    running.remove(scope);
    notBefore.put(scope, nanoTime.getAsLong() + throttleNanos);
  }

  synchronized void endThrottles() {
    notBefore.clear();
  }

  /** Adds a running scope again, because a name that it looked up has changed meanwhile. */
  synchronized void repeat(Scope scope) {
    add(Task.rerouted(scope, running.get(scope).since()));
  }

  /** Puts a scope back as a large scope. If it fails again, it then delays no small scope. */
  synchronized void retry(Scope scope, Duration delay) {
    add(Task.whole(scope, running.get(scope).since()));
    retried.add(scope);
    done(scope, delay.toNanos());
  }

  /** Returns the watermark: the facts include all earlier inserts. */
  synchronized Instant currentAt(Instant polledAt) {
    return Stream.concat(waiting.values().stream(), running.values().stream())
        .map(Task::since)
        .reduce(polledAt, Timeline::min);
  }

  private List<Task> nextBatch(boolean large) {
    List<Task> batch = new ArrayList<>();
    long objects = 0;
    for (List<Task> group : candidates()) {
      long groupCost = group.stream().mapToLong(this::costOf).sum();
      if ((groupCost > MAX_BATCH_OBJECTS) == large
          && group.stream().allMatch(task -> isReady(task.scope()))) {
        batch.addAll(group);
        objects += groupCost;
      }
      if (objects > MAX_BATCH_OBJECTS || batch.size() >= MAX_BATCH_SCOPES) {
        break;
      }
    }
    return batch;
  }

  private List<List<Task>> candidates() {
    List<List<Task>> groups = new ArrayList<>();
    groups.add(regrouped.stream().map(waiting::get).toList());
    waiting.values().stream()
        .filter(task -> !regrouped.contains(task.scope()))
        .sorted(Comparator.comparing(task -> prefersUrgent && !task.isUrgent()))
        .forEach(task -> groups.add(List.of(task)));
    return groups;
  }

  private long costOf(Task task) {
    return retried.contains(task.scope()) ? MAX_BATCH_OBJECTS + 1 : cost.applyAsLong(task);
  }

  private boolean isReady(Scope scope) {
    long now = nanoTime.getAsLong();
    return !running.containsKey(scope) && now - notBefore.getOrDefault(scope, now) >= 0;
  }
}
