package dev.hookline.chaos.checker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.TableContents.LedgerRow;
import dev.hookline.chaos.checker.TableContents.PersonCell;
import dev.hookline.chaos.checker.TableContents.RejectedRow;
import dev.hookline.chaos.checker.TableContents.TypeCell;
import dev.hookline.chaos.checker.TableContents.TypeCount;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/**
 * Checks that any correct data passes all checkers, and that any single corruption fails at least
 * one.
 */
class CheckersPropertyTest {

  private static final List<String> METRICS =
      List.of("pr_opened", "pr_merged", "reviews", "issues_created", "issues_resolved");

  private enum Change {
    LOSE,
    DUPLICATE_IN_V_EVENTS,
    DUPLICATE_WITHOUT_FINAL,
    DUPLICATE_BLOCK_IN_VIEW,
    DUPLICATE_EVENT_IN_VIEW,
    INVENT,
    OTHER_CONTENT,
    OTHER_PAYLOAD,
    OTHER_LATENESS,
    OTHER_HOUR,
    OTHER_RECEIPT,
    MORE_IN_AN_HOUR,
    MISSING_WINDOW,
    OTHER_AVERAGE,
    MORE_IN_A_VIEW,
    MISSING_IN_VIEW,
    REJECT_VALID_EVENT
  }

  @Property(seed = "1", tries = 200)
  void correctDataPasses(@ForAll long seed, @ForAll @IntRange(min = 1, max = 60) int size) {
    Fixture fixture = fixture(new Random(seed), size);
    assertThat(Checkers.check(fixture.observations())).isEmpty();
  }

  @Property(seed = "1", tries = 600)
  void anySingleCorruptionFails(
      @ForAll long seed, @ForAll @IntRange(min = 1, max = 60) int size, @ForAll Change change) {
    Random random = new Random(seed);
    Fixture fixture = fixture(random, size);
    corrupt(fixture, change, random);
    assertThat(Checkers.check(fixture.observations())).as("after %s", change).isNotEmpty();
  }

  /**
   * Generates correct data. The first delivery is always acknowledged, counts for a metric and is
   * not late, so that every kind of corruption has a row to change.
   */
  private static Fixture fixture(Random random, int size) {
    Fixture fixture = new Fixture();
    for (int i = 0; i < size; i++) {
      AttemptOutcome outcome =
          i > 0 && random.nextInt(5) == 0 ? AttemptOutcome.UNKNOWN : AttemptOutcome.OK;
      boolean late = i > 0 && random.nextInt(4) == 0;
      DeliverySpec spec = spec(random, i, late);
      fixture.event(spec, late, outcome);
      if (random.nextInt(10) == 0) {
        fixture.attempt(spec.identity(), AttemptOutcome.OK, 200);
      }
    }
    for (int i = 0; i < random.nextInt(4); i++) {
      DeliverySpec refused =
          Fixture.spec("acme:github:bad" + i, Expectation.REFUSED, 0, "", Map.of());
      fixture.specs.add(refused);
      fixture.attempt(refused.identity(), AttemptOutcome.FAIL, 401);
      DeliverySpec rejected =
          Fixture.spec("acme:github:odd" + i, Expectation.REJECTED, 0, "", Map.of());
      fixture.specs.add(rejected);
      fixture.attempt(rejected.identity(), AttemptOutcome.OK, 202);
      fixture.rejected.add(HandWrittenHistory.rejectOf(rejected));
    }
    return fixture;
  }

  private static DeliverySpec spec(Random random, int number, boolean late) {
    String org = List.of("acme", "globex", "initech").get(random.nextInt(3));
    String source = random.nextBoolean() ? "github" : "jira";
    boolean counts = number == 0 || random.nextInt(4) > 0;
    long age =
        late
            ? 5 * Fixture.DAY + random.nextLong(5 * Fixture.DAY)
            : random.nextLong(3 * Fixture.DAY);
    boolean timeless = !counts && !late && random.nextInt(3) == 0;
    return Fixture.spec(
        org + ":" + source + ":" + number,
        Expectation.ROW,
        timeless ? 0 : Fixture.NOW - age,
        counts ? "p" + random.nextInt(3) : "",
        counts ? Map.of(METRICS.get(random.nextInt(METRICS.size())), 1L) : Map.of());
  }

