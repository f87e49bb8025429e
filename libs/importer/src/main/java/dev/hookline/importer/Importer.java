package dev.hookline.importer;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.gateway.OutgoingDelivery;
import dev.hookline.importer.api.ApiException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the steps of an import. It sends the events that ClickHouse lacks, so the job must first
 * have written every accepted event.
 *
 * @param org the organisation in Hookline
 * @param clickHouse reads the stored events
 * @param gateway sends a delivery, and blocks until the gateway has accepted it
 * @param journalFile records the finished steps; pass the same file to resume an import
 * @param log receives each skipped step
 * @param progress receives the current step
 */
public record Importer(
    String org,
    ClickHouseClient clickHouse,
    Consumer<OutgoingDelivery> gateway,
    Path journalFile,
    Consumer<String> log,
    Consumer<String> progress) {
  private static final int MAX_CONSECUTIVE_FAILURES = 3;

  /**
   * The result of an import.
   *
   * @param sent events that were missing
   * @param present events that were already stored
   * @param until the cutoff time; later events were not imported
   * @param skipped the steps that failed, each with its reason
   */
  public record Result(long sent, long present, Instant until, List<String> skipped) {}

  /**
   * Sends the missing events.
   *
   * @throws HooklineException if the provider or the gateway stays down
   */
  public Result run(ImportPlan plan) throws IOException {
    ImportJournal journal = new ImportJournal(journalFile);
    Map<String, Instant> finished = journal.finished();
    List<ImportPlan.Step> steps =
        plan.steps().stream().filter(step -> !finished.containsKey(step.name())).toList();
    if (!finished.isEmpty()) {
      log.accept("continuing an import that has finished " + finished.size() + " steps");
    }

    progress.accept("reading the stored events");
    KnownEvents known = KnownEvents.all(clickHouse, org, plan.keys());
    Instant until =
        finished.values().stream()
            .findAny()
            .orElse(known.importableUntil(plan.now(), plan.redeliveryWindow()))
            .truncatedTo(ChronoUnit.SECONDS);
    MissingEvents events = new MissingEvents(org, plan.keys(), known, until, gateway);
    List<String> skipped = new ArrayList<>();
    long start = System.nanoTime();
    int failures = 0;
    for (int done = 0; done < steps.size(); done++) {
      ImportPlan.Step step = steps.get(done);
      progress.accept(
          "%s; step %s of %s, %s events sent%s"
              .formatted(
                  step.name(),
                  done + 1,
                  steps.size(),
                  events.sent(),
                  estimate(
                      TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start),
                      done,
                      steps.size())));
      try {
        step.work().accept(events);
        journal.add(step.name(), until);
        failures = 0;
      } catch (ApiException e) {
        failures = e.isPermanent() ? 0 : failures + 1;
        if (failures == MAX_CONSECUTIVE_FAILURES) {
          throw HooklineException.error(
              e.getMessage() + "; run the same command later to continue", e);
        }
        skipped.add(step.name() + ": " + e.getMessage());
        log.accept("skipped " + step.name() + ": " + e.getMessage());
      }
    }
    journal.remove();
    return new Result(events.sent(), events.present(), until, skipped);
  }

  private static String estimate(long seconds, int done, int all) {
    return done == 0 ? "" : ", about " + (1 + seconds * (all - done) / done / 60) + " min left";
  }
}
