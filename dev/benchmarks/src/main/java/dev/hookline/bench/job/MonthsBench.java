package dev.hookline.bench.job;

import dev.hookline.bench.Benchmark;
import dev.hookline.bench.Deliveries;
import dev.hookline.cli.installation.Installation;
import dev.hookline.cli.installation.Migrations;
import dev.hookline.standalone.flink.FlinkCluster;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.supervisor.ServerGroup;
import java.io.IOException;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures how events of many months slow down the job, and another organisation's events. */
@Command(
    name = "months",
    description =
        "Store events of one month, then as many of 60 shuffled months. Meanwhile another organisation sends an event.")
public final class MonthsBench extends Benchmark {
  private static final int MONTHS = 60;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  @Option(names = "--events", paramLabel = "N", description = "Events of each backlog.")
  private int events = 10_000;

  @Option(names = "--rounds", paramLabel = "N", description = "Rounds after one to warm up.")
  private int rounds = 3;

  private Deliveries deliveries;
  private Installation installation;

  /** Seconds until a backlog is stored, and until a live event that follows it is visible. */
  private record Times(double backlog, double live) {}

  @Override
  protected void measure(DataDirectory directory) throws IOException {
    requireAtLeast("--events", events, MONTHS);
    requireAtLeast("--rounds", rounds, 1);
    deliveries = Deliveries.averaging(PipelineBench.BODY_BYTES);
    try (ServerGroup stack =
        ServerGroup.builder(directory.root(), DIST)
            .servers(List.of(ServerType.KAFKA, ServerType.CLICKHOUSE))
            .start()) {
      installation = PipelineBench.installation(stack);
      Migrations.apply(installation);
      try (FlinkCluster flink = PipelineBench.start(stack, PipelineBench.wholeJob());
          var producer = Deliveries.producer(stack.kafka().bootstrapServers())) {
        progress("warming up; the job's log is " + flink.log());
        compare(producer);
      }
    }
  }

  private void compare(KafkaProducer<byte[], byte[]> producer) {
    store(producer, "warm-up", MONTHS);
    double single = 0;
    double shuffled = 0;
    double live = 0;
    for (int round = 1; round <= rounds; round++) {
      progress("round " + round);
      single += store(producer, "single-" + round, 1).backlog();
      Times times = store(producer, "shuffled-" + round, MONTHS);
      shuffled += times.backlog();
      live = Math.max(live, times.live());
    }
    report.add("one month, mean, s", single / rounds);
    report.add("60 months, shuffled, mean, s", shuffled / rounds);
    report.atMost("60 months / one month", shuffled / single, 3);
    report.atMost("live event behind 60 months, slowest, s", live, 10);
  }

  private Times store(KafkaProducer<byte[], byte[]> producer, String org, int months) {
    Random random = new Random(1);
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    var backlog =
        IntStream.range(0, events)
            .mapToObj(
                i -> deliveries.record(i, org, today.minusMonths(1L + random.nextInt(months))))
            .toList();
    long start = System.nanoTime();
    for (var record : backlog) {
      var unused = producer.send(record); // if one fails, the wait below times out
    }
    producer.flush();
    long sent = System.nanoTime();
    var unused = producer.send(deliveries.record(0, org + "-live", today));
    double live = secondsUntilStored(org + "-live", 1, sent);
    return new Times(secondsUntilStored(org, events, start), live);
  }

  private double secondsUntilStored(String org, int count, long startNanos) {
    String sql =
        "SELECT count() FROM %s.normalized_events WHERE org = '%s'"
            .formatted(installation.clickhouse().database(), org);
    poll("the events of " + org, POLL_INTERVAL, TIMEOUT)
        .pollDelay(Duration.ZERO)
        .until(
            () -> installation.writer().orElseThrow().text(sql, "TSV").strip(),
            stored -> Long.parseLong(stored) >= count);
    return (System.nanoTime() - startNanos) / 1e9;
  }
}
