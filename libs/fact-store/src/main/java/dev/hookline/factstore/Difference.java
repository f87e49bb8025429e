package dev.hookline.factstore;

import dev.hookline.facts.row.Fact;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The rows that make the stored facts of a scope in one table equal to the computed ones.
 *
 * @param changed content in RowBinary, by {@code row_id}
 * @param deleted the {@code row_id} of facts that no longer exist
 */
record Difference(Scope scope, FactTable table, Map<Long, byte[]> changed, Set<Long> deleted) {

  /**
   * Compares facts with their table.
   *
   * @param stored the {@link #hash} of each row's content, by {@code row_id}
   */
  static Difference of(
      Scope scope, FactTable table, List<? extends Fact> facts, Map<Long, Long> stored) {
    List<FactTable.Row> rows = new ArrayList<>();
    for (Fact fact : facts) {
      if (!fact.org().equals(scope.org())) {
        throw new IllegalArgumentException("a fact of " + scope + " belongs to " + fact.org());
      } else if (table.type().isInstance(fact)) {
        rows.add(table.encode(fact));
      }
    }
    // Facts with the same key are all kept. Their ids follow each other in the order of content.
    rows.sort((first, second) -> Arrays.compare(first.content(), second.content()));
    Map<Long, Long> occurrences = new HashMap<>();
    Map<Long, byte[]> changed = new HashMap<>();
    Set<Long> deleted = new HashSet<>(stored.keySet());
    for (FactTable.Row row : rows) {
      long key = hash(row.key());
      long id = key + occurrences.merge(key, 1L, Long::sum);
      if (!deleted.remove(id) || !stored.get(id).equals(hash(row.content()))) {
        changed.put(id, row.content());
      }
    }
    return new Difference(scope, table, changed, deleted);
  }

  int size() {
    return changed.size() + deleted.size();
  }

  /** Returns the first 64 bits of SHA-256. Stored row ids depend on it. */
  static long hash(byte[] bytes) {
    try {
      return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes)).getLong();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JVM has SHA-256", e);
    }
  }
}
