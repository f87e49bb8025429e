package dev.hookline.gateway.claim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.contract.EventIdentity;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/**
 * Compares the store with a model of the claim's states, for random attempts, outcomes and delays.
 */
class ClaimTransitionsPropertyTest {

  private static final Duration PENDING = Duration.ofSeconds(30);
  private static final Duration DONE = Duration.ofDays(7);
  private static final ClaimKey KEY =
      new ClaimKey("topic", new EventIdentity("acme", "github", "1"));

  private enum Kind {
    CLAIM,
    CONFIRM,
    FAIL,
    WAIT
  }

  /**
   * One step.
   *
   * @param attempt which of the attempts so far, modulo their number
   * @param seconds that pass, for WAIT
   */
  private record Step(Kind kind, int attempt, int seconds) {}

  @Provide
  Arbitrary<List<Step>> histories() {
    Arbitrary<Integer> seconds =
        Arbitraries.oneOf(
            Arbitraries.integers().between(1, 60),
            Arbitraries.integers().between(1, 8 * 24 * 3600));
    return Combinators.combine(
            Arbitraries.of(Kind.class), Arbitraries.integers().between(0, 5), seconds)
        .as(Step::new)
        .list()
        .ofMaxSize(40);
  }

  @Property(seed = "1")
  void aClaimIsDoneOnlyAfterAConfirmationAndUntilItsTtl(@ForAll("histories") List<Step> steps) {
    TestClock clock = new TestClock();
    IdempotencyStore store = new InMemoryIdempotencyStore(clock, new ClaimTtls(PENDING, DONE));
    Model model = new Model();
    List<ClaimOutcome> attempts = new ArrayList<>();
    for (Step step : steps) {
      Optional<ClaimOutcome> chosen =
          attempts.isEmpty()
              ? Optional.empty()
              : Optional.of(attempts.get(step.attempt() % attempts.size()));
      switch (step.kind()) {
        case CLAIM -> {
          ClaimOutcome outcome = store.claim(KEY).join();
          assertThat(outcome.label()).isEqualTo(model.claim(clock.instant(), outcome));
          attempts.add(outcome);
        }
        case CONFIRM -> {
          if (chosen.isPresent()) {
            store.complete(KEY, "hash").join();
            model.complete(clock.instant());
          }
        }
        case FAIL -> {
          if (chosen.orElse(null) instanceof ClaimOutcome.Acquired mine) {
            store.release(KEY, mine).join();
            model.release(clock.instant(), mine);
          }
        }
        case WAIT -> clock.now = clock.now.plusSeconds(step.seconds());
      }
    }
  }

  /** The reference model of the two states. */
  private static final class Model {
    private Instant doneUntil = Instant.MIN;
    private Instant pendingUntil = Instant.MIN;
    private String owner = "";

    String claim(Instant now, ClaimOutcome given) {
      if (now.isBefore(doneUntil)) {
        return "already_published";
      }
      if (now.isBefore(pendingUntil)) {
        return "in_flight";
      }
      pendingUntil = now.plus(PENDING);
      owner = given instanceof ClaimOutcome.Acquired mine ? mine.owner() : "";
      return "acquired";
    }

    void complete(Instant now) {
      doneUntil = now.plus(DONE);
      pendingUntil = Instant.MIN;
    }

    void release(Instant now, ClaimOutcome.Acquired claim) {
      if (now.isBefore(pendingUntil) && claim.owner().equals(owner)) {
        pendingUntil = Instant.MIN;
      }
    }
  }

  private static final class TestClock extends Clock {
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");

    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }
}
