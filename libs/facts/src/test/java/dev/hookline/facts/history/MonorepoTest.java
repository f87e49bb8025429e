package dev.hookline.facts.history;

import static dev.hookline.facts.history.BuiltHistory.sha;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.row.ChangeFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A busy monorepo. To measure it, add {@code -DpullRequests=100000 -Dtest.heap=-Xmx1g}. */
class MonorepoTest {

  private static final int SERVICES = 50;

  /** In each round, every service gets five pull requests and then a deployment. */
  private static final int ROUND = 5 * SERVICES;

  @Test
  void linksEachPullRequestToTheNextDeploymentOfItsService() {
    int pullRequests = Integer.getInteger("pullRequests", 2000) / ROUND * ROUND;
    BuiltHistory history = new BuiltHistory();
    for (long i = 0; i < pullRequests; i++) {
      String path = service(i) + "/file";
      history.push("topic-" + (i + 1), "", sha(2 * i + 1), path);
      history.merge(i + 1, sha(2 * i), sha(2 * i + 1), sha(2 * i + 2));
      history.push("main", sha(2 * i), sha(2 * i + 2), path);
      if (deployment(i) == i) {
        history.deploy(i, "production-" + service(i), sha(2 * i + 2));
      }
    }

    long start = System.nanoTime();
    List<ChangeFact> changes = history.changes(catalog());
    System.out.println(
        pullRequests + " pull requests took " + (System.nanoTime() - start) / 1_000_000 + " ms");

    assertThat(changes).hasSize(pullRequests);
    for (ChangeFact change : changes) {
      long index = Long.parseLong(change.id()) - 1;
      assertThat(change.services()).containsExactly(service(index));
      assertThat(change.deploymentId()).isEqualTo(Long.toString(deployment(index)));
    }
  }

  private static String service(long index) {
    return "service-" + index % SERVICES;
  }

  /** Returns the index of the service's last pull request in the round, which is deployed. */
  private static long deployment(long index) {
    return index / ROUND * ROUND + ROUND - SERVICES + index % SERVICES;
  }

  private static Catalog catalog() {
    Map<String, Object> services = new HashMap<>();
    for (int i = 0; i < SERVICES; i++) {
      services.put(
          service(i),
          Map.of(
              "repository",
              "acme/shop",
              "path",
              service(i) + "/",
              "environment",
              "production-" + service(i)));
    }
    return Catalog.of(Map.of("services", services));
  }
}
