package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.StatusSample.State;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class StallIsReportedTest {

  private static final String EVENT = "acme:github:waiting";
  private static final int REQUESTS_PER_SECOND = 10;

  private final LiveFixture fixture = new LiveFixture();

  private List<Violation> violations() {
    return StallIsReported.check(fixture.observations());
  }

  /** Sends ten requests in each second, of which some get a 503. */
  private void send(int from, int to, int refused, Expectation ofRefused) {
    for (int second = from; second < to; second++) {
      for (int i = 0; i < REQUESTS_PER_SECOND; i++) {
        String identity = "acme:github:" + second + "-" + i;
        if (i < refused) {
          fixture.response(identity, ofRefused, second, 503);
        } else {
          fixture.response(identity, second, 202);
        }
      }
    }
  }

  @Test
  void anEventMayWaitFor90SecondsWhileTheStatusIsGreen() {
    fixture.response(EVENT, 0, 202).green(80, 0, EVENT).green(90, 0, EVENT);
    assertThat(violations()).isEmpty();
    assertThat(StallIsReported.longestUnreported(fixture.observations()))
        .isEqualTo(Duration.ofSeconds(90));

    fixture.green(95, 0, EVENT).green(100, 0, EVENT).green(105, 0);
    assertThat(violations())
        .singleElement()
        .satisfies(violation -> assertThat(violation.subject()).isEqualTo(EVENT))
        .satisfies(violation -> assertThat(violation.text()).startsWith("had waited for 100 s"));
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_GREEN", "UNKNOWN"})
  void aStatusIsJudgedOnceItHasBeenGreenForTenSeconds(State before) {
    fixture.response(EVENT, 0, 202).green(5, 0, EVENT).sample(100, before);
    fixture.green(105, 0, EVENT).green(110, 0, EVENT);
    assertThat(violations()).isEmpty();

    fixture.green(115, 0, EVENT);
    assertThat(violations()).hasSize(1);
  }

  @Test
  void refusalsMayLastFor90SecondsWhileTheStatusIsGreen() {
    send(0, 15, 0, Expectation.ROW);
    send(15, 120, 2, Expectation.ROW);
    fixture.green(90, 0).green(105, 0);
    assertThat(violations()).isEmpty();

    fixture.green(120, 0);
    assertThat(violations())
        .singleElement()
        .satisfies(violation -> assertThat(violation.text()).contains("refused for 100 s"));
  }

  @Test
  void aTenthOfTheRequestsMayBeRefused() {
    send(0, 120, 1, Expectation.ROW);
    fixture.green(100, 0).green(120, 0);

    assertThat(violations()).isEmpty();
  }

  @Test
  void invalidRequestsDoNotCount() {
    send(0, 120, 5, Expectation.REFUSED);
    fixture.green(100, 0).green(120, 0);

    assertThat(violations()).isEmpty();
  }

  @Test
  void twoShortOutagesAreNoStall() {
    send(0, 55, REQUESTS_PER_SECOND, Expectation.ROW);
    send(55, 70, 0, Expectation.ROW);
    send(70, 120, REQUESTS_PER_SECOND, Expectation.ROW);
    fixture.green(100, 0).green(120, 0);

    assertThat(violations()).isEmpty();
    assertThat(StallIsReported.longestUnreported(fixture.observations()))
        .isEqualTo(Duration.ofSeconds(50));
  }

  @Test
  void refusalsThatHaveEndedAreNoStall() {
    send(0, 120, REQUESTS_PER_SECOND, Expectation.ROW);
    fixture.sample(115, State.NOT_GREEN).green(120, 0).green(130, 0);

    assertThat(violations()).isEmpty();
  }
}
