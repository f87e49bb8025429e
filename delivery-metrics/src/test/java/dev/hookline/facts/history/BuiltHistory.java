package dev.hookline.facts.history;

import dev.hookline.facts.DeliveryFacts;
import dev.hookline.facts.TestObjects;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.ChangeFact;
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

/**
 * Builds the objects of acme/shop directly, for histories that are huge or that git would refuse.
 */
final class BuiltHistory {

  private static final long REPO_ID = 1;

  private final List<ModelObject> objects = new ArrayList<>();
  private Instant now = Instant.parse("2024-01-01T00:00:00Z");

  BuiltHistory() {
    objects.add(new Repository(nextEvent(), REPO_ID, "acme/shop", "main"));
  }

  /** Returns a commit hash that stands for a number. */
  static String sha(long number) {
    String digits = Long.toHexString(number);
    return "c" + "0".repeat(39 - digits.length()) + digits;
  }

  static List<ChangeFact> changes(Catalog catalog, List<ModelObject> objects) {
    People people = People.of(catalog, List.of(), List.of());
    return DeliveryFacts.compute(TestObjects.ORG, catalog, people, objects).changes();
  }

  List<ModelObject> objects() {
    return objects;
  }

  List<ChangeFact> changes(Catalog catalog) {
    return changes(catalog, objects);
  }

  /** Pushes one commit that changes one file. An empty {@code before} creates the branch. */
  void push(String branch, String before, String after, String path) {
    Origin event = nextEvent();
    boolean isMain = branch.equals("main");
    objects.add(
        new Push(
            event,
            REPO_ID,
            branch,
            false,
            isMain,
            now,
            before,
            after,
            before.isEmpty(),
            false,
            false,
            false,
            "7",
            false,
            1));
    objects.add(
        new Commit(
            event,
            REPO_ID,
            after,
            1,
            branch,
            isMain,
            now,
            true,
            now,
            "mira",
            false,
            "Change",
            List.of(path),
            List.of(),
            Mentions.NONE));
  }

  /** Opens a pull request of the branch topic-NUMBER, and merges it into main. */
  void merge(long number, String base, String head, String mergeCommit) {
    Origin opened = nextEvent();
    Instant createdAt = now;
    PullRequest request =
        new PullRequest(
            nextEvent(),
            REPO_ID,
            number,
            number,
            "Change " + number,
            "7",
            "mira",
            false,
            "merged",
            false,
            createdAt,
            now,
            now,
            mergeCommit,
            REPO_ID,
            "topic-" + number,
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
    objects.add(
        new PullRequestChange(
            opened, REPO_ID, number, number, createdAt, "opened", "open", false, head, "main",
            base));
    objects.add(PullRequestChange.of(request, now, "closed"));
  }

  void deploy(long id, String environment, String sha) {
    objects.add(
        new DeploymentStatus(
            nextEvent(),
            REPO_ID,
            Long.toString(id),
            id,
            "success",
            now,
            environment,
            true,
            false,
            sha,
            "main",
            List.of(),
            now,
            "",
            null,
            "",
            ""));
  }

  private Origin nextEvent() {
    now = now.plusSeconds(60);
    return new Origin(TestObjects.ORG, "github", "event-" + objects.size(), 1);
  }
}
