package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.PullRequestFact;
import dev.hookline.model.Account;
import dev.hookline.model.ModelObject;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the delivery rules with what git says about public repositories. */
@Tag("bulk")
class RealHistoriesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "backports",
        "fork-fix-into-two-branches",
        "git-flow",
        "monorepo",
        "release-branches-with-merges",
        "squash-merges"
      })
  void findsTheDeploymentsThatGitFindsInAnyOrder(String name) throws IOException {
    Path folder =
        Path.of(Checkout.root().toString(), "delivery-metrics/src/test/resources/histories", name);
    Path file = folder.resolve("catalog.yaml");
    Catalog catalog = TestCatalogs.parse(Files.exists(file) ? Files.readString(file) : "");
    List<ModelObject> objects =
        new ArrayList<>(
            TestObjects.of(TestObjects.readHistory(folder.resolve("events.ndjson.gz"))));
    People people = People.of(catalog, TestObjects.only(Account.class, objects), List.of());

    DeliveryFacts facts = DeliveryFacts.compute(TestObjects.ORG, catalog, people, objects);

    Map<String, String> deployedAt = new HashMap<>();
    for (PullRequestFact row : facts.pullRequests()) {
      Instant at = row.deployment().deployedAt();
      deployedAt.put(
          Long.toString(row.number()), at == null ? "" : Long.toString(at.getEpochSecond()));
    }
    List<List<String>> truth =
        Files.readAllLines(folder.resolve("truth.csv")).stream()
            .map(line -> List.of(line.split(",", -1)))
            .toList();
    int number = truth.get(0).indexOf("number");
    int expected = truth.get(0).indexOf("deployed_at");
    List<String> wrong =
        truth.stream()
            .skip(1)
            .filter(row -> !row.get(expected).equals(deployedAt.get(row.get(number))))
            .map(row -> row.get(number))
            .toList();
    System.out.printf(
        "%s: of %d pull requests, these differ from git: %s%n", name, truth.size() - 1, wrong);
    assertThat(wrong).hasSizeLessThanOrEqualTo((truth.size() - 1) * 2 / 100);
    assertThat(facts.changes())
        .filteredOn(row -> row.leadTime().leadSeconds() != null)
        .isNotEmpty()
        .filteredOn(row -> row.leadTime().codingSeconds() != null)
        .allSatisfy(RealHistoriesTest::assertPartsAddUp);

    Collections.shuffle(objects, new Random(1));
    assertThat(Set.copyOf(DeliveryFacts.compute(TestObjects.ORG, catalog, people, objects).all()))
        .isEqualTo(Set.copyOf(facts.all()));
    Increments increments = new Increments(catalog);
    increments.check(objects.subList(objects.size() / 50, objects.size()));
    increments.check(objects);
  }

  private static void assertPartsAddUp(ChangeFact row) {
    List<Long> parts =
        Stream.of(
                row.leadTime().codingSeconds(),
                row.leadTime().pickupSeconds(),
                row.leadTime().reviewSeconds(),
                row.leadTime().deploySeconds())
            .toList();
    assertThat(parts).allMatch(seconds -> seconds >= 0);
    assertThat(parts.stream().mapToLong(Long::longValue).sum())
        .isEqualTo(row.leadTime().leadSeconds());
  }
}
