package dev.hookline.factstore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.scope.ScopeRouter;
import dev.hookline.model.Issue;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ScopeCacheIT extends FactStoreFixture {

  private static final Scope FIRST = new Scope("acme", "delivery/github:1");
  private static final Scope SECOND = new Scope("acme", "delivery/github:2");
  private static final Scope THIRD = new Scope("acme", "delivery/github:3");

  private final ScopeCache cache = new ScopeCache(100);

  @Test
  void theScopeThatWasUnusedForTheLongestTimeMakesRoom() {
    ScopeCache.Entry entry = entryOf(40);
    cache.put(FIRST, entry);
    cache.put(SECOND, entry);
    cache.put(FIRST, cache.remove(FIRST));
    cache.put(THIRD, entry);
    assertThat(cachedScopes()).containsExactly(FIRST, THIRD);

    try (ScopeCache.Reservation computation = cache.reserve(/* large= */ true)) {
      computation.accept(20);
      assertThat(cachedScopes()).containsExactly(FIRST, THIRD);
      computation.accept(1);
      assertThat(cachedScopes()).containsExactly(THIRD);
    }

    cache.put(SECOND, entry);
    assertThat(cachedScopes()).as("after the computation").containsExactly(SECOND, THIRD);
  }

  private List<Scope> cachedScopes() {
    return Stream.of(FIRST, SECOND, THIRD).filter(cache::contains).toList();
  }

  /** Returns a cache entry of the given size, whose only object is the fixture's issue. */
  private static ScopeCache.Entry entryOf(long bytes) {
    ObjectCache objects = new ObjectCache();
    ObjectReader reader = new ObjectReader(writer, "acme", estimate -> {});
    objects.refresh(reader, Map.of(Issue.class, Conditions.ALL), ChangedIds.ALL);
    StoredRows noRows =
        StoredRows.read(writer, List.of(FIRST), Set.of(), Conditions.ALL, estimate -> {})
            .get(FIRST);
    return new ScopeCache.Entry(
        Map.of(), objects, new ScopeRouter("acme", Catalog.DEFAULT).scope(""), noRows, bytes);
  }
}
