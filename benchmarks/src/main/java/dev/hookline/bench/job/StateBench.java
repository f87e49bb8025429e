package dev.hookline.bench.job;

import dev.hookline.bench.BenchFailure;
import dev.hookline.bench.Report;
import dev.hookline.bench.StackBench;
import dev.hookline.devstack.DataFolder;
import dev.hookline.devstack.flink.FlinkCluster;
import dev.hookline.devstack.flink.FlinkJob;
import dev.hookline.devstack.flink.Reply;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.function.LongSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code hookline bench state}. */
@Command(
    name = "state",
    description = "Measure the size of the deduplication state, and its rate as it grows.")
public final class StateBench extends StackBench {
  @Option(
      names = "--keys",
      paramLabel = "N",
      description = "The rate is measured from this many keys on, and from a tenth of it.")
  private long keys = 10_000_000;

  @Override
  protected void measure(DataFolder folder, Report report) throws InterruptedException {
    requireAtLeast("--keys", keys, 2_000_000);
    FlinkJob job = PipelineBench.partialJob(PartialJobs.DEDUPLICATION);
    try (FlinkCluster flink =
        FlinkCluster.builder(DIST.resolve("lib/flink"), folder, job).start()) {
      double small = measureAt(keys / 10, flink, report);
      double large = measureAt(keys, flink, report);
      report.atLeast("rate with the large state / with the small state", large / small, 0.8);
    }
  }

  private double measureAt(long size, FlinkCluster flink, Report report)
      throws InterruptedException {
    String name = String.format(Locale.ROOT, "%,d keys", size);
    progress("until " + name);
    LongSupplier count = () -> flink.rest().recordsReceived().value().orElse(0L);
    Mark from = Mark.await(flink, count, mark -> mark.events() >= size);
    Mark to = Mark.await(flink, count, mark -> mark.events() >= from.events() + keys / 10);
    // A later checkpoint has at least these keys, so the size per key is not too low.
    Instant counted = Instant.now();
    long bytes =
        Reply.await(
                Duration.ofMinutes(2),
                () ->
                    flink
                        .rest()
                        .latestCheckpoint()
                        .filter(done -> done.triggeredAt().isAfter(counted)))
            .value()
            .orElseThrow(() -> new BenchFailure("no checkpoint completes; see " + flink.log()))
            .stateBytes();
    report.add(name + ", events/s", to.perSecondSince(from));
    report.atMost(name + ", bytes/key on disk", (double) bytes / to.events(), 100);
    return to.perSecondSince(from);
  }
}
