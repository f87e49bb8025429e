package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.people.PeopleFacts;
import dev.hookline.facts.row.Fact;
import dev.hookline.facts.scope.DeliveryScope;
import dev.hookline.facts.scope.RepositoryKey;
import dev.hookline.facts.scope.ScopeRouter;
import dev.hookline.model.Account;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("bulk")
class ScopeRouterTest {
  private static final Instant NOON = Instant.parse("2026-11-02T12:00:00Z");

  @Test
  void computingOnlyTheChangedScopesGivesTheFactsOfANewRouter() {
    for (int seed = 0; seed < Integer.getInteger("seeds", 12); seed++) {
      RandomOrganisation organisation = new RandomOrganisation(seed);
      Store store = new Store();
      for (int step = 0; step < 80; step++) {
        Map<String, ModelObject> objects = new HashMap<>(organisation.nextEvent());
        if (step % 3 == 0) {
          objects.putAll(organisation.nextEvent());
        }
        store.put(objects);
        if (step % 10 == 9) {
          List<String> keys =
              store.objects.keySet().stream()
                  .filter(key -> !key.matches("push.*|commit.*|review.*|\\dv.*"))
                  .sorted()
                  .toList();
          store.update(
              List.of(store.objects.remove(keys.get((seed + step) % keys.size()))), List.of());
        }

        Store fresh = new Store();
        fresh.put(store.objects);
        assertThat(store.facts).as("seed %d, step %d", seed, step).isEqualTo(fresh.facts);
      }
    }
  }

  @Test
  void newRepositoriesNewAccountsAndASharedLoginChangeNoOtherScope() {
    Store store = withCommitBy("Copilot");
    store.put(Map.of("agent", new Account(at(1), "1", "Copilot", "bot")));

    assertThat(store.put(Map.of("search", new Repository(at(2), 2, "acme/search", "main"))))
        .containsExactly("github:2");
    assertThat(store.put(Map.of("jan", new Account(at(3), "3", "jan", "human")))).isEmpty();
    assertThat(store.put(Map.of("reviewer", new Account(at(4), "2", "Copilot", "bot")))).isEmpty();
    assertThat(store.put(Map.of("agent", new Account(at(5), "1", "Copilot", "bot")))).isEmpty();
    assertThat(store.put(Map.of("web", new Repository(at(6), 1, "acme/web", "main")))).isEmpty();
  }

  @Test
  void aReturnToAFormerLoginIsNoRepetition() {
    Store store = withCommitBy("mira");
    store.put(Map.of("first", new Account(at(1), "1", "mira", "human")));
    store.put(Map.of("second", new Account(at(3), "1", "mira-v", "human")));

    assertThat(store.put(Map.of("first", new Account(at(2), "1", "mira", "human")))).isEmpty();
    assertThat(store.put(Map.of("first", new Account(at(4), "1", "mira", "human"))))
        .containsExactly("github:1");
  }

  @Test
  void aScopeIsComputedAgainIfAnAnswerChangedDuringItsComputation() {
    Store store = withCommitBy("mira");
    DeliveryScope scope = store.router.scope("github:1");
    scope.compute(List.of(store.objects.get("push"), store.objects.get("commit")), row -> () -> {});

    store.put(Map.of("jan", new Account(at(2), "3", "jan", "human")));
    assertThat(store.router.recordLookups(scope)).isTrue();
    store.put(Map.of("mira", new Account(at(3), "4", "mira", "bot")));
    assertThat(store.router.recordLookups(scope)).isFalse();
  }

  private static Store withCommitBy(String login) {
    String sha = "a".repeat(40);
    Store store = new Store();
    store.put(
        Map.of(
            "web", new Repository(at(1), 1, "acme/web", "main"),
            "push",
                new Push(
                    at(1),
                    1,
                    "main",
                    false,
                    true,
                    NOON,
                    "f".repeat(40),
                    sha,
                    false,
                    false,
                    false,
                    false,
                    "1",
                    false,
                    1),
            "commit",
                new Commit(
                    at(1),
                    1,
                    sha,
                    1,
                    "main",
                    true,
                    NOON,
                    true,
                    NOON,
                    login,
                    false,
                    "Change",
                    List.of(),
                    List.of(),
                    Mentions.NONE)));
    return store;
  }

  private static Origin at(long version) {
    return new Origin("acme", "github", "event-" + version, version);
  }

  /** Keeps the facts of each scope, and computes only what the router reports as changed. */
  private static final class Store {
    final ScopeRouter router = new ScopeRouter("acme", RandomOrganisation.CATALOG);
    final Map<String, ModelObject> objects = new HashMap<>();
    final Map<String, Set<Fact>> facts = new HashMap<>();

    Set<String> put(Map<String, ModelObject> added) {
      List<ModelObject> removed = new ArrayList<>();
      added.keySet().stream().filter(objects::containsKey).map(objects::get).forEach(removed::add);
      objects.putAll(added);
      return update(removed, List.copyOf(added.values()));
    }

    Set<String> update(List<ModelObject> removed, List<ModelObject> added) {
      List<RepositoryKey> keys = TestScopes.keysOf(added);
      ScopeRouter.Changed changed = router.apply(removed, added, keys);
      Set<String> scopes = new HashSet<>(changed.scopes());
      keys.forEach(key -> scopes.add(router.scopeOf(key)));
      for (String scope : scopes) {
        facts.put(scope, Set.copyOf(TestScopes.compute(router, scope, objects.values())));
      }
      if (changed.people()) {
        facts.put("people", Set.copyOf(PeopleFacts.compute("acme", router.people())));
      }
      facts.values().removeIf(Set::isEmpty);
      return changed.scopes();
    }
  }
}
