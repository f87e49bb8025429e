package dev.hookline.bench.sink;

import dev.hookline.bench.Report;
import dev.hookline.bench.sink.VariantResult.Checkpoint;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Computes the figures and goals of {@link SinkBench} over all rounds. */
final class SinkFigures {

  private static final double MIB = 1 << 20;

  private SinkFigures() {}

  static void addTo(Report report, Map<Variant, List<VariantResult>> results) {
    Map<Variant, Double> rates = new EnumMap<>(Variant.class);
    results.forEach((variant, rounds) -> rates.put(variant, addVariant(report, variant, rounds)));
    Double client = rates.get(Variant.CLIENT);
    Double jdbc = rates.get(Variant.JDBC);
    // The slower of the two checkpoint intervals decides.
    Double exactlyOnce =
        Stream.of(Variant.EXACTLY_ONCE_1S, Variant.EXACTLY_ONCE_5S)
            .map(rates::get)
            .filter(Objects::nonNull)
            .min(Double::compare)
            .orElse(null);
    addRatio(report, "exactly_once / client", exactlyOnce, client, 0.7);
    addRatio(report, "at_least_once / client", rates.get(Variant.AT_LEAST_ONCE), client, 0.75);
    addRatio(report, "exactly_once / jdbc", exactlyOnce, jdbc, 3);
  }

  private static void addRatio(
      Report report, String name, @Nullable Double rate, @Nullable Double baseline, double min) {
    if (rate != null && baseline != null) {
      report.atLeast(name, rate / baseline, min);
    }
  }

  /** Returns the median rate. */
  private static double addVariant(Report report, Variant variant, List<VariantResult> rounds) {
    String name = variant.label() + ": ";
    double rate = Throughput.median(rounds.stream().flatMap(r -> r.rates().stream()).toList());
    report.add(name + "median rows/s", rate);
    List<Checkpoint> checkpoints = rounds.stream().flatMap(r -> r.checkpoints().stream()).toList();
    if (!checkpoints.isEmpty()) {
      List<Double> millis = checkpoints.stream().map(each -> (double) each.millis()).toList();
      List<Double> sizes = checkpoints.stream().map(each -> each.bytes() / MIB).toList();
      report.add(name + "median checkpoint, ms", Throughput.median(millis));
      report.add(name + "median checkpoint, MiB", Throughput.median(sizes));
    }
    long heapBytes = rounds.stream().mapToLong(VariantResult::heapBytes).max().orElseThrow();
    long rows = rounds.stream().mapToLong(VariantResult::rowsMeasured).sum();
    long writerNanos = rounds.stream().mapToLong(VariantResult::writerCpuNanos).sum();
    long serverNanos = rounds.stream().mapToLong(VariantResult::serverCpuNanos).sum();
    report.add(name + "max heap after GC, MiB", heapBytes / MIB);
    report.add(name + "CPU of the writer, µs/row", writerNanos / 1e3 / rows);
    report.add(name + "CPU of the server, µs/row", serverNanos / 1e3 / rows);
    return rate;
  }
}
