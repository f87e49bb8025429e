package dev.hookline.standalone.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class HistoryCheckTest {

  private static final String ROW = "acme:github:row";
  private static final String REFUSED = "acme:github:refused";
  private static final String UNKNOWN = "acme:github:unknown";
  private static final SenderHistory HISTORY =
      SenderHistory.of(
          List.of(spec("row"), spec("refused"), spec("unknown")),
          List.of(
              new Attempt(ROW, 1, 1, 1, 2, AttemptOutcome.OK, 202, ""),
              new Attempt(REFUSED, 1, 1, 1, 2, AttemptOutcome.FAIL, 401, ""),
              new Attempt(UNKNOWN, 1, 1, 1, 2, AttemptOutcome.UNKNOWN, 0, "timeout")));

  private static DeliverySpec spec(String id) {
    return DeliverySpec.of(
        new OutgoingDelivery("github", "acme", "ping", id, "1", "application/json", new byte[] {1}),
        Expectation.ROW);
  }

  private static HistoryCheck check(Set<String> rows) {
    return HistoryCheck.compare(HISTORY, rows);
  }

  @Test
  void everyAcknowledgedDeliveryOnceIsGoodAndAnUnknownOneMayBeARowOrNot() {
    for (Set<String> rows : List.of(Set.of(ROW), Set.of(ROW, UNKNOWN))) {
      assertThat(check(rows).lost()).isEmpty();
      assertThat(check(rows).unexpected()).isEmpty();
    }
  }

  @Test
  void anAcknowledgedDeliveryWithoutARowIsLost() {
    assertThat(check(Set.of()).lost()).containsExactly(ROW);
    assertThat(check(Set.of()).unexpected()).isEmpty();
  }

  @Test
  void aRowThatNobodySentOrThatWasRefusedIsUnexpected() {
    HistoryCheck check = check(Set.of(ROW, REFUSED, "acme:github:x"));

    assertThat(check.unexpected()).containsExactlyInAnyOrder(REFUSED, "acme:github:x");
  }
}
