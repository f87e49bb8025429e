package dev.hookline.chaos.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.checker.TableContents;
import dev.hookline.chaos.checker.TableContents.EventRow;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.run.TypedRowsAgree.Row;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.clients.gateway.AttemptOutcome;
import dev.hookline.standalone.traffic.Attempt;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.SenderHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TypedRowsAgreeTest {
  private final List<DeliverySpec> specs = new ArrayList<>();
  private final List<Attempt> attempts = new ArrayList<>();
  private final List<EventRow> events = new ArrayList<>();

  @Test
  void anAcknowledgedElementNeedsOneRowWithItsAmount() {
    assertThat(violated()).containsExactly("NotVacuous");
    Row row = send("a", 200);
    assertThat(violated(row)).isEmpty();
    assertThat(violated()).containsExactly("TypedRowsAgree");
    assertThat(violated(row, row)).containsExactly("TypedRowsAgree");
    assertThat(violated(new Row(row.identity(), "NULL"))).containsExactly("TypedRowsAgree");
  }

  @Test
  void anElementWithAnUnknownOutcomeFollowsItsEvent() {
    Row acknowledged = send("a", 200);
    Row unknown = send("b", 503);
    assertThat(violated(acknowledged)).isEmpty();
    assertThat(violated(acknowledged, unknown)).containsExactly("TypedRowsAgree");

    events.add(new EventRow(unknown.identity(), "paid", "", "", 0, 0, 0, false, ""));
    assertThat(violated(acknowledged)).containsExactly("TypedRowsAgree");
    assertThat(violated(acknowledged, unknown)).isEmpty();
  }

  /** Adds an element to the history, and returns its correct row. */
  private Row send(String id, int status) {
    String source = ChaosWorkload.BATCH_SOURCE;
    String identity = "acme:" + source + ":" + id;
    specs.add(
        new DeliverySpec(
            identity, "acme", source, "paid", "", "", 0, 0, Expectation.ROW, "", Map.of()));
    attempts.add(new Attempt(identity, 1, 1, 0, 0, AttemptOutcome.of(status), status, ""));
    return new Row(identity, Integer.toString(ChaosWorkload.cents(identity)));
  }

  private List<String> violated(Row... rows) {
    TableContents tables =
        new TableContents(
            events, events, List.of(), Map.of(), Map.of(), Map.of(), Map.of(), List.of());
    Observations observed = new Observations(SenderHistory.of(specs, attempts), tables);
    return TypedRowsAgree.compare(List.of(rows), observed).stream()
        .map(Violation::checker)
        .toList();
  }
}
