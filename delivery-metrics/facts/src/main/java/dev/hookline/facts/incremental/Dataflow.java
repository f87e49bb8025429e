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
 * Keeps the {@link Relation relations} of one repository up to date. It records the keys that each
 * rule reads, and the keys whose answers change. Not thread-safe.
 *
 * <p>A rule may read its own item, constants, an {@link Index}, a {@link NameIndex}, and state that
 * its owner guards with {@link Keys}. It would not run again when any other state changes.
 */
public final class Dataflow {
  /** The key of a read that depends on all keys. */
  static final String ANY_KEY = "any key";

  /** The keys of some state. Its owner reports each read and each change. */
  public final class Keys {
    private final int salt = ++keySpaces * 0x85EBCA6B;

    /** Notes that the running rule depends on a key. */
    public void read(Object key) {
      Lookups.requireReadsAllowed();
      if (reads != null) {
        reads.add(hash(key));
      }
    }

    /** Makes the rules that have read a key run again. */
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

  /** Returns keys that differ from all other keys. */
  public Keys newKeys() {
    return new Keys();
  }

  /** Runs a step now, and at each refresh after the earlier steps. */
  public void addStep(Runnable step) {
    step.run();
    steps.add(step);
  }

  /** Declares a part of the dataflow at its first use, and returns it at each later use. */
  @SuppressWarnings("unchecked")
  public <V> V declareOnce(Object name, Supplier<V> declare) {
    return (V) declared.computeIfAbsent(name, unused -> declare.get());
  }

  /** Returns the results of a rule that has no item of its own. */
  public <R> Relation<R> compute(Supplier<List<R>> rule) {
    return Relation.of(this, List.of(rule)).derive(Supplier::get);
  }

  /**
   * Returns a value that is computed at each refresh, and so needs no record of its reads. The
   * rules that have read the value run again only if it differs.
   */
  public <V> Supplier<V> watch(Supplier<V> compute) {
    Input<V> value = new Input<>(this);
    addStep(() -> value.replaceAll(List.of(compute.get())));
    Supplier<List<V>> values = value.relation().sorted(Comparator.comparingInt(Object::hashCode));
    return () -> values.get().get(0);
  }

  /**
   * Starts an update, and passes on the changes of the inputs.
   *
   * @param changedNames the names whose answers have changed since the last update
   */
  public void refresh(Lookups changedNames) {
    changed = changedNames;
    steps.forEach(Runnable::run);
  }

  /** Ends an update. Each reader must have asked for the {@link #changed} keys by now. */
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

  /** Runs a rule, and returns all that it has read. The rule must not call this method. */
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
