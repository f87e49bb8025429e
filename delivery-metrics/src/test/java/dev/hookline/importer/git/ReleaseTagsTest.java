package dev.hookline.importer.git;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.DeliveryFacts;
import dev.hookline.facts.TestCatalogs;
import dev.hookline.facts.TestObjects;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.people.People;
import dev.hookline.facts.row.ChangeFact;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.lib.PersonIdent;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports clones that are tagged like well-known projects, and checks which tag ships what. */
class ReleaseTagsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      v0.1.5 v0.1.6 .. tokio-1.52.0 tokio-util-0.7.1 tokio-macros-2.6.0 tokio-1.53.1 tokio-util-0.7.2 | | tokio-1.52.0 tokio-1.53.1
      before_ftp_statemachine curl-8_5_0 tiny-curl-8_4_0 rc-8_17_0-1 rc-8_17_0-2 rc-8_17_0-3 curl-8_17_0 | | curl-8_5_0 curl-8_17_0
      v4.5.0 v5.0.0-beta.1 create-vite@5.0.0 plugin-legacy@5.0.0 v5.0.0 | | v4.5.0 v5.0.0
      v4.5.0 v5.0.0-beta.1 create-vite@5.0.0 v5.0.0 | "v*"                | v4.5.0 v5.0.0
      v4.5.0 v5.0.0-beta.1 create-vite@5.0.0 v5.0.0 | ["v*", "v*-beta*"] | v4.5.0 v5.0.0-beta.1 v5.0.0
      """)
  void onlyTheReleasesShipChanges(String tags, String pattern, String releases) throws Exception {
    // Each tag is on its own commit, a day after the previous one. Two dots stand for five years.
    createClone(tags.split(" ", -1));
    Catalog catalog =
        pattern == null
            ? Catalog.DEFAULT
            : TestCatalogs.parse("deployments: [{by: tag, pattern: " + pattern + "}]");

    List<ChangeFact> changes =
        DeliveryFacts.compute(
                "acme",
                catalog,
                People.of(catalog, List.of(), List.of()),
                TestObjects.newest(Imported.from(directory).objects()))
            .changes();

    assertThat(
            changes.stream()
                .sorted(Comparator.comparing(ChangeFact::mergedAt))
                .map(change -> change.deployment().deploymentId())
                .filter(Objects::nonNull)
                .distinct())
        .containsExactly(releases.split(" ", -1));
  }

  private void createClone(String[] tags) throws GitAPIException {
    Instant at = Instant.parse("2018-01-01T00:00:00Z");
    try (Git git = Git.init().setDirectory(directory.toFile()).setInitialBranch("main").call()) {
      for (String tag : tags) {
        if (tag.equals("..")) {
          at = at.plus(Duration.ofDays(5 * 365));
          continue;
        }
        at = at.plus(Duration.ofDays(1));
        PersonIdent author = new PersonIdent("Ada", "ada@example.com", at, ZoneOffset.UTC);
        git.commit()
            .setMessage("Work for " + tag)
            .setAuthor(author)
            .setCommitter(author)
            .setSign(false)
            .call();
        git.tag().setName(tag).setTagger(author).setMessage(tag).setSigned(false).call();
      }
    }
  }
}
