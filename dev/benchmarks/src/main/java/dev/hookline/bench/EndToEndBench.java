package dev.hookline.bench;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ServerType;
import dev.hookline.standalone.supervisor.Supervisor;
import dev.hookline.standalone.traffic.Polling;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the throughput of the whole stack, from the HTTP request until the event is in
 * ClickHouse and has been audited. The reported CPU time does not include the load generator.
 */
@Command(
    name = "end-to-end",
    description =
        "Measure the throughput from HTTP to ClickHouse, for single events and for batches.")
public final class EndToEndBench extends Benchmark {

  /**
   * The warm-up ends once JIT compilation takes less than this fraction of the stack's CPU time.
   */
  private static final double WARM_COMPILER_SHARE = 0.05;

  private static final int MAX_WARM_UPS = 10;

  /** The senders pause while more than this many acknowledged events are not yet in ClickHouse. */
  private static final int MAX_BACKLOG = 100_000;

  private record Workload(String name, int bytes, int eventsPerRequest, int connections) {}

  @Option(
      names = "--seconds",
      description = "The length of each measurement, and of each round of its warm-up.")
  private int seconds = 60;

  private final AtomicLong sent = new AtomicLong();
  private volatile long visible;
  private BackendSender sender;
  private ClickHouseClient writer;
  private Path kafkaData;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--seconds", seconds, 5);
    System.setProperty("http.maxConnections", "256");
    Path settings = BackendSender.writeSettings(directory);
    // With the default interval, an audit would fall into some measurements and not into others.
    Path conf = Files.createDirectories(directory.root().resolve("conf"));
    try (Stream<Path> files = Files.list(ROOT.resolve("conf"))) {
      for (Path file : files.toList()) {
        Files.copy(file, conf.resolve(file.getFileName()));
      }
    }
    Files.writeString(
        conf.resolve("worker.yaml"), "audit: {interval: 10s}\n", StandardOpenOption.APPEND);
    try (Supervisor stack = startStack(directory, settings)) {
      sender = new BackendSender(stack.installation());
      writer = stack.installation().requireWriter();
      kafkaData = directory.data(ServerType.KAFKA.label()).resolve("data");
      measure(stack, new Workload("batches of 500 × 500 bytes", 500, 500, 8));
      measure(stack, new Workload("single requests of 2 kB", 2_000, 1, 256));
    }
  }

  private void measure(Supervisor stack, Workload workload)
      throws IOException, InterruptedException {
    double compilerShare = 1;
    for (int round = 1; round <= MAX_WARM_UPS && compilerShare > WARM_COMPILER_SHARE; round++) {
      progress(workload.name() + ", warm-up " + round);
      CpuTimes before = CpuTimes.of(stack.processes());
      flood(workload);
      compilerShare = before.compilerShare();
    }
    awaitAudit();
    CpuTimes cpu = CpuTimes.of(stack.processes());
    long first = sent.get();
    long kafkaBefore = kafkaBytes();
    long clickHouseBefore = clickHouseBytes();
    long start = System.nanoTime();
    flood(workload);
    long events = sent.get() - first;
    report.add(workload.name() + ", events/s", events / secondsSince(start));
    awaitAudit();
    report.add(workload.name() + ", audited events/s", events / secondsSince(start));
    report.add(workload.name() + ": JIT compilers' share of the CPU", cpu.compilerShare());
    cpu.reportPerEvent(workload.name(), events, report);
    report.add(
        workload.name() + ": in Kafka, bytes/event",
        (double) (kafkaBytes() - kafkaBefore) / events);
    report.add(
        workload.name() + ": in ClickHouse, bytes/event",
        (double) (clickHouseBytes() - clickHouseBefore) / events);
  }

  private void awaitAudit() {
    Sql audited = Sql.of("SELECT sum(rows) FROM v_audits WHERE ok AND continuous");
    Polling.await("the audit of all events", Duration.ofMinutes(15))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> writer.one(audited, Long.class) >= sent.get());
  }

  /**
   * Returns the total size of Kafka's log segments. Index files are excluded, because Kafka
   * preallocates them.
   */
  private long kafkaBytes() throws IOException {
    try (Stream<Path> files = Files.walk(kafkaData)) {
      return files
          .filter(file -> file.toString().endsWith(".log"))
          .mapToLong(file -> file.toFile().length())
          .sum();
    }
  }

  private long clickHouseBytes() {
    return writer.one(
        Sql.of(
            "SELECT sum(bytes_on_disk) FROM system.parts WHERE active AND table = 'normalized_events'"),
        Long.class);
  }

  /**
   * Sends as fast as possible for {@code --seconds}, and then waits until all events are in
   * ClickHouse.
   */
  private void flood(Workload workload) throws InterruptedException {
    long deadline = System.nanoTime() + Duration.ofSeconds(seconds).toNanos();
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      List<CompletableFuture<Void>> senders = new ArrayList<>();
      for (int i = 0; i < workload.connections(); i++) {
        senders.add(CompletableFuture.runAsync(() -> send(workload, deadline), threads));
      }
      while (!senders.stream().allMatch(CompletableFuture::isDone)) {
        visible = rows();
        Thread.sleep(300);
      }
      senders.forEach(CompletableFuture::join);
    } finally {
      threads.shutdownNow();
    }
    if (CountSample.await(this::rows, sample -> sample.count() >= sent.get()).count()
        > sent.get()) {
      throw HooklineException.error("ClickHouse has more rows than events were sent");
    }
  }

  private long rows() {
    return writer.one(Sql.of("SELECT count() FROM normalized_events"), Long.class);
  }

  private void send(Workload workload, long deadline) {
    while (System.nanoTime() - deadline < 0) {
      if (sent.get() - visible > MAX_BACKLOG) {
        LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
        continue;
      }
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      for (int i = 0; i < workload.eventsPerRequest(); i++) {
        body.writeBytes(SmallEventFactory.body(SmallEventFactory.id(), workload.bytes()));
      }
      sender.send(body.toByteArray());
      sent.addAndGet(workload.eventsPerRequest());
    }
  }
}
