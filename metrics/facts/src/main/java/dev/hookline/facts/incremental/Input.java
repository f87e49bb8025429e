package dev.hookline.facts.incremental;

import java.util.ArrayList;
import java.util.List;

/** The items of a relation that its owner changes between two updates. */
public final class Input<T> {
  private final Observers<T> observers = new Observers<>();
  private List<T> items = new ArrayList<>();

  /** Returns the current items. No lookup is recorded, so a rule must not call it. */
  public List<T> items() {
    return items;
  }

  /** Returns the items as a relation of a dataflow. */
  public Relation<T> relation(Dataflow flow) {
    return new Relation<>(flow, observer -> observers.add(observer, items.stream()));
  }

  /** Adds an item. */
  public void add(T item) {
    items.add(item);
    observers.tell(item, true);
  }

  /** Removes the instance that was added. */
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
