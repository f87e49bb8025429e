package dev.hookline.gateway.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.contract.ContentHash;
import dev.hookline.contract.EventIdentity;
import dev.hookline.gateway.claim.ClaimOutcome.Acquired;
import dev.hookline.gateway.claim.ClaimOutcome.AlreadyPublished;
import dev.hookline.gateway.claim.ClaimOutcome.InFlight;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tests that every store must pass. */
abstract class IdempotencyStoreContract {

  private static final String HASH = ContentHash.of(new byte[] {1});
  private static final String OTHER_HASH = ContentHash.of(new byte[] {2});
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final Duration SHORT = Duration.ofMillis(300);

  private final List<IdempotencyStore> opened = new ArrayList<>();
  private ClaimKey key;
  private IdempotencyStore store;

  /** A store that shares its claims with the others made by the same test object. */
  protected abstract IdempotencyStore open(ClaimTtls ttls);

  @BeforeEach
  void openStore() {
    key = key("topic-a");
    store = opened(new ClaimTtls(LONG, LONG));
  }

  @AfterEach
  void closeStores() {
    opened.forEach(IdempotencyStore::close);
  }

  private IdempotencyStore opened(ClaimTtls ttls) {
    IdempotencyStore made = open(ttls);
    opened.add(made);
    return made;
  }

  private static ClaimKey key(String topicId) {
    return new ClaimKey(topicId, new EventIdentity("acme", "github", UUID.randomUUID().toString()));
  }

  private Acquired acquire() {
    ClaimOutcome outcome = store.claim(key).join();
    assertThat(outcome).isInstanceOf(Acquired.class);
    return (Acquired) outcome;
  }

  @Test
  void theFirstAcquiresAndTheSecondFindsItInFlight() {
    acquire();
    assertThat(store.claim(key).join()).isInstanceOf(InFlight.class);
  }

  @Test
  void aCompletedClaimReturnsThePublishedContentHash() {
    acquire();
    store.complete(key, HASH).join();
    assertThat(store.claim(key).join()).isEqualTo(new AlreadyPublished(HASH));
  }

  @Test
  void aReleasedClaimCanBeAcquiredAgain() {
    store.release(key, acquire()).join();
    acquire();
  }

  @Test
  void aConfirmedAttemptCompletesAClaimThatItDoesNotOwn() {
    acquire();
    ClaimOutcome second = store.claim(key).join();
    assertThat(second).isInstanceOf(InFlight.class);
    store.complete(key, OTHER_HASH).join();
    assertThat(store.claim(key).join()).isEqualTo(new AlreadyPublished(OTHER_HASH));
  }

  @Test
  void aReleaseDoesNotUndoACompletedClaim() {
    Acquired mine = acquire();
    store.complete(key, HASH).join();
    store.release(key, mine).join();
    assertThat(store.claim(key).join()).isEqualTo(new AlreadyPublished(HASH));
  }

  @Test
  void aLateReleaseKeepsTheNextOwnersClaim() {
    Acquired first = acquire();
    store.release(key, first).join();
    acquire();
    store.release(key, first).join();
    assertThat(store.claim(key).join()).isInstanceOf(InFlight.class);
  }

  @Test
  void aPendingClaimExpires() {
    IdempotencyStore shortPending = opened(new ClaimTtls(SHORT, LONG));
    assertThat(shortPending.claim(key).join()).isInstanceOf(Acquired.class);
    await("the pending claim to expire")
        .atMost(LONG)
        .until(() -> shortPending.claim(key).join() instanceof Acquired);
  }

  @Test
  void aDoneClaimExpires() {
    IdempotencyStore shortDone = opened(new ClaimTtls(LONG, SHORT));
    shortDone.complete(key, HASH).join();
    await("the done claim to expire")
        .atMost(LONG)
        .until(() -> shortDone.claim(key).join() instanceof Acquired);
  }

  @Test
  void aCompletedClaimOutlivesThePendingTtl() {
    IdempotencyStore shortPending = opened(new ClaimTtls(SHORT, LONG));
    shortPending.claim(key).join();
    shortPending.complete(key, HASH).join();
    await("twice the pending TTL")
        .atMost(LONG)
        .pollDelay(SHORT.multipliedBy(2))
        .until(() -> shortPending.claim(key).join().equals(new AlreadyPublished(HASH)));
  }

  @Test
  void claimsAreScopedToTheTopicId() {
    store.complete(key, HASH).join();
    assertThat(store.claim(new ClaimKey("topic-b", key.identity())).join())
        .isInstanceOf(Acquired.class);
  }

  @Test
  void exactlyOneConcurrentAttemptAcquiresTheClaim() throws Exception {
    int attempts = 32;
    CountDownLatch start = new CountDownLatch(1);
    ExecutorService threads = Executors.newFixedThreadPool(8);
    try {
      List<CompletableFuture<ClaimOutcome>> outcomes = new ArrayList<>();
      for (int i = 0; i < attempts; i++) {
        outcomes.add(
            CompletableFuture.supplyAsync(
                () -> {
                  try {
                    start.await();
                  } catch (InterruptedException e) {
                    throw new AssertionError(e);
                  }
                  return store.claim(key).join();
                },
                threads));
      }
      start.countDown();
      List<ClaimOutcome> all = outcomes.stream().map(CompletableFuture::join).toList();
      assertThat(all).filteredOn(Acquired.class::isInstance).hasSize(1);
      assertThat(all).filteredOn(InFlight.class::isInstance).hasSize(attempts - 1);
    } finally {
      threads.shutdownNow();
    }
  }
}
