package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.LedgerRow;
import org.junit.jupiter.api.Test;

class NoDuplicatesTest extends HandWrittenHistory {

  @Test
  void detectsADuplicateInVEvents() {
    fixture.events.add(Fixture.rowOf(OPENED, false, "block-1"));
    assertViolated("NoDuplicates");
  }

  @Test
  void aSecondPhysicalRowIsADuplicateThoughFinalHidesIt() {
    fixture.physical.add(Fixture.rowOf(OPENED, false, "block-1"));
    assertViolated("NoDuplicates");
  }

  @Test
  void detectsABlockThatReachedAViewTwice() {
    fixture.ledger.add(new LedgerRow("block-1", OPENED.identity()));
    assertViolated("NoDuplicates");
  }

  @Test
  void detectsAnEventThatReachedAViewInTwoBlocks() {
    fixture.ledger.add(new LedgerRow("block-2", OPENED.identity()));
    assertViolated("NoDuplicates");
  }

  @Test
  void reportsOneViolationPerDuplicatedEvent() {
    fixture.events.add(Fixture.rowOf(OPENED, false, "block-2"));
    fixture.physical.add(Fixture.rowOf(OPENED, false, "block-2"));
    fixture.ledger.add(new LedgerRow("block-2", OPENED.identity()));
    assertThat(violations())
        .singleElement()
        .satisfies(violation -> assertThat(violation.subject()).isEqualTo(OPENED.identity()))
        .satisfies(
            violation -> assertThat(violation.text()).contains("v_events", "FINAL", "to a view"));
  }
}
