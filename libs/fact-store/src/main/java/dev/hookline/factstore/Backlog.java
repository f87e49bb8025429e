package dev.hookline.factstore;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The scopes that wait to be computed. It has at most one entry for each scope. Thread-safe. */
final class Backlog {

  /** A scope with more objects is large, and a batch of small ones ends after as many. */
  static final long MAX_BATCH_OBJECTS = 100_000;

  static final Duration RETRY_DELAY = Duration.ofSeconds(10);

  private static final int MAX_BATCH_SCOPES = 200;

  /** A large scope rests for this many times as long as it took. */
  private static final int REST_FACTOR = 3;

  private final LongSupplier nanoTime;

  /** With the time before which all inserts are in the scope's facts. Oldest first. */
  private final Map<Scope, Instant> waiting = new LinkedHashMap<>();

  /** Those that wait because of new objects, and not only to be compared. */
  private final Set<Scope> urgent = new HashSet<>();

  private final Map<Scope, Instant> running = new HashMap<>();
  private final Map<Scope, Long> sizes = new HashMap<>();
  private final Map<Scope, Long> notBefore = new HashMap<>();

  Backlog(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  synchronized void add(Scope scope, long newObjects, Instant currentAt) {
    waiting.merge(scope, currentAt, (first, second) -> first.isBefore(second) ? first : second);
    sizes.merge(scope, newObjects, Long::sum);
  }

  /** Lets a waiting scope go ahead of those that are only to be compared. */
  synchronized void hurry(Scope scope) {
    if (waiting.containsKey(scope)) {
      urgent.add(scope);
    }
  }

  synchronized Set<Scope> urgent() {
    return Set.copyOf(urgent);
  }

  synchronized Set<Scope> waiting() {
    return Set.copyOf(waiting.keySet());
  }

  /**
   * Takes a batch of small scopes, or one large scope. Ends with {@link #done} or {@link #retry}.
   *
   * @param among the only scopes to consider
   * @param now whether to take scopes that rest
   */
  synchronized List<Scope> take(Set<Scope> among, boolean large, boolean now) {
    List<Scope> batch = new ArrayList<>();
    long objects = 0;
    long time = nanoTime.getAsLong();
    List<Scope> candidates = new ArrayList<>(waiting.keySet());
    candidates.sort(Comparator.comparing(scope -> !urgent.contains(scope)));
    for (Scope scope : candidates) {
      if (among.contains(scope)
          && isLarge(scope) == large
          && !running.containsKey(scope)
          && (now || time - notBefore.getOrDefault(scope, time) >= 0)) {
        batch.add(scope);
        objects += sizes.get(scope);
        if (objects > MAX_BATCH_OBJECTS || batch.size() == MAX_BATCH_SCOPES) {
          break;
        }
      }
    }
    batch.forEach(scope -> running.put(scope, waiting.remove(scope)));
    batch.forEach(urgent::remove);
    return batch;
  }

  synchronized void done(Scope scope, long objects, long tookNanos) {
    running.remove(scope);
    sizes.put(scope, objects);
    notBefore.put(scope, nanoTime.getAsLong() + (isLarge(scope) ? REST_FACTOR * tookNanos : 0));
  }

  /** Puts scopes back as large ones: one that ClickHouse rejects then holds up no other. */
  synchronized void retry(Collection<Scope> scopes) {
    for (Scope scope : scopes) {
      add(scope, MAX_BATCH_OBJECTS + 1, running.remove(scope));
      notBefore.put(scope, nanoTime.getAsLong() + RETRY_DELAY.toNanos());
    }
  }

  /** Returns the time before which all inserts are in the facts. */
  synchronized Instant currentAt(Instant polledAt) {
    return Stream.of(waiting.values(), running.values(), List.of(polledAt))
        .flatMap(Collection::stream)
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  synchronized List<Scope> small() {
    return sizes.keySet().stream()
        .filter(scope -> !isLarge(scope))
        .sorted(Comparator.comparing(Scope::org).thenComparing(Scope::name))
        .toList();
  }

  private boolean isLarge(Scope scope) {
    return sizes.get(scope) > MAX_BATCH_OBJECTS;
  }
}
