package dev.hookline.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.supervisor.Supervisor;
import dev.hookline.standalone.traffic.Polling;
import dev.hookline.tables.UserTableMigrator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Random;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Sends events at a constant rate, to show whether any lag, the memory use or the number of
 * ClickHouse parts keeps growing.
 */
@Command(
    name = "sustained",
    description =
        "Send batches at a constant rate into a keyed table and a rollup, and print the lags each minute.")
public final class SustainedBench extends Benchmark {
  private static final int BATCH = 500;

  /** The number of concurrent connections. With only one, slow responses would lower the rate. */
  private static final int CONNECTIONS = 8;

  private static final int OBJECTS = 500_000;

  private static final String TABLE =
      "{source: custom-backend, key: account, columns: {account: {path: account, type: String}, cents: {path: cents, type: Int64}}}";
  private static final String ROLLUP =
      "{from: payments, window: %s, columns: {cents: sum(cents), buyers: uniqExact(account)}}";
  private static final String ROLLUP_CENTS =
      "SELECT ifNull(sum(cents), 0) FROM hookline_own.revenue";

  /**
   * Selects the values of a {@link Sample}. Each event is worth one cent, so the rollup's sum is
   * the number of events that it has processed.
   */
  private static final String SAMPLE =
      """
      SELECT (SELECT count() FROM normalized_events WHERE source = 'custom-backend') AS events, (SELECT count() FROM typed_payments) AS typed, (%s) AS rollup,
          (SELECT now() - toDateTime(max(received_at)) FROM hookline_own.payments_current) AS state_seconds,
          (SELECT least(uptime(), now() - toDateTime(ifNull(maxOrNull(complete_until), now()))) FROM v_audits) AS audit_seconds,
          (SELECT count() FROM system.parts WHERE active AND database <> 'system') AS parts"""
          .formatted(ROLLUP_CENTS);

  private record Sample(
      long events, long typed, long rollup, long stateSeconds, long auditSeconds, long parts) {}

  @Option(
      names = "--rate",
      required = true,
      description = "Events a second, such as half of what end-to-end reaches with batches.")
  private int rate;

  @Option(names = "--minutes", description = "How long to send.")
  private int minutes = 30;

  @Option(names = "--window", description = "The rollup's window.")
  private String window = "1h";

  @Option(
      names = "--models",
      paramLabel = "RATE",
      description =
          "Also send this many single events a second into the default tables of GitHub, Jira and Stripe.")
  private int modelRate;

