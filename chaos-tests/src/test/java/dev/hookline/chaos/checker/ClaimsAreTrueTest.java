package dev.hookline.chaos.checker;

import static dev.hookline.chaos.checker.LiveFixture.at;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.StatusSample.State;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClaimsAreTrueTest {

  private static final String EVENT = "acme:github:1";

  private final LiveFixture fixture = new LiveFixture();

  private List<Violation> violations() {
    return ClaimsAreTrue.check(fixture.observations());
  }

  @Test
  void anEventThatWasAcceptedBeforeTheClaimedTimeNeedsItsRow() {
    fixture.response(EVENT, 9, 202).green(20, 10, EVENT).green(25, 10, EVENT).green(30, 10);

    assertThat(violations()).singleElement().extracting(Violation::subject).isEqualTo(EVENT);
  }

  @Test
  void anEventThatWasAcceptedLaterMayWait() {
    fixture.response(EVENT, 5, 503).response(EVENT, 10, 202).green(20, 10, EVENT);

    assertThat(violations()).isEmpty();
  }

  @Test
  void aRedeliveryDoesNotHideTheFirstResponse() {
    fixture.response(EVENT, 9, 202).response(EVENT, 15, 200).green(20, 10, EVENT);

    assertThat(violations()).hasSize(1);
  }

  @Test
  void onlyAClaimThatCoversAnEventCountsAsChecked() {
    fixture.response(EVENT, 9, 202).green(10, 0).sample(15, State.UNKNOWN);
    fixture.sample(20, State.NOT_GREEN).green(25, 10);

    assertThat(ClaimsAreTrue.countChecked(fixture.observations())).isEqualTo(1);
  }

  @Test
  void onlyTheSampleDuringADeliberateLossIsExcused() {
    fixture.response(EVENT, 9, 202).green(20, 10, EVENT);
    DataLoss loss = new DataLoss(List.of(), at(21), at(60), Optional.empty(), List.of());
    assertThat(ClaimsAreTrue.check(fixture.observations().after(loss))).isEmpty();

    fixture.green(40, 10, EVENT);
    assertThat(ClaimsAreTrue.check(fixture.observations().after(loss))).hasSize(1);
  }

  @Test
  void anEventThatWasLostWithKafkaIsExcusedIfTheRecoveryNamedIt() {
    fixture.response(EVENT, 9, 202).green(200, 190, EVENT).green(215, 190, EVENT);
    var named = Optional.of(new DataLoss.Span(at(5), at(30)));
    DataLoss loss = new DataLoss(List.of(), at(21), at(60), named, List.of());

    assertThat(fixture.observations().check())
        .extracting(Violation::checker)
        .containsExactly(ClaimsAreTrue.NAME, StallIsReported.NAME);
    assertThat(fixture.observations().after(loss).check()).isEmpty();
  }
}
