package dev.hookline.facts.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.DeliveryFacts;
import dev.hookline.facts.DeliveryMemo;
import dev.hookline.facts.TestCatalogs;
import dev.hookline.facts.TestObjects;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.history.RandomHistory.Team;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.Fact;
import dev.hookline.model.ModelObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.Repository;
import org.junit.jupiter.api.Test;

/** Sends random histories in random order, one object at a time, while the catalog changes. */
class DeliveryMemoTest {
  private static final List<Catalog> CATALOGS =
      List.of(
          Catalog.DEFAULT,
          TestCatalogs.parse("deployments: [{by: tag}]"),
          TestCatalogs.parse("hotfixes: ['*']"));

  @Test
  void theRowsWithAMemoEqualTheRowsFromNothing() throws IOException {
    for (Team team : Team.values()) {
      try (Repository repository = new InMemoryRepository(new DfsRepositoryDescription("shop"))) {
        RandomHistory history = RandomHistory.generate(repository, team, /* seed= */ 1, 50);
        compareAfterEachObject(new ArrayList<>(TestObjects.of(history.deliveries())));
      }
    }
  }

  private static void compareAfterEachObject(List<ModelObject> objects) {
    Collections.shuffle(objects, new Random(1));
    DeliveryMemo memo = new DeliveryMemo();
    for (int count = 1; count <= objects.size(); count++) {
      Catalog catalog = CATALOGS.get(count / 10 % CATALOGS.size());
      List<ModelObject> arrived = objects.subList(0, count);
      assertThat(rows(catalog, arrived, memo))
          .as("after %s", objects.get(count - 1))
          .isEqualTo(rows(catalog, arrived, new DeliveryMemo()));
    }
  }

  private static List<Fact> rows(Catalog catalog, List<ModelObject> objects, DeliveryMemo memo) {
    List<Fact> rows = new ArrayList<>();
    People people = People.of(catalog, List.of(), List.of());
    DeliveryFacts.compute(TestObjects.ORG, catalog, people, objects, memo, rows::add);
    return rows;
  }
}
