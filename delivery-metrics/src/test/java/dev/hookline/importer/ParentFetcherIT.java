package dev.hookline.importer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.factstore.FactStore;
import dev.hookline.importer.github.ParentFetcher;
import dev.hookline.reconciler.fake.ApiDescriptions;
import dev.hookline.simulator.organisation.SimulatedCommit;
import dev.hookline.simulator.organisation.SimulatedPullRequest;
import dev.hookline.simulator.organisation.SimulatedPullRequest.MergeMethod;
import dev.hookline.simulator.organisation.SimulatedRepository;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests that ancestors fetched from the fake GitHub replace guesses in the facts. */
class ParentFetcherIT extends SmallOrganisation {
  private final List<OutgoingDelivery> accepted = new ArrayList<>();

  @Test
  void realParentsTurnAGuessIntoAFactAndChangeNothingElse() {
    push(shop, daysAgo(30));
    push(shop, daysAgo(20));
    deploy(shop, daysAgo(19));
    mergeBeforeALostPush(shop, daysAgo(9));
    updateFacts();
    String changes =
        "SELECT * EXCEPT (link_method, is_certainly_live) FROM v_changes WHERE org = '%s' ORDER BY id"
            .formatted(org);
    List<String> changesBefore = database.lines(changes);
    assertThat(linkMethods()).containsExactly("time");
    api.pageSize = 2;

    ParentFetcher fetcher = fetcher(accepted::add);
    fetcher.run();
    int requests = api.requests.get();
    fetcher.run();
    assertThat(api.requests).as("while the job is behind").hasValue(requests);
    fetcher(accepted::add).run();
    assertThat(accepted).as("after a restart").hasSize(2);
    assertThat(accepted.get(1).identity()).isEqualTo(accepted.get(0).identity());
    updateFacts();

    assertThat(linkMethods()).containsExactly("commit");
    assertThat(database.lines(changes)).isEqualTo(changesBefore);
    String certainlyLive = "SELECT DISTINCT is_certainly_live FROM v_changes WHERE org = '%s'";
    assertThat(database.lines(certainlyLive.formatted(org))).containsExactly("true");
    assertThat(ApiDescriptions.restViolations(api.exchanges)).isEmpty();
  }

  @Test
  void aNewGuessIsFoundAfterARoundWithoutGuesses() {
    push(shop, daysAgo(20));
    deploy(shop, daysAgo(19));
    updateFacts();
    ParentFetcher fetcher = fetcher(accepted::add);
    fetcher.run();
    assertThat(accepted).isEmpty();

    mergeBeforeALostPush(shop, daysAgo(9));
    updateFacts();
    fetcher.run();

    assertThat(accepted).hasSize(1);
  }

  @Test
  void aDeployedTopicBranchGetsItsRealStart() {
    push(shop, daysAgo(20));
    deploy(shop, daysAgo(19));
    merge(shop, daysAgo(9));
    SimulatedCommit fix = shop.commit(ada, daysAgo(8), "Fix.java");
    shop.push(ada, daysAgo(8), "hotfix/cart", fix);
    shop.deploy(daysAgo(7), "production", fix.sha(), "hotfix/cart").status(daysAgo(7), "success");
    updateFacts();
    assertThat(linkMethods()).containsExactly("\\N");

    fetcher(accepted::add).run();
    updateFacts();

    assertThat(linkMethods()).containsExactly("commit");
  }

  @Test
  void aHiddenRepositoryIsTriedAgainAndACommitThatIsGoneIsNot() {
    SimulatedRepository search = acme.repository("search");
    for (SimulatedRepository repository : List.of(shop, search)) {
      push(repository, daysAgo(20));
      deploy(repository, daysAgo(19));
      mergeBeforeALostPush(repository, daysAgo(9));
    }
    updateFacts();
    api.fault =
        request -> {
          boolean isRefused =
              request.path().contains("/shop") || request.path().endsWith("/commits");
          request.status(isRefused ? 404 : 200);
          return isRefused;
        };

    ParentFetcher fetcher = fetcher(accepted::add);
    fetcher.run();
    assertThat(fetcher.problems()).singleElement().asString().contains("acme/shop", "404");
    updateFacts();
    api.fault = request -> false;
    api.requests.set(0);
    fetcher.run();
    assertThat(api.requests).hasValue(0);
    api.sleep(Duration.ofMinutes(61));
    fetcher.run();
    updateFacts();

    assertThat(fetcher.problems()).isEmpty();
    assertThat(linkMethods()).as("search, shop").containsExactly("time", "commit");
  }

  @Test
  void roundsKeepTheirBudgetAndContinueAfterAKill() {
    push(shop, daysAgo(200));
    deploy(shop, daysAgo(199));
    for (int i = 60; i > 0; i--) {
      mergeBeforeALostPush(shop, daysAgo(2 * i));
    }
    updateFacts();
    Consumer<OutgoingDelivery> killer =
        delivery -> {
          if (accepted.size() == 3) {
            throw new IllegalStateException("killed");
          }
          accepted.add(delivery);
        };
    assertThatThrownBy(fetcher(killer)::run).hasMessage("killed");
    storeAccepted();
    api.requests.set(0);

    fetcher(accepted::add).run();
    assertThat(api.requests).hasValue(50);
    storeAccepted();
    fetcher(accepted::add).run();
    assertThat(accepted).hasSize(60 - 3 - 49);
    updateFacts();

    assertThat(linkMethods()).hasSize(60).containsOnly("commit");
  }

  /**
   * Merges a pull request and deploys a later commit, but drops the push webhook that connects the
   * two.
   */
  private void mergeBeforeALostPush(SimulatedRepository repository, Instant at) {
    merge(repository, at);
    push(repository, at.plusSeconds(600));
    webhooks.remove(webhooks.size() - 1);
    push(repository, at.plusSeconds(1_200));
    deploy(repository, at.plusSeconds(1_800));
  }

  private void merge(SimulatedRepository repository, Instant at) {
    Instant openedAt = at.minusSeconds(3_600);
    SimulatedPullRequest request =
        repository.pullRequest(
            ada,
            openedAt,
            "topic-" + at.getEpochSecond(),
            repository.commit(ada, openedAt, "A.java"));
    request.merge(ada, at, MergeMethod.SQUASH);
  }

  private void push(SimulatedRepository repository, Instant at) {
    repository.push(ada, at, "main", repository.commit(ada, at, "B.java"));
  }

  private static void deploy(SimulatedRepository repository, Instant at) {
    repository.deploy(at, "production", repository.head()).status(at, "success");
  }

  private ParentFetcher fetcher(Consumer<OutgoingDelivery> gateway) {
    return new ParentFetcher(api.client(line -> {}), org, database.writer(), gateway);
  }

  private void storeAccepted() {
    accepted.forEach(delivery -> database.events().add(delivery, Instant.now()));
    accepted.clear();
    database.events().flush();
  }

  private void updateFacts() {
    webhooks.forEach(webhook -> receive(webhook, webhook.at()));
    webhooks.clear();
    storeAccepted();
    FactStore.updateAll(database.writer());
  }

  private List<String> linkMethods() {
    return database.lines(
        "SELECT link_method FROM v_pull_requests WHERE org = '%s' ORDER BY repo_name, number"
            .formatted(org));
  }
}
