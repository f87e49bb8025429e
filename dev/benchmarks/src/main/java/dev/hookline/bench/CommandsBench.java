package dev.hookline.bench;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.file.StandardOpenOption.APPEND;

import dev.hookline.cli.installation.Installation;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.traffic.Polling;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Times the commands that read or change all events, beside the time of storing them. */
@Command(
    name = "commands",
    description = "Store a year of events, and time the audit and the repairs while more arrive.")
public final class CommandsBench extends Benchmark {
  private static final int BATCH = 500;
  private static final Duration TIMEOUT = Duration.ofHours(2);

  private static final String TABLE =
      "source: custom-backend\nkey: [order]\ncolumns:\n  order: {path: order, type: UInt64}\n";
  private static final String ROLLUP = "{from: orders, window: 1d, columns: {orders: count()}}";

  @Option(names = "--events", paramLabel = "N", description = "The number of stored events.")
  private int events = 3_000_000;

  private final Instant end = Instant.now();
  private Path home;
  private ClickHouseClient client;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 10_000);
    home = directory.root();
    Path tables = Files.createDirectories(home.resolve("conf/tables"));
    Path table = Files.writeString(tables.resolve("orders.yaml"), TABLE);
    Files.writeString(tables.resolve("daily.yaml"), ROLLUP);
    ScheduledExecutorService traffic = Executors.newSingleThreadScheduledExecutor();
    try {
      run(List.of("up", "--detach", "--config", BackendSender.writeSettings(directory).toString()));
      Installation installation =
          Installation.load(home.resolve("installation.yaml"), System.getenv());
      client = installation.migrationClient().orElseThrow();
      BackendSender sender = new BackendSender(installation);
      double storing = store(sender);
      AtomicInteger next = new AtomicInteger(events);
      Future<?> sending =
          traffic.scheduleWithFixedDelay(
              () -> sender.send(batch(next.getAndAdd(5), 5)), 0, 50, TimeUnit.MILLISECONDS);
      timeCommands(table, storing);
      if (sending.isDone()) {
        throw HooklineException.error("the gateway refused a new event; see target/bench");
      }
    } finally {
      traffic.shutdownNow();
      run(List.of("down"));
    }
  }

  /** Returns the seconds until the rollup has all events. It then waits for their audit. */
  private double store(BackendSender sender) {
    progress("storing the events");
    long start = System.nanoTime();
    for (int first = 0; first < events; first += 4 * BATCH) {
      IntStream.of(first, first + BATCH, first + 2 * BATCH, first + 3 * BATCH)
          .parallel()
          .filter(from -> from < events)
          .forEach(from -> sender.send(batch(from, Math.min(BATCH, events - from))));
    }
    await("SELECT ifNull(sum(orders), 0) = %d FROM hookline_own.daily".formatted(events));
    double seconds = secondsSince(start);
    report.add("storing, s", seconds);
    await("SELECT sum(accepted) >= %d FROM audits".formatted(events));
    return seconds;
  }

  private void timeCommands(Path table, double storing) throws IOException, InterruptedException {
    report.atMost("audit / storing", time("audit", "audit") / storing, 0.35);
    time("audit of ten seconds", "audit --since 10s");
    time("table draft", "table draft backend");
    time("backup", "backup");
    time("a second backup", "backup");

    progress("add a column");
    Files.writeString(table, "  cents: {path: cents, type: Int64}\n", APPEND);
    long start = System.nanoTime();
    run(List.of("migrate"));
    await("SELECT countIf(cents IS NULL) = 0 FROM hookline_own.orders_current");
    double column = secondsSince(start);
    report.add("add a column, s", column);
    report.atMost("add a column / storing", column / storing, 0.35);

    report.atMost("erase / storing", time("erase", "erase c7@example.org --yes") / storing, 0.5);
    report.atMost("rebuild / storing", time("rebuild", "rebuild") / storing, 0.5);
    report.atMost("recover / storing", time("recover", "recover --yes") / storing, 1.0);
    String delete = "delete --org bench --source backend --yes";
    time(
        "delete ten events",
        IntStream.range(events / 2, events / 2 + 10)
            .mapToObj(" --id e%d"::formatted)
            .collect(Collectors.joining("", delete, "")));
    YearMonth oldest = YearMonth.from(timeOf(0).atZone(ZoneOffset.UTC));
    time("delete the oldest month", delete + " --before " + oldest.plusMonths(1).atDay(1));
  }

  /** Returns orders of about 500 bytes, with three events for each order and 50,000 customers. */
  private byte[] batch(int first, int count) {
    return IntStream.range(first, first + count)
        .mapToObj(
            n ->
                "{\"id\":\"e%d\",\"type\":\"paid\",\"time\":\"%s\",\"order\":%d,\"cents\":%d,\"email\":\"c%d@example.org\",\"note\":\"%s\"}"
                    .formatted(
                        n, timeOf(n), n / 3, n % 997, n % 50_000, SmallEventFactory.text(380)))
        .collect(Collectors.joining(",", "[", "]"))
        .getBytes(US_ASCII);
  }

  private Instant timeOf(int event) {
    return event < events
        ? end.minus(Duration.ofDays(365).multipliedBy(events - event).dividedBy(events))
        : Instant.now();
  }

  private void await(String condition) {
    Polling.await(condition, TIMEOUT)
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> client.text(Sql.of(condition), "TSV").strip().equals("1"));
  }

  private double time(String name, String arguments) throws IOException, InterruptedException {
    progress(name);
    long start = System.nanoTime();
    run(List.of(arguments.split(" ", -1)));
    double seconds = secondsSince(start);
    report.add(name + ", s", seconds);
    return seconds;
  }

  private void run(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(ROOT.resolve("hookline").toString()));
    command.addAll(arguments);
    Path log = home.resolve("commands.log");
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    builder.environment().put("HOOKLINE_HOME", home.toString());
    Process process = builder.start();
    if (!process.waitFor(TIMEOUT.toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
      process.destroy();
      throw HooklineException.error("hookline %s failed; see %s".formatted(arguments.get(0), log));
    }
  }
}
