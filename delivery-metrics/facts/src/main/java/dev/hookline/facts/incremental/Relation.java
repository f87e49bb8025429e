package dev.hookline.facts.incremental;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A changing multiset of values, in no particular order. An item keeps its identity for as long as
 * it stays equal.
 */
public final class Relation<T> {

  /** Is told of each item that joins or leaves a relation. */
  public interface Observer<T> {
    /** Takes an item. An item that leaves is the same instance that joined. */
    void accept(T item, boolean isAdded);
  }

  private final Dataflow flow;
  private final Consumer<Observer<T>> subscribe;

  Relation(Dataflow flow, Consumer<Observer<T>> subscribe) {
    this.flow = flow;
    this.subscribe = subscribe;
  }

  /** Returns a relation that never changes. */
  public static <T> Relation<T> of(Dataflow flow, Collection<T> items) {
    return new Relation<>(flow, observer -> items.forEach(item -> observer.accept(item, true)));
  }

  /** Tells an observer of the current items, and then of each change. */
  public void observe(Observer<T> observer) {
    subscribe.accept(observer);
  }

  /** Returns the items that meet a condition. The condition must read only the item. */
  public Relation<T> filter(Predicate<T> condition) {
    return new Relation<>(
        flow,
        observer ->
            observe(
                (item, isAdded) -> {
                  if (Lookups.withoutReads(() -> condition.test(item))) {
                    observer.accept(item, isAdded);
                  }
                }));
  }

  /** Returns the items of both relations. */
  public Relation<T> plus(Relation<T> other) {
    return new Relation<>(flow, subscribe.andThen(other.subscribe));
  }

  /**
   * Returns the results of a rule for each item. The rule runs at once, and again at a refresh if
   * what it has read has changed. It may read only what was declared earlier.
   */
  public <R> Relation<R> derive(Function<T, List<R>> rule) {
    Observers<R> observers = new Observers<>();
    Derivation<T, R, R> derivation = new Derivation<>(flow, this, rule, observers::replace);
    flow.addStep(derivation::refresh);
    return new Relation<>(flow, observer -> observers.add(observer, derivation.results()));
  }

  /**
   * Returns an action that publishes the results of a rule for each item. Unlike {@link #derive},
   * nothing runs until the caller runs the action, which it must do in each update before {@link
   * Dataflow#finish}. The action retracts and publishes again the results that may have changed.
   * The results themselves are not kept.
   *
   * @param publish publishes a result, and returns the action that retracts it
   */
  public <R> Runnable publish(Function<T, List<R>> rule, Function<R, Runnable> publish) {
    BiFunction<List<Runnable>, List<R>, List<Runnable>> replace =
        (retractions, results) -> {
          retractions.forEach(Runnable::run);
          return results.stream().map(publish).toList();
        };
    return new Derivation<>(flow, this, rule, replace)::refresh;
  }

  /**
   * Returns the items by a key of theirs. Items that the order finds equal stay in an order that
   * depends on their arrival, so no result may depend on it.
   */
  public <K> Index<K, T> index(Function<T, K> key, Comparator<? super T> order) {
    return indexEach((item, entries) -> entries.accept(key.apply(item), item), order);
  }

  /** Returns the items by each of several keys. An empty or repeated key is left out. */
  public Index<String, T> indexAll(Function<T, List<String>> keys, Comparator<? super T> order) {
    return indexEach(
        (item, entries) -> {
          Set<String> seen = new HashSet<>(List.of(""));
          for (String key : keys.apply(item)) {
            if (seen.add(key)) {
              entries.accept(key, item);
            }
          }
        },
        order);
  }

  /**
   * Returns an index in which each item has any number of entries. An entry's value is the item or
   * a part of it.
   */
  public <K, V> Index<K, V> indexEach(
      BiConsumer<T, BiConsumer<K, V>> entriesOf, Comparator<? super V> order) {
    return new Index<>(
        flow.newKeys(),
        order,
        index ->
            observe(
                (item, isAdded) ->
                    Lookups.withoutReads(
                        () -> {
                          entriesOf.accept(item, isAdded ? index::add : index::remove);
                          return true;
                        })));
  }

  /** Returns all items in an order. */
  public Supplier<List<T>> sorted(Comparator<? super T> order) {
    Index<String, T> index = index(item -> "", order);
    return () -> index.get("");
  }
}
