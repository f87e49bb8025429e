package dev.hookline.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.application.AuditCheck;
import dev.hookline.audit.AuditReport;
import dev.hookline.audit.EventFindings;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.status.StoredLosses;
import dev.hookline.tables.TableComparison;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AuditPrinterTest {

  private static final String HINT = "run 'hookline recover'";

  @Test
  void duplicatesFailAndSuggestARecovery() {
    List<String> lines = print(report(true, 0, 4, 2));
    assertThat(lines)
        .anyMatch(line -> line.matches(" *physical_duplicates +4 +<- must be 0"))
        .anyMatch(line -> line.matches(" *view_difference +2 +<- must be 0"))
        .anyMatch(line -> line.endsWith(HINT));
    assertThat(last(lines)).isEqualTo("audit failed: physical_duplicates, view_difference");
  }

  @Test
  void aPassedAuditSuggestsNothing() {
    List<String> lines = print(report(true, 0, 0, 0));
    assertThat(lines).noneMatch(line -> line.contains(HINT));
    assertThat(last(lines)).endsWith("counted exactly once");
  }

  @Test
  void anUnsettledAuditShowsNoZeroForTheApplicationAndSuggestsARecoveryOnlyForFinalCounts() {
    List<String> lines = print(report(false, 3, 0, 0));

    assertThat(lines)
        .anyMatch(line -> line.matches(" *invoice_difference +unchecked"))
        .contains("  if these counts are final, " + HINT);
    assertThat(last(lines)).isEqualTo("audit failed: not settled, lost");
  }

  @Test
  void theVerdictOnTheEventsComesBeforeTheCountsOfTheApplication() {
    List<String> lines = new ArrayList<>();
    AuditPrinter printer = new AuditPrinter(lines::add);

    printer.printEvents(report(true, 0, 0, 0, Optional.empty()));
    assertThat(last(lines))
        .isEqualTo("event audit passed: every accepted event is counted exactly once");

    lines.clear();
    printer.print(report(true, 0, 0, 0), StoredLosses.NONE);
    assertThat(lines)
        .map(line -> line.strip().replaceAll(" +", " "))
        .containsExactly(
            "invoice_difference 0",
            "unverified_invoices 0",
            "audit passed: every accepted event is counted exactly once");
  }

  private static List<String> print(AuditReport report) {
    List<String> lines = new ArrayList<>();
    new AuditPrinter(lines::add).print(report, StoredLosses.NONE);
    return lines;
  }

  private static String last(List<String> lines) {
    return lines.get(lines.size() - 1);
  }

  private static AuditReport report(boolean settled, long lost, long duplicates, long differing) {
    AuditCheck.Result invoices =
        new AuditCheck.Result(
            "invoices",
            new AuditCheck.Count("invoice_difference", 0),
            new AuditCheck.Count("unverified_invoices", 0),
            List.of(),
            Optional.empty());
    return report(settled, lost, duplicates, differing, Optional.of(invoices));
  }

  private static AuditReport report(
      boolean settled,
      long lost,
      long duplicates,
      long differing,
      Optional<AuditCheck.Result> application) {
    return new AuditReport(
        settled,
        Optional.empty(),
        new OffsetRanges(Map.of(0, new OffsetRanges.Range(0, 9))),
        AuditReport.Coverage.NONE,
        new EventFindings(9, 0, 0, 9 - lost, lost, 0, 0, 0, duplicates, 0),
        new AuditReport.Aggregates(8, 0, 0),
        new AuditReport.Aggregates(8, 0, differing),
        new AuditReport.Objects(0, 0, 0),
        TableComparison.NONE,
        application,
        List.of());
  }
}
