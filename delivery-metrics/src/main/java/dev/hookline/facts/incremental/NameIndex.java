package dev.hookline.facts.incremental;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An organisation-wide map from names, such as logins, to values. Each read, even of a missing
 * name, is recorded in the current thread's {@link Lookups}, so that facts can be recomputed when
 * an entry that they used changes. The map is filled once, and is then safe to share between
 * threads.
 */
public final class NameIndex<V> {
  private final Map<String, V> values = new HashMap<>();
  private final String label;
  private final Function<V, ?> answerOf;

  /**
   * Creates an empty index. The label distinguishes its names from equal names in other indexes.
   */
  public NameIndex(String label) {
    this(label, value -> value);
  }

  /**
   * Creates an empty index that detects changes by comparing only a part of each value. {@code
   * answerOf} extracts that part, which must include everything that facts depend on.
   */
  public NameIndex(String label, Function<V, ?> answerOf) {
    this.label = label;
    this.answerOf = answerOf;
  }

  /** Returns the value of a name, or null. */
  public @Nullable V get(String name) {
    Lookups.noteName(hash(name));
    return values.get(name);
  }

  public V getOrDefault(String name, V fallback) {
    return Objects.requireNonNullElse(get(name), fallback);
  }

  /** Returns all entries. A computation that calls this method is rerun when any entry changes. */
  public Map<String, V> all() {
    Lookups.noteName(hash(Dataflow.ANY_KEY));
    return Collections.unmodifiableMap(values);
  }

  public void put(String name, V value) {
    values.put(name, value);
  }

  /** Sets the value of a name, or combines the value with the existing value. */
  public void merge(String name, V value, BinaryOperator<V> combine) {
    values.merge(name, value, combine);
  }

  public V computeIfAbsent(String name, Function<String, V> create) {
    return values.computeIfAbsent(name, create);
  }

  void forEachDifference(NameIndex<?> earlier, IntConsumer hashes) {
    if (earlier == this) {
      return;
    }
    for (String name : values.keySet()) {
      if (!Objects.equals(answer(name), earlier.answer(name))) {
        hashes.accept(hash(name));
        hashes.accept(hash(Dataflow.ANY_KEY));
      }
    }
    for (String name : earlier.values.keySet()) {
      if (!values.containsKey(name)) {
        hashes.accept(hash(name));
        hashes.accept(hash(Dataflow.ANY_KEY));
      }
    }
  }

  private @Nullable Object answer(String name) {
    V value = values.get(name);
    return value == null ? null : answerOf.apply(value);
  }

  private int hash(String name) {
    return 31 * label.hashCode() + name.hashCode();
  }
}
