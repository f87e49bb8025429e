package dev.hookline.facts.history;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.TestCatalogs;
import dev.hookline.facts.TestObjects;
import dev.hookline.facts.catalog.Catalog;
import dev.hookline.facts.history.RandomHistory.Team;
import dev.hookline.facts.row.ChangeFact;
import dev.hookline.model.Commit;
import dev.hookline.model.Mentions;
import dev.hookline.model.ModelObject;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.jgit.internal.storage.dfs.DfsRepositoryDescription;
import org.eclipse.jgit.internal.storage.dfs.InMemoryRepository;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the links computed from webhooks with git's real ancestry, for random histories. */
@Tag("bulk")
class GitOracleTest {

  private static final int STEPS = 120;
  private static final Catalog BY_TAG = TestCatalogs.parse("deployments: [{by: tag}]");

  /**
   * Statistics about the links of pull requests. A pull request that is wrongly shown as not
   * deployed counts as differing from git.
   */
  private static final class Counts {
    int byCommit;
    int byTime;
    int pullRequests;
    int differFromGit;

    double shareByCommit() {
      return (double) byCommit / (byCommit + byTime);
    }

    double shareDifferent() {
      return (double) differFromGit / pullRequests;
    }

    @Override
    public String toString() {
      return "%d pull requests, %d linked by commit, %d by time, %d differ from git"
          .formatted(pullRequests, byCommit, byTime, differFromGit);
    }
  }

  private final Map<String, Counts> counts = new TreeMap<>();

  @Test
  void noLinkByCommitIsWrongAndRealParentsGiveGitsAnswer() throws IOException {
    compare(8);
  }

  /** Checks the histories with the first seeds, and prints the counts of their links. */
  void compare(int histories) throws IOException {
    for (int seed = 0; seed < histories; seed++) {
      Team team = seed % 2 == 0 ? Team.TRUNK : Team.RELEASES;
      try (Repository repository = new InMemoryRepository(new DfsRepositoryDescription("shop"))) {
        RandomHistory history = RandomHistory.generate(repository, team, seed, STEPS);
        compareOnGitHub(history, history.noteUnreportedMerges(), team, seed);
        compareOnGitLab(history, team, seed);
      } catch (RuntimeException e) {
        throw new AssertionError("seed %d: %s".formatted(seed, e), e);
      }
    }
    counts.forEach((input, count) -> System.out.println(input + ": " + count));
    assertThat(countsOf("TRUNK, all webhooks").shareByCommit()).isGreaterThanOrEqualTo(0.95);
    assertThat(countsOf("TRUNK on GitLab, all webhooks").shareByCommit())
        .isGreaterThanOrEqualTo(0.95);
    for (Team team : Team.values()) {
      assertThat(countsOf(team + " on GitLab, all webhooks").shareDifferent()).isLessThan(0.005);
      assertThat(countsOf(team + ", all webhooks").shareDifferent()).isLessThan(0.005);
      assertThat(countsOf(team + ", lost pushes").shareDifferent()).isLessThan(0.02);
      assertThat(countsOf(team + ", lost pushes").byTime).isPositive();
      assertThat(countsOf(team + ", lost pushes, fetched").shareByCommit()).isGreaterThan(0.99);
    }
  }

  private void compareOnGitLab(RandomHistory history, Team team, int seed) throws IOException {
    List<ModelObject> webhooks = new ArrayList<>(TestObjects.of(GitLab.deliveriesOf(history)));
    Collections.shuffle(webhooks, new Random(seed));
    Oracle oracle = history.oracle();
    check(oracle, seed, team + " on GitLab, all webhooks", pullRequests(Catalog.DEFAULT, webhooks));
    List<ModelObject> incomplete = loseEveryTenthPush(webhooks);
    check(
        oracle, seed, team + " on GitLab, lost pushes", pullRequests(Catalog.DEFAULT, incomplete));
  }

  private void compareOnGitHub(RandomHistory history, List<Long> unreported, Team team, int seed) {
    Oracle oracle = history.oracle();
    List<ModelObject> webhooks = new ArrayList<>(TestObjects.of(history.deliveries()));
    List<ChangeFact> inOrder = pullRequests(Catalog.DEFAULT, webhooks);
    check(oracle, seed, team + ", all webhooks", inOrder);

    Collections.shuffle(webhooks, new Random(seed));
    assertThat(pullRequests(Catalog.DEFAULT, webhooks)).as("seed %d", seed).isEqualTo(inOrder);
    assertThat(links(pullRequests(BY_TAG, webhooks))).as("seed %d", seed).isEqualTo(links(inOrder));

    List<ModelObject> incomplete = loseEveryTenthPush(webhooks);
    check(oracle, seed, team + ", lost pushes", pullRequests(Catalog.DEFAULT, incomplete));
    check(oracle, seed, team + ", lost pushes, fetched", fetchAsTheWorker(history, incomplete));

    history.commits().forEach(commit -> incomplete.add(withParents(commit)));
    List<ChangeFact> exact = pullRequests(Catalog.DEFAULT, incomplete);
    check(oracle, seed, team + ", lost pushes, all parents", exact);
    // Only a push shows an unreported merge, and that push may be lost.
    SortedMap<Long, String> links = links(exact);
    SortedMap<Long, String> expected = oracle.firstDeployments();
    expected.keySet().removeIf(number -> unreported.contains(number) && !links.containsKey(number));
    assertThat(links).as("seed %d", seed).isEqualTo(expected);
    Set<Long> live = oracle.pullRequestsIn(oracle.deployments().size());
    live.retainAll(expected.keySet());
    assertThat(exact)
        .as("seed %d", seed)
        .extracting(row -> row.deployment().linkMethod())
        .doesNotContain("time");
    assertThat(exact.stream().filter(row -> row.liveness().isLive()).map(ChangeFact::number))
        .as("live with seed %d", seed)
        .containsExactlyInAnyOrderElementsOf(live);
  }

