package dev.hookline.facts.incremental;

import dev.hookline.facts.graph.Timeline;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The values of a relation by key. It is built at its first use, and records each read.
 *
 * <p>A rule depends on all of a short list. Of a long list, such as the pushes to the default
 * branch, it depends only on the values that it gets, and on their having the same neighbours.
 */
public final class Index<K, V> {
  private static final int MAX_SHORT_LIST = 2;

  /** The values of a key that has had several values. */
  private final class Values extends AbstractList<V> implements RandomAccess {
    final List<V> sorted = new ArrayList<>(2);

    @Override
    public V get(int position) {
      V value = sorted.get(position);
      if (sorted.size() > MAX_SHORT_LIST) {
        keys.read(System.identityHashCode(value));
      }
      return value;
    }

    @Override
    public int size() {
      return sorted.size();
    }
  }

  /** Most keys have one value, which is stored without a list. */
  private final Map<K, Object> byKey = new HashMap<>();

  private final Dataflow.Keys keys;
  private final Comparator<? super V> order;
  private final Consumer<Index<K, V>> load;
  private boolean isLoaded;

  Index(Dataflow.Keys keys, Comparator<? super V> order, Consumer<Index<K, V>> load) {
    this.keys = keys;
    this.order = order;
    this.load = load;
  }

  /**
   * Returns the values of a key in order. A rule must not keep the list, and may use its size only
   * to find its ends.
   */
  public List<V> get(K key) {
    ensureLoaded();
    keys.read(key);
    return listOf(byKey.get(key));
  }

  /** Returns the first value of a key, or null. */
  public @Nullable V first(K key) {
    List<V> values = get(key);
    return values.isEmpty() ? null : values.get(0);
  }

  /** Returns the last value of a key, or null. */
  public @Nullable V last(K key) {
    List<V> values = get(key);
    return values.isEmpty() ? null : values.get(values.size() - 1);
  }

  /** Returns whether an instance is the first value of a key. */
  public boolean isFirst(K key, V value) {
    return first(key) == value;
  }

  /** Returns the values of a key that come before one of them, in order. */
  public List<V> before(K key, V value) {
    List<V> values = get(key);
    keys.read(System.identityHashCode(value));
    return values instanceof Index<?, ?>.Values
        ? values.subList(0, positionOf(value, sortedOf(values)))
        : List.of();
  }

  /** Returns the number of values of each key. No lookup is recorded, so no rule may call it. */
  public Map<K, Integer> counts() {
    ensureLoaded();
    Map<K, Integer> counts = new HashMap<>();
    byKey.forEach((key, values) -> counts.put(key, listOf(values).size()));
    return counts;
  }

  void add(K key, V value) {
    Object known = byKey.putIfAbsent(key, value);
    if (known == null) {
      noteChange(key, List.of(), 0);
      return;
    }
    if (!(known instanceof Index<?, ?>.Values)) {
      Values values = new Values();
      values.sorted.addAll(listOf(known));
      byKey.put(key, values);
      known = values;
    }
    List<V> sorted = sortedOf(known);
    int position = isLoaded ? positionOf(value, sorted) : sorted.size();
    noteChange(key, sorted, position);
    sorted.add(position, value);
  }

  void remove(K key, V value) {
    Object known = byKey.get(key);
    List<V> sorted =
        known instanceof Index<?, ?>.Values ? sortedOf(known) : new ArrayList<>(listOf(known));
    int position = positionOf(value, sorted);
    while (sorted.get(position) != value) {
      position++;
    }
    noteChange(key, sorted, position);
    sorted.remove(position);
    if (sorted.isEmpty()) {
      byKey.remove(key);
    }
  }

  private void ensureLoaded() {
    if (!isLoaded) {
      load.accept(this);
      for (Object values : byKey.values()) {
        if (values instanceof Index<?, ?>.Values) {
          sortedOf(values).sort(order);
        }
      }
      isLoaded = true;
    }
  }

  /** Notes that a list is about to change at a position. */
  private void noteChange(K key, List<V> sorted, int position) {
    if (isLoaded && sorted.size() <= MAX_SHORT_LIST) {
      keys.change(key);
    } else if (isLoaded) {
      sorted
          .subList(Math.max(0, position - 1), Math.min(sorted.size(), position + 2))
          .forEach(neighbour -> keys.change(System.identityHashCode(neighbour)));
    }
  }

  /** Returns the number of values that sort before a value. */
  private int positionOf(V value, List<V> sorted) {
    return Timeline.firstMatch(sorted, other -> order.compare(other, value) >= 0);
  }

  @SuppressWarnings("unchecked")
  private List<V> listOf(@Nullable Object stored) {
    if (stored instanceof Index<?, ?>.Values) {
      return (Values) stored;
    }
    return stored == null ? List.of() : List.of((V) stored);
  }

  @SuppressWarnings("unchecked")
  private List<V> sortedOf(Object values) {
    return ((Values) values).sorted;
  }
}
