package dev.hookline.audit;

import dev.hookline.audit.AuditReport.Example;
import dev.hookline.clients.ProgressListener;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.tables.TableComparison;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the job's tables with some of Kafka's records: the hourly tables, the objects and the
 * events. {@link Audit} and {@link ContinuousAudit} choose the records, and wait for the job first.
 */
final class AuditEngine {
  private final ClickHouseClient clickHouse;
  private final WebhookLog log;
  private final AuditScope scope;
  private final ProgressListener progress;

  AuditEngine(
      ClickHouseClient clickHouse, WebhookLog log, AuditScope scope, ProgressListener progress) {
    this.clickHouse = clickHouse;
    this.log = log;
    this.scope = scope;
    this.progress = progress;
  }

  /**
   * Runs the comparisons.
   *
   * @param awaitEvents see {@link ObjectComparison#run}
   */
  AuditReport run(Optional<Instant> since, AuditReport.Coverage coverage, Runnable awaitEvents)
      throws InterruptedException {
    boolean isNew = scope.kind() == AuditScope.Kind.NEW;
    progress.accept("recounting the aggregates");
    HourComparison hours =
        new HourComparison(clickHouse, scope, () -> hasGrown(log, scope.offsets()));
    HourComparison.Summary persons = hours.comparePersons();
    HourComparison.Summary view = isNew ? hours.compareNewBlocks() : hours.compareEventHours();

    progress.accept("comparing the objects");
    List<ObjectFindings> objects =
        isNew
            ? ParallelSlices.map(scope.offsets(), slice -> compareObjects(slice, awaitEvents))
                .stream()
                .flatMap(List::stream)
                .toList()
            : compareObjects(scope.offsets(), awaitEvents);

    // Compare rows last, so that a restore of ClickHouse during the earlier steps is detected.
    EventComparison events = new EventComparison(clickHouse, log, scope);
    EventFindings findings = events.run(EventComparison.SLICE_RECORDS, progress);
    if (isNew && findings.physicalDuplicates() > 0) {
      view = hours.compareEventHours(); // each copy is right within its own block
    }

    List<Example> examples = new ArrayList<>(events.examples());
    if (events.hasDeleted()) {
      examples.add(
          new Example("accepted", "includes events that were deleted on purpose, and have no row"));
    }
    examples.addAll(examples("aggregate_difference", persons.examples().stream()));
    examples.addAll(examples("view_difference", view.examples().stream()));
    examples.addAll(
        examples(
            "object_difference",
            objects.stream().filter(table -> table.differing() > 0).map(AuditEngine::describe)));
    return new AuditReport(
        true,
        since,
        scope.offsets(),
        coverage,
        findings,
        persons.counts(),
        view.counts(),
        AuditReport.Objects.of(objects),
        TableComparison.NONE,
        Optional.empty(),
        examples);
  }

  /** Returns whether Kafka has records after these offsets. */
  static boolean hasGrown(WebhookLog log, OffsetRanges offsets) {
    return !log.now().isReachedBy(offsets.ends());
  }

  private List<ObjectFindings> compareObjects(OffsetRanges offsets, Runnable awaitEvents) {
    return new ObjectComparison(clickHouse, Optional.of(offsets), scope.kind(), progress)
        .run(ObjectComparison.ROWS_PER_PASS, awaitEvents);
  }

  private static String describe(ObjectFindings table) {
    return "differences in %s: %d (run 'hookline rebuild'), such as: %s"
        .formatted(table.table(), table.differing(), table.differences().get(0));
  }

  private static List<Example> examples(String field, Stream<String> texts) {
    return texts
        .limit(EventComparison.EXAMPLES_PER_FIELD)
        .map(text -> new Example(field, text))
        .toList();
  }
}
