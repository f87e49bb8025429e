package dev.hookline.facts.incremental;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the {@link Relation relations} of one repository up to date incrementally. It records which
 * keys each rule (a function that derives results) reads, so that the rule is rerun only when the
 * data behind one of those keys changes. Not thread-safe.
 *
 * <p>A rule may read only its input item, constants, an {@link Index}, a {@link NameIndex}, and
 * state that is tracked with {@link Keys}. Changes to any other state do not rerun the rule.
 */
public final class Dataflow {
  /**
   * The key that is recorded when a computation depends on a whole collection rather than on one
   * entry.
   */
  static final String ANY_KEY = "any key";

  /**
   * Tracks dependencies on one piece of mutable state. The owner of that state must report every
   * read and every change.
   */
  public final class Keys {
    private final int salt = ++keySpaces * 0x85EBCA6B;

    /**
     * Records that the running computation has read a key, so that it is rerun when the key
     * changes.
     */
    public void read(Object key) {
      Lookups.requireReadsAllowed();
      if (reads != null) {
        reads.add(hash(key));
      }
    }

    /** Marks a key as changed, so that the computations that read it are rerun. */
    public void change(Object key) {
      newlyChanged.add(hash(key));
    }

    private int hash(Object key) {
      return key.hashCode() * 0x9E3779B9 + salt;
    }
  }

  private final List<Runnable> steps = new ArrayList<>();
  private final Map<Object, Object> declared = new HashMap<>();
  private IntStream.@Nullable Builder reads;
  private IntStream.Builder newlyChanged = IntStream.builder();
  private Lookups changed = Lookups.NONE;
  private int keySpaces;

  /** Creates a separate key space for tracking one piece of state. */
  public Keys newKeys() {
    return new Keys();
  }

  /**
   * Runs a step now, and again on every {@link #refresh}. Steps run in the order in which they were
   * added.
   */
  public void addStep(Runnable step) {
    step.run();
    steps.add(step);
  }

  /**
   * Returns the value cached under {@code name}, calling {@code declare} to create it on first use.
   * Code that runs in every update uses this to create its relations only once.
   */
  @SuppressWarnings("unchecked")
  public <V> V declareOnce(Object name, Supplier<V> declare) {
    return (V) declared.computeIfAbsent(name, unused -> declare.get());
  }

  /**
   * Returns a relation with the results of a function that takes no input item. The function is
   * rerun when anything that it read changes.
   */
  public <R> Relation<R> compute(Supplier<List<R>> rule) {
    return Relation.of(this, List.of(rule)).derive(Supplier::get);
  }

  /**
   * Returns a supplier of a value that is recomputed on every {@link #refresh}, so {@code compute}
   * may read untracked state. Computations that read the value are rerun only if it has changed.
   */
  public <V> Supplier<V> watch(Supplier<V> compute) {
    Input<V> value = new Input<>(this);
    addStep(() -> value.replaceAll(List.of(compute.get())));
    Supplier<List<V>> values = value.relation().sorted(Comparator.comparingInt(Object::hashCode));
    return () -> values.get().get(0);
  }

  /**
   * Starts an update, and propagates the changes of the inputs through all steps.
   *
   * @param changedNames the {@link NameIndex} entries that have changed since the last update
   */
  public void refresh(Lookups changedNames) {
    changed = changedNames;
    steps.forEach(Runnable::run);
  }

  /**
   * Ends an update, and forgets the {@link #changed} keys. Everything that depends on those keys
   * must have been refreshed before this call.
   */
  public void finish() {
    newlyChanged = IntStream.builder();
    changed = Lookups.NONE;
  }

  /** Returns the keys that have changed in this update so far. */
  public Lookups changed() {
    changed = changed.plus(Lookups.of(newlyChanged.build()));
    newlyChanged = IntStream.builder();
    return changed;
  }

  /**
   * Runs a rule, and returns the keys that it read, including its lookups in a {@link NameIndex}.
   * Calls must not be nested.
   */
  public Lookups record(Runnable rule) {
    IntStream.Builder keys = IntStream.builder();
    reads = keys;
    try {
      Lookups names = Lookups.ofNames(rule);
      return Lookups.of(keys.build()).plus(names);
    } finally {
      reads = null;
    }
  }
}
