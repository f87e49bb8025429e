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
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The queue of one organisation's scopes that need to be recomputed. A scope is queued at most
 * once, because further tasks for it are merged into the waiting task. Thread-safe.
 */
final class Backlog {

  /**
   * The limit on the number of objects that one batch reads; no more scopes are added once it is
   * exceeded. A scope that exceeds it alone is a <em>large</em> scope, and is computed by the
   * thread that calls {@link FactStore#updateLarge}.
   */
  static final long MAX_BATCH_OBJECTS = 50_000;

  static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private static final int MAX_BATCH_SCOPES = 200;

  /**
   * A request to recompute one scope.
   *
   * @param since the scope's facts already include all inserts before this time
   * @param ids the ids of the scope's objects that have changed
   * @param isRerouted whether organisation-wide input of the scope has changed: its incidents, its
   *     deployment reports, or an account or repository name that it uses
   * @param isUrgent true if new events are waiting; false if the scope is only recomputed to verify
   *     its stored facts, as after the worker starts
   */
  record Task(Scope scope, Instant since, ChangedIds ids, boolean isRerouted, boolean isUrgent) {
    static Task whole(Scope scope, Instant since) {
      return new Task(scope, since, ChangedIds.ALL, /* isRerouted= */ true, /* isUrgent= */ false);
    }

    static Task rerouted(Scope scope, Instant since) {
      return new Task(scope, since, ChangedIds.NONE, /* isRerouted= */ true, /* isUrgent= */ true);
    }

    /**
     * Returns whether this task is a daily check, which recomputes a cached scope from scratch to
     * detect stale facts. {@link Backlog#currentAt} does not wait for such a task.
     */
    boolean isCheck() {
      return since.equals(Instant.MAX) && !isUrgent;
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
  private final Set<Scope> failed = new HashSet<>();
  private final Set<Scope> regrouped = new HashSet<>();
  private final Map<Scope, Long> checkAt = new LinkedHashMap<>();
  private final Duration checkDelay;
  private boolean mayCheck;
  private int maxFailedScopes = 1;
  private boolean prefersUrgent = true;

  /**
   * Creates an empty backlog.
   *
   * @param cost estimates the cost of a task, as a number of objects to read
   * @param checkDelay the time from {@link #scheduleCheck} until the check is due
   */
  Backlog(ToLongFunction<Task> cost, Duration checkDelay, LongSupplier nanoTime) {
    this.checkDelay = checkDelay;
    this.cost = cost;
    this.nanoTime = nanoTime;
  }

  synchronized void add(Task task) {
    waiting.merge(task.scope(), task, Task::plus);
  }

  /**
   * Adds several tasks atomically.
   *
   * @param regroupedScopes the scopes that a repository has left or joined. They are computed in
   *     the same batch, because the repository's facts would otherwise be missing or doubled for a
   *     while.
   */
  synchronized void addAll(List<Task> tasks, Set<Scope> regroupedScopes) {
    tasks.forEach(this::add);
    regrouped.addAll(regroupedScopes);
  }

  synchronized void removeIf(Predicate<Scope> condition) {
    waiting.keySet().removeIf(condition);
    regrouped.removeIf(condition);
  }

  /** Schedules a {@link Task#isCheck daily check} of a scope, unless one is already scheduled. */
  synchronized void scheduleCheck(Scope scope) {
    checkAt.putIfAbsent(scope, nanoTime.getAsLong() + checkDelay.toNanos());
  }

  /**
   * Removes the next batch from the queue and marks its scopes as running. The caller must report
   * each scope with {@link #done}, {@link #retryAlone} or {@link #fail}.
   *
   * <p>Batches alternate between urgent scopes and those that have waited longest. Every second
   * call for a large batch returns a daily check instead, if one is due.
   *
   * @param large false for a batch of small scopes; true for one large scope, one daily check, or
   *     some scopes whose last batch failed
   */
  synchronized List<Task> take(boolean large) {
    if (large) {
      mayCheck = !mayCheck;
      Optional<Scope> due = mayCheck ? nextCheck() : Optional.empty();
      if (due.isPresent()) {
        checkAt.remove(due.get());
        running.put(due.get(), Task.whole(due.get(), Instant.MAX));
        return List.of(running.get(due.get()));
      }
    }
    List<Task> batch = nextBatch(large);
    if (batch.stream().anyMatch(this::hasFailed)) {
      maxFailedScopes = Math.min(2 * maxFailedScopes, MAX_BATCH_SCOPES);
    }
    for (Task task : batch) {
      running.put(task.scope(), waiting.remove(task.scope()));
      regrouped.remove(task.scope());
      retried.remove(task.scope());
      failed.remove(task.scope());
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

  /**
   * Queues a running scope again, because an account or repository name that it uses changed during
   * the computation.
   */
  synchronized void repeat(Scope scope) {
    add(Task.rerouted(scope, running.get(scope).since()));
  }

  /** Requeues a running scope as a large scope, so that it gets a batch of its own. */
  synchronized void retryAlone(Scope scope) {
    putBack(scope, Duration.ZERO);
    retried.add(scope);
  }

  /**
   * Requeues a scope whose batch has failed. The thread for large scopes retries it, so that
   * another failure does not delay the small scopes.
   *
   * <p>The first retry batch contains one scope, and the size doubles with each further batch. This
   * isolates a scope that causes the failure, and still catches up quickly after an outage.
   */
  synchronized void fail(Scope scope) {
    putBack(scope, RETRY_DELAY);
    failed.add(scope);
    maxFailedScopes = 1;
  }

  /**
   * Returns the watermark, which is the time before which all inserts are included in the facts.
   *
   * @param polledAt the time up to which inserts have been turned into tasks
   */
  synchronized Instant currentAt(Instant polledAt) {
    return Stream.concat(waiting.values().stream(), running.values().stream())
        .map(Task::since)
        .reduce(polledAt, Timeline::min);
  }

  private void putBack(Scope scope, Duration delay) {
    add(Task.whole(scope, running.get(scope).since()));
    done(scope, delay.toNanos());
  }

  private Optional<Scope> nextCheck() {
    return checkAt.keySet().stream()
        .takeWhile(scope -> nanoTime.getAsLong() - checkAt.get(scope) >= 0)
        .filter(scope -> !running.containsKey(scope) && !regrouped.contains(scope))
        .findFirst();
  }

  private List<Task> nextBatch(boolean large) {
    int maxScopes = large ? maxFailedScopes : MAX_BATCH_SCOPES;
    List<Task> batch = new ArrayList<>();
    long objects = 0;
    for (List<Task> group : candidates()) {
      long groupCost = group.stream().mapToLong(this::costOf).sum();
      boolean isLarge = groupCost > MAX_BATCH_OBJECTS;
      if ((isLarge || group.stream().anyMatch(this::hasFailed)) == large
          && (!isLarge || batch.isEmpty())
          && group.stream().allMatch(task -> isReady(task.scope()))) {
        batch.addAll(group);
        objects += groupCost;
      }
      if (objects > MAX_BATCH_OBJECTS || batch.size() >= maxScopes) {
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

  private boolean hasFailed(Task task) {
    return failed.contains(task.scope());
  }

  private boolean isReady(Scope scope) {
    long now = nanoTime.getAsLong();
    return !running.containsKey(scope) && now - notBefore.getOrDefault(scope, now) >= 0;
  }
}
