package dev.hookline.facts.history;

import static dev.hookline.facts.history.BuiltHistory.sha;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.hookline.facts.ChangingScope;
import dev.hookline.facts.Increments;
import dev.hookline.facts.TestCatalogs;
import dev.hookline.facts.TestObjects;
import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.history.RandomHistory.Team;
import dev.hookline.facts.people.People;
import dev.hookline.facts.shipping.Shipped;
import dev.hookline.facts.shipping.Way;
import dev.hookline.model.ModelObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.Repository;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that after each webhook, the incrementally updated rows equal those computed from scratch.
 */
@Tag("bulk")
class DeliveryComputationTest {
  private static final int SEEDS = Integer.getInteger("seeds", 1);
  private static final int MAX_STEPS = Integer.getInteger("steps", 60);

  @ParameterizedTest
  @EnumSource(Team.class)
  void followsARandomHistory(Team team) throws IOException {
    for (int seed = 0; seed < 2 * SEEDS; seed++) {
      try (Repository repository = new InMemoryRepository(new DfsRepositoryDescription("shop"))) {
        RandomHistory history = RandomHistory.generate(repository, team, seed, 80);
        follow(Catalog.DEFAULT, history.deliveries(), new Random(seed));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Way.class)
  void followsEachWayOfShipping(Way way) {
    for (int seed = 0; seed < SEEDS; seed++) {
      Shipped shipped = way.simulate(seed);
      List<Delivery> deliveries =
          shipped.webhooks().stream()
              .map(
                  sent ->
                      new Delivery(
                          sent.source(),
                          sent.eventType(),
                          new String(sent.body(), UTF_8),
                          sent.at()))
              .toList();
      follow(TestCatalogs.parse(shipped.catalog()), deliveries, new Random(seed));
    }
  }

  /** Uses histories in which objects contradict each other, are replaced and disappear. */
  @Test
  void followsATangledHistory() {
    for (int seed = 0; seed < 6 * SEEDS; seed++) {
      TangledHistory history = new TangledHistory(seed);
      Increments increments = new Increments(TestCatalogs.parse(history.catalog()));
      for (int step = 0; step < 100; step++) {
        List<ModelObject> objects = new ArrayList<>(history.next());
        Collections.shuffle(objects, new Random(step));
        assertThatCode(() -> increments.check(objects))
            .as("seed %d, step %d", seed, step)
            .doesNotThrowAnyException();
      }
      assertThat(increments.continued()).isGreaterThan(50);
    }
  }

  @Test
  void aDeployedPushMakesOnlyAFewRowsOfALongHistory() {
    BuiltHistory history = new BuiltHistory();
    ChangingScope scope = new ChangingScope(TestObjects.ORG);
    People people = People.of(Catalog.DEFAULT, List.of(), List.of());
    int commits = 2_000;
    for (int i = 1; i <= commits; i++) {
      history.push("main", sha(i - 1), sha(i), "file");
      history.deploy(i, "production", sha(i));
    }
    scope.update(Catalog.DEFAULT, people, history.objects());
    int before = scope.published();

    history.push("main", sha(commits), sha(commits + 1), "file");
    history.deploy(commits + 1, "production", sha(commits + 1));
    scope.update(Catalog.DEFAULT, people, history.objects());

    assertThat(scope.published() - before).isBetween(2, 50);
  }

  @Test
  void anAbbreviatedHashFindsACommitThatArrivesLater() {
    BuiltHistory history = new BuiltHistory();
    Increments increments = new Increments(Catalog.DEFAULT);
    history.deploy(1, "production", sha(1).substring(0, 8));
    increments.check(history.objects());

    history.push("main", "", sha(1), "file");
    increments.check(history.objects());
  }

  @Test
  void aServiceThatStartsToDeployTakesItsChangesFromTheRepository() {
    BuiltHistory history = new BuiltHistory();
    Increments increments =
        new Increments(
            TestCatalogs.parse(
                "services: {web: {repository: acme/shop, path: web, environment: prod-web}}"));
    history.push("main", sha(0), sha(1), "web/file");
    history.deploy(1, "production", sha(1));
    increments.check(history.objects());

    history.deploy(2, "prod-web", sha(1));
    increments.check(history.objects());
  }

  /**
   * Feeds the objects to an incremental computation and checks its rows. About one object in ten is
   * delayed, independently of the other objects from its webhook.
   */
  private static void follow(Catalog catalog, List<Delivery> deliveries, Random random) {
    List<ModelObject> objects = TestObjects.everyVersion(TestObjects.ORG, deliveries);
    for (int i = objects.size() - 1; i >= 0; i--) {
      if (random.nextInt(10) == 0) {
        int delay = random.nextInt(random.nextBoolean() ? 10 : objects.size());
        objects.add(Math.min(objects.size() - 1, i + delay), objects.remove(i));
      }
    }
    Increments increments = new Increments(catalog);
    int maxStep = 1 + 2 * objects.size() / MAX_STEPS;
    for (int count = 1; count < objects.size(); count += 1 + random.nextInt(maxStep)) {
      increments.check(TestObjects.newest(objects.subList(0, count)));
    }
    assertThat(increments.continued()).isGreaterThan(10);
  }
}
