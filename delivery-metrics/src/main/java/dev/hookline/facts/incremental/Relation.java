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
 * An unordered multiset whose changes are propagated to the relations and indexes derived from it.
 * When a recomputed item equals the old item, the old instance is kept, so observers can compare
 * items by identity.
 */
public final class Relation<T> {

  /** Receives each item that is added to or removed from a relation. */
  public interface Observer<T> {
    /** Handles an added or removed item. A removed item is the same instance that was added. */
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

  /** Subscribes an observer, which first receives all current items and then every change. */
  public void observe(Observer<T> observer) {
    subscribe.accept(observer);
  }

  /**
   * Returns the items that meet a condition. The condition must depend only on the item, because it
   * is not evaluated again when other data changes.
   */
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
   * Returns a relation with the results of applying a rule to each item. The rule runs immediately,
   * and again on a refresh if something that it read has changed. It may read only relations and
   * indexes that were created before this call.
   */
  public <R> Relation<R> derive(Function<T, List<R>> rule) {
    Observers<R> observers = new Observers<>();
    Derivation<T, R, R> derivation = new Derivation<>(flow, this, rule, observers::replace);
    flow.addStep(derivation::refresh);
    return new Relation<>(flow, observer -> observers.add(observer, derivation.results()));
  }

  /**
   * Returns an action that applies {@code rule} to each item and publishes the results, without
   * keeping them in memory. Each later run retracts and republishes only the results that may have
   * changed. Unlike with {@link #derive}, nothing runs automatically: the caller must run the
   * action in every update, before {@link Dataflow#finish}.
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
   * Indexes the items by a key, and sorts the items of each key. Items that compare as equal are
   * ordered by their arrival, so results must not depend on their order.
   */
  public <K> Index<K, T> index(Function<T, K> key, Comparator<? super T> order) {
    return indexEach((item, entries) -> entries.accept(key.apply(item), item), order);
  }

  /** Indexes each item under all of its keys, skipping empty and repeated keys. */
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
   * Builds an index to which each item contributes any number of entries. The value of an entry
   * must be the item or an object that the item holds, because entries are removed by identity.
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

  /** Returns a supplier of the current items, sorted in the given order. */
  public Supplier<List<T>> sorted(Comparator<? super T> order) {
    Index<String, T> index = index(item -> "", order);
    return () -> index.get("");
  }
}