  /**
   * Asserts that each certain link points to a deployment that really contains the change, and
   * updates the statistics.
   */
  private void check(Oracle oracle, int seed, String input, List<ChangeFact> pullRequests) {
    Counts count = countsOf(input);
    for (ChangeFact row : pullRequests) {
      if ("commit".equals(row.deployment().linkMethod())) {
        count.byCommit++;
        assertThat(oracle.pullRequestsIn(deploymentOf(row)))
            .as("deployment %d with seed %d, %s", deploymentOf(row), seed, input)
            .contains(row.number());
      } else if ("time".equals(row.deployment().linkMethod())) {
        count.byTime++;
      }
    }
    Map<Long, String> links = links(pullRequests);
    oracle
        .firstDeployments()
        .forEach(
            (number, deployment) -> {
              count.pullRequests++;
              count.differFromGit += deployment.equals(links.get(number)) ? 0 : 1;
            });
  }

  private Counts countsOf(String input) {
    return counts.computeIfAbsent(input, unused -> new Counts());
  }

  private static List<ModelObject> loseEveryTenthPush(List<ModelObject> shuffled) {
    List<Push> pushes = TestObjects.only(Push.class, shuffled);
    Set<String> lostEvents =
        pushes.subList(0, pushes.size() / 10).stream()
            .map(push -> push.origin().eventId())
            .collect(Collectors.toSet());
    List<ModelObject> rest = new ArrayList<>(shuffled);
    rest.removeIf(
        object ->
            (object instanceof Push || object instanceof Commit)
                && lostEvents.contains(object.origin().eventId()));
    return rest;
  }

  /**
   * Simulates the worker's fetching of real parents. For each deployment with a guessed link, it
   * adds the parents back to the merge of the oldest change with such a link, and repeats until no
   * further deployment has a guessed link.
   */
  private static List<ChangeFact> fetchAsTheWorker(
      RandomHistory history, List<ModelObject> webhooks) {
    List<ModelObject> objects = new ArrayList<>(webhooks);
    Map<Integer, Instant> fetched = new HashMap<>();
    while (true) {
      List<ChangeFact> rows = pullRequests(Catalog.DEFAULT, objects);
      Map<Integer, Instant> wanted = new HashMap<>();
      rows.stream()
          .filter(
              row ->
                  "time".equals(row.deployment().linkMethod())
                      && !fetched.containsKey(deploymentOf(row)))
          .forEach(row -> wanted.putIfAbsent(deploymentOf(row), row.mergedAt()));
      if (wanted.isEmpty()) {
        return rows;
      }
      fetched.putAll(wanted);
      wanted.forEach(
          (id, since) ->
              history.ancestors(history.oracle().deployments().get(id - 1)).stream()
                  .map(GitOracleTest::withParents)
                  .filter(commit -> !commit.pushedAt().isBefore(since))
                  .forEach(objects::add));
    }
  }

  /** Returns a commit as the worker sends it: with its parents, in an event without a push. */
  private static Commit withParents(RevCommit commit) {
    return new Commit(
        new Origin(TestObjects.ORG, "github", "parents", 1),
        RandomHistory.REPO_ID,
        commit.name(),
        1,
        "",
        false,
        commit.getCommitterIdent().getWhenAsInstant(),
        true,
        commit.getAuthorIdent().getWhenAsInstant(),
        commit.getAuthorIdent().getName(),
        false,
        commit.getShortMessage(),
        List.of(),
        Stream.of(commit.getParents()).map(ObjectId::name).toList(),
        Mentions.parse(commit.getFullMessage()));
  }

  /** Returns the merged pull requests, in the order of their merges. */
  private static List<ChangeFact> pullRequests(Catalog catalog, List<ModelObject> objects) {
    return BuiltHistory.changes(catalog, objects).stream()
        .filter(row -> row.number() != null)
        .toList();
  }

  private static int deploymentOf(ChangeFact row) {
    return Integer.parseInt(requireNonNull(row.deployment().deploymentId()));
  }

  /** Returns the id of each pull request's deployment. The tag v7 stands for deployment 7. */
  private static SortedMap<Long, String> links(List<ChangeFact> pullRequests) {
    SortedMap<Long, String> links = new TreeMap<>();
    for (ChangeFact row : pullRequests) {
      String id = requireNonNullElse(row.deployment().deploymentId(), Oracle.NOT_DEPLOYED);
      links.put(requireNonNull(row.number()), id.startsWith("v") ? id.substring(1) : id);
    }
    return links;
  }
}
