package dev.hookline.facts.incremental;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * A mutable collection that feeds a {@link Relation}. Its owner adds and removes items, and the
 * dataflow propagates these changes on its next refresh.
 */
@SuppressWarnings("ReferenceEquality") // a value is found by its identity
public final class Input<T> {
  private final Observers<T> observers = new Observers<>();
  private final Dataflow flow;
  private final Dataflow.Keys keys;
  private List<T> items = new ArrayList<>();

  public Input(Dataflow flow) {
    this.flow = flow;
    this.keys = flow.newKeys();
    observers.add((item, isAdded) -> keys.change(Dataflow.ANY_KEY), Stream.empty());
  }

  /**
   * Returns the current items. A computation that calls this method is rerun when any item is added
   * or removed.
   */
  public Stream<T> items() {
    keys.read(Dataflow.ANY_KEY);
    return items.stream();
  }

  public Relation<T> relation() {
    return new Relation<>(flow, observer -> observers.add(observer, items.stream()));
  }

  public void add(T item) {
    items.add(item);
    observers.tell(item, true);
  }

  /** Removes an item, which must be the same instance that was added. */
  public void remove(T item) {
    int position = items.size() - 1;
    while (items.get(position) != item) {
      position--;
    }
    items.remove(position);
    observers.tell(item, false);
  }

  /** Replaces all items. Only those that differ count as changed. */
  public void replaceAll(List<T> next) {
    items = observers.replace(items, next);
  }
}
