package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.facts.TestObjects.Delivery;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests reviews by outsiders. GitHub reports the reviewer noor with the association NONE, so her
 * approval counts only if she is known to be a colleague.
 */
class OutsidersTest {

  @ParameterizedTest
  @CsvSource({"true, '', 1", "false, '', 0", "false, 'teams: {core: [\"github:noor\"]}', 1"})
  void aPrivateRepositoryAndATeamHaveNoOutsiders(boolean isPrivate, String catalog, long reviews) {
    List<Delivery> deliveries =
        TestObjects.readCase(CaseRows.read("review-by-new-colleague")).stream()
            .map(
                sent ->
                    new Delivery(
                        sent.source(),
                        sent.eventType(),
                        sent.body().replace("\"private\":true", "\"private\":" + isPrivate),
                        sent.receivedAt()))
            .toList();

    CaseRows rows =
        new CaseRows(CaseRows.compute(TestCatalogs.parse(catalog), TestObjects.of(deliveries)));

    assertThat(rows.pullRequest(1).review().reviews()).isEqualTo(reviews);
  }
}
