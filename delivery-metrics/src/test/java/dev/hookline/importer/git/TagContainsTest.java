package dev.hookline.importer.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.DeliveryFacts;
import dev.hookline.facts.TestObjects;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.history.RandomHistory;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.model.ModelObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the whole path of import, provider and facts against {@code git tag --contains}. */
@Tag("bulk")
class TagContainsTest {

  @Test
  void eachCommitIsDeployedByTheFirstTagThatContainsIt(@TempDir Path home) throws Exception {
    for (int seed = 0; seed < Integer.getInteger("histories", 1); seed++) {
      Path directory = home.resolve(seed + ".git");
      try (Repository repository = FileRepositoryBuilder.create(directory.toFile())) {
        repository.create(/* bare= */ true);
        RandomHistory.generate(repository, seed, 200);
      }
      compare(directory);
    }
  }

  private static void compare(Path directory) throws IOException, InterruptedException {
    List<ModelObject> objects = TestObjects.newest(Imported.from(directory).objects());
    People people = People.of(Catalog.DEFAULT, List.of(), List.of());
    Map<String, ChangeFact> changes = new HashMap<>();
    DeliveryFacts.compute("acme", Catalog.DEFAULT, people, objects)
        .changes()
        .forEach(change -> assertThat(changes.put(change.sha(), change)).isNull());
    assertThat(changes.keySet())
        .containsExactlyInAnyOrderElementsOf(
            git(directory, "rev-list", "--no-merges", "main", "--tags"));

    List<String> titles = changes.values().stream().map(ChangeFact::title).toList();
    // Skip cherry-picks and their originals, which are recognized by having the same title.
    List<ChangeFact> compared =
        changes.values().stream()
            .filter(change -> Collections.frequency(titles, change.title()) == 1)
            .toList();
    assertThat(compared).hasSizeGreaterThan(20);
    for (ChangeFact change : compared) {
      List<String> tags =
          git(
              directory,
              "tag",
              "--contains",
              change.sha(),
              "--sort=creatordate",
              "--format=%(creatordate:unix) %(refname:short)");
      Instant deployedAt = change.deployment().deployedAt();
      if (deployedAt == null) {
        assertThat(tags).as("%s in %s", change, directory).isEmpty();
      } else {
        String time = deployedAt.getEpochSecond() + " ";
        assertThat(tags)
            .as("%s in %s", change, directory)
            .contains(time + change.deployment().deploymentId())
            .first()
            .asString()
            .startsWith(time);
      }
    }
  }

  private static List<String> git(Path directory, String... arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of("git", "--git-dir=" + directory));
    command.addAll(List.of(arguments));
    Process git = new ProcessBuilder(command).redirectErrorStream(true).start();
    String output = new String(git.getInputStream().readAllBytes(), UTF_8);
    assertThat(git.waitFor()).as(output).isZero();
    return output.lines().toList();
  }
}
