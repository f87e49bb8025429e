package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.catalog.Catalog;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class FetchedCommitsTest {
  private static final Instant AT = Instant.parse("2026-01-05T10:00:00Z");
  private static final String FETCHED = Push.FETCHED_COMMITS_PREFIX + "push";

  @Test
  void fetchedCommitsThatArriveInTwoInsertsReplaceATruncatedList() {
    Increments increments = new Increments(Catalog.DEFAULT);
    List<ModelObject> objects = new ArrayList<>();
    objects.add(new Repository(origin("push"), 1, "acme/shop", "main"));
    objects.add(
        new Push(
            origin("push"),
            1,
            "main",
            false,
            true,
            AT,
            "c0",
            "c8",
            false,
            false,
            false,
            false,
            "7",
            false,
            8));
    objects.addAll(commits("push", 4, 8));
    increments.check(objects);

    objects.addAll(commits(FETCHED, 1, 4));
    increments.check(objects);
    objects.addAll(commits(FETCHED, 5, 8));
    increments.check(objects);

    assertThat(increments.continued()).isEqualTo(2);
  }

  private static List<Commit> commits(String eventId, int first, int last) {
    return IntStream.rangeClosed(first, last)
        .mapToObj(
            number ->
                new Commit(
                    origin(eventId),
                    1,
                    "c" + number,
                    number,
                    "main",
                    true,
                    AT,
                    true,
                    AT,
                    "ada",
                    false,
                    "Change " + number,
                    List.of(),
                    List.of(),
                    Mentions.NONE))
        .toList();
  }

  private static Origin origin(String eventId) {
    return new Origin(TestObjects.ORG, "github", eventId, 1);
  }
}
