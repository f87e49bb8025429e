package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.AttemptOutcome;
import org.junit.jupiter.api.Test;

class CheckersTest extends HandWrittenHistory {

  @Test
  void correctDataPasses() {
    assertThat(violations()).isEmpty();
  }

  @Test
  void everyCheckerHasItsOwnName() {
    assertThat(Checkers.all()).extracting(Checker::name).doesNotHaveDuplicates().hasSize(9);
  }

  @Test
  void anEmptyHistoryFails() {
    Observations nothing = new Fixture().observations();
    assertThat(Checkers.check(nothing))
        .extracting(Violation::checker)
        .containsOnly("NotVacuous")
        .hasSize(2);
  }

  @Test
  void aHistoryWithoutAnAcknowledgedEventFails() {
    fixture.attempts.removeIf(
        each ->
            each.outcome() == AttemptOutcome.OK && !each.identity().equals(UNREADABLE.identity()));
    assertThat(violations()).anyMatch(each -> each.checker().equals("NotVacuous"));
  }
}
