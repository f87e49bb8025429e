package dev.hookline.facts.incremental;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Runs a rule for each item of a relation. The items are kept in chunks, and a chunk runs again as
 * a whole: a record of lookups for each single item would need much more memory. The first chunks
 * have one item each, so in a test no neighbour hides a read that was not recorded.
 *
 * @param <R> a result of the rule
 * @param <K> what is kept of a result
 */
final class Derivation<T, R, K> {
  private static final int MAX_CHUNK_SIZE = 64;

  private final class Chunk {
    final List<T> items = new ArrayList<>();
    List<K> kept = List.of();
    Lookups lookups = Lookups.NONE;
    boolean hasOtherItems;
  }

  private final List<Chunk> chunks = new ArrayList<>();
  private final IdentityHashMap<T, Integer> leaving = new IdentityHashMap<>();
  private final Dataflow flow;
  private final Function<T, List<R>> rule;
  private final BiFunction<List<K>, List<R>, List<K>> replace;

  /** Takes a function that replaces what a chunk has kept by the chunk's new results. */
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
      chunks.get(i).hasOtherItems |= chunks.get(i).items.removeIf(this::leaves);
    }
    Lookups changed = flow.changed();
    for (Chunk chunk : chunks) {
      if (chunk.hasOtherItems || chunk.lookups.intersects(changed)) {
        List<R> results = new ArrayList<>();
        chunk.lookups =
            flow.record(() -> chunk.items.forEach(item -> results.addAll(rule.apply(item))));
        chunk.kept = replace.apply(chunk.kept, results);
        chunk.hasOtherItems = false;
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
    last.hasOtherItems = true;
  }

  private boolean leaves(T item) {
    Integer count = leaving.remove(item);
    if (count != null && count > 1) {
      leaving.put(item, count - 1);
    }
    return count != null;
  }
}
