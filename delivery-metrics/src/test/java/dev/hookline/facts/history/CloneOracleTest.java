package dev.hookline.facts.history;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.TestObjects;
import dev.hookline.facts.TestObjects.Delivery;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Repository;
import dev.hookline.model.Tag;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.revwalk.RevCommit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the links computed from an imported clone with the output of {@code git tag --contains}.
 */
@org.junit.jupiter.api.Tag("bulk")
class CloneOracleTest {

  private static final Origin GIT = new Origin(TestObjects.ORG, "git", "import", 1);

  private final List<ModelObject> objects = new ArrayList<>();
  private final Map<String, RevCommit> commits = new HashMap<>();
  private final Map<String, String> firstTags = new HashMap<>();

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 3, 4, 5})
  void agreesWithGitAloneAndCountsNothingTwiceBesideWebhooks(int seed) throws IOException {
    try (InMemoryRepository repository =
        new InMemoryRepository(new DfsRepositoryDescription("shop"))) {
      RandomHistory history = RandomHistory.generate(repository, seed, 200);
      GitRepository git = new GitRepository(repository);
      read(git);
      Collections.shuffle(objects, new Random(seed));
      assertAgreesWithGit();
      List<Delivery> all = history.deliveries();
      objects.addAll(TestObjects.of(all.subList(all.size() / 2, all.size())));
      assertNothingCountsTwice(git, history.oracle());
    }
  }

  private void assertAgreesWithGit() {
    List<ChangeFact> changes = BuiltHistory.changes(Catalog.DEFAULT, objects);
    assertThat(changes)
        .extracting(ChangeFact::sha)
        .containsExactlyInAnyOrderElementsOf(
            commits.values().stream()
                .filter(commit -> commit.getParentCount() < 2)
                .map(RevCommit::name)
                .toList());
    // A cherry-pick keeps the subject, and ships its original.
    Map<String, Long> uses =
        commits.values().stream()
            .collect(Collectors.groupingBy(RevCommit::getShortMessage, Collectors.counting()));
    assertThat(changes.stream().filter(change -> uses.get(change.title()) == 1))
        .hasSizeGreaterThan(30)
        .allSatisfy(
            change ->
                assertThat(change.deployment().deploymentId())
                    .isEqualTo(firstTags.get(change.sha())));
  }

  private void assertNothingCountsTwice(GitRepository git, Oracle oracle) throws IOException {
    List<ChangeFact> changes = BuiltHistory.changes(Catalog.DEFAULT, objects);
    Set<String> provided = new HashSet<>();
    for (ChangeFact change : changes) {
      RevCommit merge = commits.get(change.sha());
      if (change.repository().source().equals("github") && change.counted() && merge != null) {
        // A hotfix that starts on a release branch also brings the changes of that branch.
        List<RevCommit> notItsOwn = new ArrayList<>(List.of(merge.getParent(0)));
        oracle.mergedTopics().stream()
            .filter(topic -> topic.isHotfix && merge.equals(topic.mergeCommit))
            .forEach(topic -> notItsOwn.add(topic.start));
        git.log(merge, notItsOwn).forEach(commit -> provided.add(commit.name()));
      }
    }
    assertThat(provided).isNotEmpty();
    assertThat(
            changes.stream()
                .filter(one -> one.repository().source().equals("git") && one.counted()))
        .hasSizeGreaterThan(10)
        .extracting(ChangeFact::sha)
        .doesNotContainAnyElementsOf(provided);
  }

  private void read(GitRepository git) throws IOException {
    objects.add(new Repository(GIT, 9, "acme/shop", RandomHistory.MAIN));
    Instant taggedAt = Instant.EPOCH;
    for (int i = 1; git.find("refs/tags/v" + i) != null; i++) {
      RevCommit tagged = git.find("refs/tags/v" + i);
      Instant committedAt = tagged.getCommitterIdent().getWhenAsInstant();
      taggedAt = Collections.max(List.of(taggedAt, committedAt)).plusSeconds(1);
      objects.add(new Tag(GIT, 9, "v" + i, tagged.name(), taggedAt));
      for (RevCommit commit : git.log(tagged, List.of())) {
        commits.put(commit.name(), commit);
        firstTags.putIfAbsent(commit.name(), "v" + i);
      }
    }
    List<RevCommit> main = git.log(git.find("refs/heads/" + RandomHistory.MAIN), List.of());
    main.forEach(commit -> commits.put(commit.name(), commit));
    commits.values().forEach(commit -> objects.add(object(commit, main.contains(commit))));
  }

  private static Commit object(RevCommit commit, boolean isOnMain) {
    return new Commit(
        GIT,
        9,
        commit.name(),
        1,
        isOnMain ? RandomHistory.MAIN : "",
        isOnMain,
        commit.getCommitterIdent().getWhenAsInstant(),
        true,
        commit.getAuthorIdent().getWhenAsInstant(),
        "mira",
        false,
        commit.getShortMessage(),
        List.of(),
        Stream.of(commit.getParents()).map(ObjectId::name).toList(),
        Mentions.parse(commit.getFullMessage()));
  }
}
