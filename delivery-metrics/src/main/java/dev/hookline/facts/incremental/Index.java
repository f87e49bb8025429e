package dev.hookline.facts.incremental;

import dev.hookline.facts.graph.Timeline;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Maps keys to sorted lists of a relation's values. Each lookup is recorded in the {@link
 * Dataflow}, so that a rule is rerun when the values that it read change. The index is built on
 * first use.
 *
 * <p>A rule that calls {@link #get} depends on the key's whole list. A rule that reads a stream
 * depends only on the part that it consumes, so prefer streams for keys with many values, such as
 * the pushes to the default branch.
 */
@SuppressWarnings("ReferenceEquality") // a value is found by its identity
public final class Index<K, V> {
  private final Map<K, List<V>> byKey = new HashMap<>();
  private final Dataflow.Keys keys;
  private final Comparator<? super V> order;
  private final Consumer<Index<K, V>> load;
  private boolean isLoaded;

  Index(Dataflow.Keys keys, Comparator<? super V> order, Consumer<Index<K, V>> load) {
    this.keys = keys;
    this.order = order;
    this.load = load;
  }

  /** Returns a copy of all values of a key, in order. */
  public List<V> get(K key) {
    keys.read(key);
    return List.copyOf(valuesOf(key));
  }

  /** Returns the first value of a key, or null. */
  public @Nullable V first(K key) {
    List<V> values = valuesOf(key);
    keys.read(gap(key, values, 0));
    return values.isEmpty() ? null : values.get(0);
  }

  /** Returns the last value of a key, or null. */
  public @Nullable V last(K key) {
    List<V> values = valuesOf(key);
    keys.read(gap(key, values, values.size()));
    return values.isEmpty() ? null : values.get(values.size() - 1);
  }

  /** Returns whether {@code value} is the first value of a key, compared by identity. */
  public boolean isFirst(K key, V value) {
    return first(key) == value;
  }

  /** Returns the values of a key in order. */
  public Stream<V> stream(K key) {
    return from(key, value -> true);
  }

  /**
   * Returns a key's values in order, starting at the first value that matches {@code isLate}.
   *
   * @param isLate must be monotonic: once it matches a value, it matches all later values
   */
  public Stream<V> from(K key, Predicate<V> isLate) {
    List<V> values = valuesOf(key);
    IntPredicate hasNext = position -> readGap(key, values, position) < values.size();
    return IntStream.iterate(Timeline.firstMatch(values, isLate), hasNext, position -> position + 1)
        .mapToObj(values::get);
  }

  /**
   * Returns a key's values that precede the first match of {@code isLate}, in reverse order. This
   * is the complement of {@link #from}.
   */
  public Stream<V> before(K key, Predicate<V> isLate) {
    List<V> values = valuesOf(key);
    IntPredicate hasNext = position -> readGap(key, values, position) > 0;
    return IntStream.iterate(Timeline.firstMatch(values, isLate), hasNext, position -> position - 1)
        .mapToObj(position -> values.get(position - 1));
  }

  /**
   * Returns the number of values of each key. The caller is then rerun after any change to this
   * index.
   */
  public Map<K, Integer> counts() {
    ensureLoaded();
    keys.read(Dataflow.ANY_KEY);
    Map<K, Integer> counts = new HashMap<>();
    byKey.forEach((key, values) -> counts.put(key, values.size()));
    return counts;
  }

  void add(K key, V value) {
    List<V> values = byKey.getOrDefault(key, List.of());
    int position = isLoaded ? positionOf(value, values) : values.size();
    noteChange(key, values, position);
    if (values.isEmpty()) {
      // Most keys have one value, and an immutable list needs less memory.
      byKey.put(key, List.of(value));
    } else {
      mutableValuesOf(key).add(position, value);
    }
  }

  void remove(K key, V value) {
    List<V> values = mutableValuesOf(key);
    int position = positionOf(value, values);
    while (values.get(position) != value) {
      position++;
    }
    noteChange(key, values, position);
    noteChange(key, values, position + 1);
    values.remove(position);
    if (values.isEmpty()) {
      byKey.remove(key);
    }
  }

  private List<V> valuesOf(K key) {
    ensureLoaded();
    return byKey.getOrDefault(key, List.of());
  }

  private List<V> mutableValuesOf(K key) {
    return byKey.compute(
        key, (unused, values) -> values instanceof ArrayList ? values : new ArrayList<>(values));
  }

  private void ensureLoaded() {
    if (!isLoaded) {
      load.accept(this);
      byKey.values().stream().filter(list -> list.size() > 1).forEach(list -> list.sort(order));
      isLoaded = true;
    }
  }

  /**
   * Invalidates the reads that are affected by an insertion or removal just before {@code
   * position}.
   */
  private void noteChange(K key, List<V> values, int position) {
    if (isLoaded) {
      keys.change(Dataflow.ANY_KEY);
      keys.change(key);
      keys.change(gap(key, values, position));
    }
  }

  private int readGap(K key, List<V> values, int position) {
    keys.read(gap(key, values, position));
    return position;
  }

  /**
   * Returns the dataflow key that stands for the place just before {@code position} in a list,
   * where a value could be inserted. The key is derived from the preceding value rather than from
   * the position, so it is stable when other parts of the list change.
   */
  private int gap(K key, List<V> values, int position) {
    int previous = position == 0 ? 1 : System.identityHashCode(values.get(position - 1));
    return key.hashCode() + previous * 0x27D4EB2F;
  }

  /** Returns the number of values that sort before a value. */
  private int positionOf(V value, List<V> values) {
    return Timeline.firstMatch(values, other -> order.compare(other, value) >= 0);
  }
}
