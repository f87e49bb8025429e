package dev.hookline.findings;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StallTest {

  private static final long NOW = Histories.WEEKS.now().getEpochSecond();
  private static final long DAY = 86_400;

  @Test
  void theLongestGapIsAStallWhileChangesWait() {
    assertThat(stall(15, 35, 32, 29, 26, 21, 17).orElseThrow().sentences())
        .isEqualTo(
            new Finding.Sentences(
                "Since 6 December, shop has not deployed, and 7 changes wait.",
                "",
                "The gap is 17 d. It usually deploys every 3 d, and its longest gap was 5 d."));
  }

  @Test
  void anOrdinaryGapIsNoStall() {
    assertThat(stall(15, 55, 32, 29, 26, 21, 17)).as("an earlier gap was longer").isEmpty();
    assertThat(stall(15, 47, 41, 35, 29, 23, 17)).as("under three times the median").isEmpty();
    assertThat(stall(15, 23, 20, 17)).as("too few gaps").isEmpty();
    assertThat(stall(15, 22, 21, 20, 19, 18, 17)).as("one burst of deployments").isEmpty();
    assertThat(stall(1, 35, 32, 29, 26, 21, 17)).as("a quiet service has just merged").isEmpty();
    assertThat(stall(4, 19, 18, 17, 16, 15, 14, 13, 12, 11, 10, 9, 8, 7, 6, 5, 4))
        .as("a long weekend")
        .isEmpty();
  }

  @Test
  void aStallNeedsOneAndAHalfTimesTheLongestGap() {
    assertThat(stall(15, 38, 26, 24, 22, 20, 18)).as("18 days after a gap of 12").isEmpty();
    assertThat(stall(15, 39, 27, 25, 23, 21, 19)).as("19 days after a gap of 12").isPresent();
  }

  @Test
  void anOldStallHasItsYear() {
    assertThat(stall(15, 415, 412, 409, 406, 403, 400).orElseThrow().sentences().text())
        .startsWith("Since 18 November 2025, ");
  }

  private static Optional<Finding> stall(int daysOfOldestWait, long... daysSinceDeployments) {
    long[] deployments =
        Arrays.stream(daysSinceDeployments).map(days -> NOW - days * DAY).toArray();
    return new Stall(Histories.subject("shop"), deployments, 7, NOW - daysOfOldestWait * DAY, NOW)
        .finding(Histories.WEEKS);
  }
}
