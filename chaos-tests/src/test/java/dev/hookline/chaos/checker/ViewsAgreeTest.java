package dev.hookline.chaos.checker;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.chaos.checker.TableContents.TypeCount;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class ViewsAgreeTest extends HandWrittenHistory {

  @Test
  void detectsAnExtraCount() {
    fixture.eventsByHour.compute(
        new TypeCell("acme", "github", "pull_request", HOUR),
        (cell, count) -> new TypeCount(count.events() + 1, count.averagePayloadBytes()));
    assertViolated("ViewsAgree");
  }

  @Test
  void detectsAWrongAverage() {
    fixture.eventsByHour.compute(
        new TypeCell("acme", "github", "pull_request", HOUR),
        (cell, count) -> new TypeCount(count.events(), count.averagePayloadBytes() / 2));
    assertViolated("ViewsAgree");
  }

  @Test
  void detectsAMissingAverage() {
    fixture.eventsByHour.compute(
        new TypeCell("acme", "github", "pull_request", HOUR),
        (cell, count) -> new TypeCount(count.events(), Double.NaN));
    assertViolated("ViewsAgree");
  }

  @Test
  void detectsAMissingCell() {
    fixture.eventsByHour.remove(new TypeCell("globex", "github", "pull_request", HOUR));
    assertViolated("ViewsAgree");
  }

  @Test
  void detectsARowThatReachedNoView() {
    fixture.ledger.removeIf(row -> row.identity().equals(OPENED.identity()));
    assertViolated("ViewsAgree");
  }

  @Test
  void rowsAndViewThatAreWrongTogetherDifferFromTheHistory() {
    UnaryOperator<EventRow> moved =
        row ->
            new EventRow(
                row.identity(),
                row.eventType(),
                row.contentHash(),
                row.payloadHash(),
                row.payloadSize(),
                HOUR - Fixture.HOUR,
                row.receivedAtMillis(),
                row.late(),
                row.ingestBlock());
    change(fixture.events, OTHER_ORG, moved);
    TypeCount count =
        fixture.eventsByHour.remove(new TypeCell("globex", "github", "pull_request", HOUR));
    fixture.eventsByHour.put(
        new TypeCell("globex", "github", "pull_request", HOUR - Fixture.HOUR), count);
    assertViolated("ViewsAgree", "AggregatesAgree");
  }
}
