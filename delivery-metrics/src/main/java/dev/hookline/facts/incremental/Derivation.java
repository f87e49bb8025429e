package dev.hookline.facts.incremental;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Applies a function (a rule) to each item of a relation, and reruns the function when something
 * that it read changes.
 *
 * <p>To save memory, reads are recorded per chunk of items, and a chunk is rerun as a whole. Such a
 * rerun can hide a bug in which a read is not recorded, so the first chunks hold only one item
 * each, which lets tests with little data catch it.
 *
 * @param <R> a result of the rule
 * @param <K> what is stored for a result, such as the result itself or an action that retracts it
 */
final class Derivation<T, R, K> {
  private static final int MAX_CHUNK_SIZE = 64;

  private final class Chunk {
    final List<T> items = new ArrayList<>();
    List<K> kept = List.of();
    Lookups lookups = Lookups.NONE;
    boolean itemsChanged;
  }

  private final List<Chunk> chunks = new ArrayList<>();
  private final IdentityHashMap<T, Integer> leaving = new IdentityHashMap<>();
  private final Dataflow flow;
  private final Function<T, List<R>> rule;
  private final BiFunction<List<K>, List<R>, List<K>> replace;

  /**
   * Subscribes to the input relation. Whenever the rule is rerun for a chunk of items, {@code
   * replace} receives the values stored for that chunk and the new results, and returns the values
   * to store.
   */
  Derivation(
      Dataflow flow,
      Relation<T> input,
      Function<T, List<R>> rule,
      BiFunction<List<K>, List<R>, List<K>> replace) {
    this.flow = flow;
    this.rule = rule;
    this.replace = replace;
    input.observe(
        (item, isAdded) -> {
          if (isAdded) {
            add(item);
          } else {
            leaving.merge(item, 1, Integer::sum);
          }
        });
  }

  Stream<K> results() {
    return chunks.stream().flatMap(chunk -> chunk.kept.stream());
  }

  void refresh() {
    for (int i = chunks.size() - 1; !leaving.isEmpty(); i--) {
      chunks.get(i).itemsChanged |= chunks.get(i).items.removeIf(this::leaves);
    }
    Lookups changed = flow.changed();
    for (Chunk chunk : chunks) {
      if (chunk.itemsChanged || chunk.lookups.intersects(changed)) {
        List<R> results = new ArrayList<>();
        chunk.lookups =
            flow.record(() -> chunk.items.forEach(item -> results.addAll(rule.apply(item))));
        chunk.kept = replace.apply(chunk.kept, results);
        chunk.itemsChanged = false;
      }
    }
    chunks.removeIf(chunk -> chunk.items.isEmpty());
  }

  private void add(T item) {
    int size = Math.min(MAX_CHUNK_SIZE, 1 + chunks.size() / MAX_CHUNK_SIZE);
    if (chunks.isEmpty() || chunks.get(chunks.size() - 1).items.size() >= size) {
      chunks.add(new Chunk());
    }
    Chunk last = chunks.get(chunks.size() - 1);
    last.items.add(item);
    last.itemsChanged = true;
  }

  private boolean leaves(T item) {
    Integer count = leaving.remove(item);
    if (count != null && count > 1) {
      leaving.put(item, count - 1);
    }
    return count != null;
  }
}
