package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.Fact;
import dev.hookline.model.Account;
import dev.hookline.model.ModelObject;
import dev.hookline.model.TeamChange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Checks that an incrementally updated computation yields the same rows as one from scratch. */
public final class Increments {
  private static final int STEPS = Integer.getInteger("steps", 6);

  private final ChangingScope scope = new ChangingScope(TestObjects.ORG);
  private final Catalog catalog;

  public Increments(Catalog catalog) {
    this.catalog = catalog;
  }

  /** Repeatedly removes a few random objects and adds them back, comparing the rows each time. */
  public static void assertEqualToNewComputations(
      Catalog catalog, List<ModelObject> all, Random random) {
    Increments increments = new Increments(catalog);
    increments.check(all);
    for (int step = 0; step < STEPS && !all.isEmpty(); step++) {
      List<ModelObject> fewer = new ArrayList<>(all);
      for (int count = 1 + random.nextInt(3 + all.size() / 100);
          count > 0 && !fewer.isEmpty();
          count--) {
        fewer.remove(random.nextInt(fewer.size()));
      }
      increments.check(fewer);
    }
    increments.check(all);
  }

  /** Updates the computation to these objects, and compares. */
  public void check(List<ModelObject> objects) {
    People people =
        People.of(
            catalog,
            TestObjects.only(Account.class, objects),
            TestObjects.only(TeamChange.class, objects));
    Map<Fact, Integer> surplus = new HashMap<>();
    scope.update(catalog, people, objects).forEach(row -> surplus.merge(row, 1, Integer::sum));
    new ChangingScope(TestObjects.ORG)
        .update(catalog, people, objects)
        .forEach(row -> surplus.merge(row, -1, Integer::sum));
    surplus.values().removeIf(count -> count == 0);
    assertThat(surplus).as("rows that are too many (1) or missing (-1)").isEmpty();
  }

  /** Returns how many checks updated the computation incrementally. */
  public int continued() {
    return scope.continued();
  }
}