  private static void corrupt(Fixture fixture, Change change, Random random) {
    int acknowledged = 0;
    int any = random.nextInt(fixture.events.size());
    EventRow row = fixture.events.get(any);
    switch (change) {
      case LOSE -> fixture.events.remove(acknowledged);
      case DUPLICATE_IN_V_EVENTS -> fixture.events.add(row);
      case DUPLICATE_WITHOUT_FINAL -> fixture.physical.add(row);
      case DUPLICATE_BLOCK_IN_VIEW ->
          fixture.ledger.add(new LedgerRow(row.ingestBlock(), row.identity()));
      case DUPLICATE_EVENT_IN_VIEW ->
          fixture.ledger.add(new LedgerRow("another block", row.identity()));
      case INVENT ->
          fixture.row(
              Fixture.spec("acme:github:no", Expectation.ROW, 1, "", Map.of()), true, "block-1");
      case OTHER_CONTENT -> fixture.events.set(any, with(row, "x", row.payloadHash(), 0, false));
      case OTHER_PAYLOAD -> fixture.physical.set(any, with(row, row.contentHash(), "x", 0, false));
      case OTHER_LATENESS ->
          fixture.events.set(any, with(row, row.contentHash(), row.payloadHash(), 0, true));
      case OTHER_HOUR ->
          fixture.events.set(
              any, with(row, row.contentHash(), row.payloadHash(), Fixture.HOUR, false));
      case OTHER_RECEIPT -> fixture.events.set(any, receivedBeforeItWasSent(row));
      case MORE_IN_AN_HOUR -> fixture.hours.merge(one(fixture.hours), 1L, Long::sum);
      case MISSING_WINDOW -> fixture.windows.remove(one(fixture.windows));
      case OTHER_AVERAGE -> fixture.averages.put(one(fixture.averages), 7.0);
      case MORE_IN_A_VIEW ->
          fixture.eventsByHour.compute(type(fixture), (cell, count) -> more(count));
      case MISSING_IN_VIEW -> fixture.eventsByHour.remove(type(fixture));
      case REJECT_VALID_EVENT ->
          fixture.rejected.add(new RejectedRow(row.identity(), "why", row.contentHash(), 0));
    }
  }

  private static PersonCell one(Map<PersonCell, ?> cells) {
    return new ArrayList<>(cells.keySet())
        .stream().min(Comparator.comparing(PersonCell::toString)).orElseThrow();
  }

  private static TypeCell type(Fixture fixture) {
    return fixture.eventsByHour.keySet().stream()
        .min(Comparator.comparing(TypeCell::toString))
        .orElseThrow();
  }

  private static TypeCount more(TypeCount count) {
    return new TypeCount(count.events() + 1, count.averagePayloadBytes());
  }

  private static EventRow receivedBeforeItWasSent(EventRow row) {
    return new EventRow(
        row.identity(),
        row.eventType(),
        row.contentHash(),
        row.payloadHash(),
        row.payloadSize(),
        row.eventTimeMillis(),
        Fixture.NOW - 11,
        row.late(),
        row.ingestBlock());
  }

  private static EventRow with(
      EventRow row, String contentHash, String payloadHash, long shift, boolean otherLateness) {
    return new EventRow(
        row.identity(),
        row.eventType(),
        contentHash,
        payloadHash,
        row.payloadSize(),
        row.eventTimeMillis() + shift,
        row.receivedAtMillis(),
        row.late() != otherLateness,
        row.ingestBlock());
  }
}