  private final AtomicLong scheduledForModels = new AtomicLong();
  private final AtomicLong sentToModels = new AtomicLong();
  private final AtomicLong scheduled = new AtomicLong();
  private final AtomicLong sent = new AtomicLong();

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--rate", rate, 10);
    requireAtLeast("--minutes", minutes, 1);
    AuditCpu.logQueries(directory);
    try (Supervisor stack = startStack(directory, BackendSender.writeSettings(directory));
        AuditCpu auditCpu = new AuditCpu(workerPid(stack))) {
      ClickHouseClient client = stack.installation().migrationClient().orElseThrow();
      Path folder = Files.createDirectories(directory.data("tables"));
      Files.writeString(folder.resolve("payments.yaml"), TABLE);
      Files.writeString(folder.resolve("revenue.yaml"), ROLLUP.formatted(window));
      if (modelRate > 0) {
        ModelTraffic.writeFiles(folder);
      }
      if (!new UserTableMigrator(client, this::progress).apply(folder, "")) {
        throw HooklineException.error("the tables could not be created");
      }
      CpuTimes cpu = CpuTimes.of(stack.processes());
      long start = System.nanoTime();
      BackendSender sender = new BackendSender(stack.installation());
      ModelTraffic models = new ModelTraffic(sender, client);
      CompletableFuture<Void> sending =
          CompletableFuture.allOf(
              startSenders(() -> send(sender, start)),
              startSenders(() -> sendToModels(models, start)));
      long auditLag = 0;
      for (int minute = 1; minute <= minutes && !sending.isCompletedExceptionally(); minute++) {
        Thread.sleep((long) Math.max(0, 1000 * (60 * minute - secondsSince(start))));
        auditLag = Math.max(auditLag, printSample(stack, client, minute).auditSeconds());
        if (modelRate > 0) {
          progress(
              "  the models: %d events; highest lag in s: %d"
                  .formatted(sentToModels.get(), models.lagSeconds()));
        }
      }
      sending.join();
      report.atLeast("events/s", sent.get() / secondsSince(start), 0.95 * rate);
      if (modelRate > 0) {
        report.atLeast(
            "events/s for the models", sentToModels.get() / secondsSince(start), 0.95 * modelRate);
        report.add("the models' highest lag at the end, s", (double) models.lagSeconds());
      }
      cpu.reportPerEvent("sustained", sent.get() + sentToModels.get(), report);
      report.add("the audit's highest lag, s", (double) auditLag);
      try {
        auditCpu.report(client, Duration.ofMinutes(minutes), report, this::progress);
      } catch (RuntimeException e) {
        progress("the audit's CPU was not measured: " + e); // keep the run's other figures
      }
      Polling.await("each event once in the rollup", Duration.ofMinutes(10))
          .until(() -> client.one(Sql.of(ROLLUP_CENTS), Long.class) == sent.get());
    }
  }

  private static long workerPid(Supervisor stack) {
    return stack.processes().stream()
        .filter(process -> process.name().equals("worker"))
        .findFirst()
        .orElseThrow()
        .pid();
  }

  private Sample printSample(Supervisor stack, ClickHouseClient client, int minute) {
    long accepted = sent.get();
    Sample now = client.one(Sql.of(SAMPLE), Sample.class);
    StringJoiner memory = new StringJoiner(", ");
    for (ManagedService process : stack.processes()) {
      memory.add(process.name() + " " + residentMib(process.pid()));
    }
    progress(
        "minute %d: %d events; lag in s: job %d, typed table %d, state %d, rollup %d, audit %d; %d parts; MiB: %s"
            .formatted(
                minute,
                accepted,
                (accepted - now.events()) / rate,
                (accepted - now.typed()) / rate,
                now.stateSeconds(),
                (accepted - now.rollup()) / rate,
                now.auditSeconds(),
                now.parts(),
                memory));
    return now;
  }

  private static CompletableFuture<Void> startSenders(Runnable sender) {
    ExecutorService threads = Executors.newFixedThreadPool(CONNECTIONS);
    CompletableFuture<?>[] senders = new CompletableFuture<?>[CONNECTIONS];
    Arrays.setAll(senders, any -> CompletableFuture.runAsync(sender, threads));
    threads.shutdown();
    return CompletableFuture.allOf(senders);
  }

  /** Waits until a request is due, and returns false instead if the run ends before that. */
  private boolean awaitTurn(long start, double dueSeconds) {
    if (Math.max(dueSeconds, secondsSince(start)) >= 60.0 * minutes) {
      return false;
    }
    LockSupport.parkNanos((long) (1e9 * (dueSeconds - secondsSince(start))));
    return true;
  }

  private void sendToModels(ModelTraffic models, long start) {
    while (modelRate > 0
        && awaitTurn(start, (double) scheduledForModels.getAndIncrement() / modelRate)) {
      models.sendOne();
      sentToModels.incrementAndGet();
    }
  }

  private void send(BackendSender sender, long start) {
    Random random = ThreadLocalRandom.current();
    while (awaitTurn(start, (double) scheduled.getAndAdd(BATCH) / rate)) {
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      for (int i = 0; i < BATCH; i++) {
        String fields = "{\"account\":\"acct_" + random.nextInt(OBJECTS) + "\",\"cents\":1,";
        byte[] event = SmallEventFactory.body(SmallEventFactory.id(), 501 - fields.length());
        body.writeBytes(fields.getBytes(UTF_8));
        body.write(event, 1, event.length - 1);
      }
      sender.send(body.toByteArray());
      sent.addAndGet(BATCH);
    }
  }
}
