package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.model.Commit;
import dev.hookline.model.DeploymentStatus;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Participants;
import dev.hookline.model.PullRequest;
import dev.hookline.model.PullRequestChange;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Computes a very large history, to catch rules that take quadratic time or recurse deeply. */
@Tag("bulk")
class LargeMonorepoTest {
  private static final int PULL_REQUESTS = Integer.getInteger("pullRequests", 20_000);
  private static final int SERVICES = 50;
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final List<ModelObject> objects = new ArrayList<>();

  @Test
  void eachChangeIsDeliveredByTheNextDeploymentOfItsService() {
    StringBuilder yaml = new StringBuilder("services:\n");
    for (int i = 0; i < SERVICES; i++) {
      yaml.append(
          "  s" + i + ": {repository: acme/all, path: s" + i + ", environment: prod-" + i + "}\n");
    }
    Catalog catalog = TestCatalogs.parse(yaml.toString());
    objects.add(new Repository(origin("repository"), 1, "acme/all", "main"));
    for (int number = 1; number <= PULL_REQUESTS; number++) {
      mergeAndDeploy(number);
    }

    DeliveryFacts facts =
        DeliveryFacts.compute("acme", catalog, People.of(catalog, List.of(), List.of()), objects);

    assertThat(facts.changes())
        .hasSize(PULL_REQUESTS)
        .allMatch(
            row ->
                row.counted()
                    && row.ids().id().equals(row.deployment().deploymentId())
                    && row.services().size() == 1);
    assertThat(facts.deployments())
        .hasSize(PULL_REQUESTS)
        .allMatch(
            row -> row.counted() && !row.stability().failed() && row.rollout().changes() == 1);
  }

  private void mergeAndDeploy(int number) {
    Instant opened = START.plusSeconds(60L * number);
    Instant merged = opened.plusSeconds(20);
    int service = number % SERVICES;
    String base = "merge" + (number - 1);
    String head = "head" + number;
    String merge = "merge" + number;
    push("branch" + number, "", head, opened, service);
    push("main", base, merge, merged, service);
    PullRequest request =
        new PullRequest(
            origin(merge),
            1,
            number,
            number,
            "Change " + number,
            "7",
            "ada",
            false,
            "merged",
            false,
            opened,
            merged,
            merged,
            merge,
            1,
            "branch" + number,
            head,
            "main",
            base,
            null,
            null,
            null,
            "",
            Mentions.NONE,
            List.of(),
            Participants.UNKNOWN);
    objects.add(request);
    objects.add(PullRequestChange.of(request, merged, "closed"));
    objects.add(
        new DeploymentStatus(
            origin(merge),
            1,
            Integer.toString(number),
            number,
            "success",
            merged.plusSeconds(20),
            "prod-" + service,
            false,
            false,
            merge,
            "main",
            List.of(),
            merged,
            "",
            null,
            "",
            ""));
  }

  private void push(String branch, String before, String sha, Instant at, int service) {
    boolean isDefault = branch.equals("main");
    objects.add(
        new Push(
            origin(sha),
            1,
            branch,
            false,
            isDefault,
            at,
            before,
            sha,
            before.isEmpty(),
            false,
            false,
            false,
            "7",
            false,
            1));
    objects.add(
        new Commit(
            origin(sha),
            1,
            sha,
            1,
            branch,
            isDefault,
            at,
            true,
            at,
            "ada",
            false,
            "Change",
            List.of("s" + service + "/file"),
            List.of(),
            Mentions.NONE));
  }

  private static Origin origin(String eventId) {
    return new Origin("acme", "github", eventId, 1);
  }
}
