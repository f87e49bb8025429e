package dev.hookline.bench;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.DataDirectory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Measures the CPU time of the continuous audit: that of its queries, from ClickHouse's query log,
 * and that of its threads in the worker, from {@code /proc}. Kafka's share and the worker's garbage
 * collection are not included.
 */
final class AuditCpu implements AutoCloseable {
  private static final String QUERY_LOG =
      """
      <clickhouse><query_log>
        <database>system</database><table>query_log</table>
        <flush_interval_milliseconds>5000</flush_interval_milliseconds>
      </query_log></clickhouse>""";

  /**
   * Selects the audits whose queries have been flushed to the log, each with the CPU time of all
   * audits' queries until its end.
   */
  private static final String AUDITS =
      """
      SELECT audited_at AS end, any(accepted) AS events, sumIf(micros, time <= audited_at) AS query_micros
      FROM v_audits CROSS JOIN (
          SELECT event_time_microseconds AS time,
              ProfileEvents['UserTimeMicroseconds'] + ProfileEvents['SystemTimeMicroseconds'] AS micros
          FROM system.query_log WHERE log_comment = 'continuous audit') AS queries
      WHERE audited_at < now() - 6 GROUP BY audited_at ORDER BY audited_at""";

  private record Audit(Instant end, long events, long queryMicros) {}

  private final ScheduledExecutorService sampler = Executors.newSingleThreadScheduledExecutor();
  private final File workerThreads;
  private final Map<File, Long> auditThreadNanos = new HashMap<>();
  private final Map<File, Long> poolThreadNanos = new HashMap<>();
  private final NavigableMap<Instant, Long> workerNanosUntil = new ConcurrentSkipListMap<>();
  private final Instant start = Instant.now();

  /** Starts to sample the worker's threads. */
  @SuppressWarnings("FutureReturnValueIgnored")
  AuditCpu(long workerPid) {
    workerThreads = new File("/proc/" + workerPid + "/task");
    sampler.scheduleWithFixedDelay(this::sample, 0, 200, TimeUnit.MILLISECONDS);
  }

  /** Turns on the query log. Call it before ClickHouse starts. */
  static void logQueries(DataDirectory directory) throws IOException {
    Path conf = Files.createDirectories(directory.data("clickhouse").resolve("conf/config.d"));
    Files.writeString(conf.resolve("query-log.xml"), QUERY_LOG);
  }

  /**
   * Prints the cost of each audit, and reports how the cost of an event in the audits that ended in
   * the last third of the run compares with that in the first third. The ratio is NaN if one of
   * them had no audit.
   */
  void report(ClickHouseClient client, Duration run, Report report, Consumer<String> progress) {
    List<Audit> audits = client.list(Sql.of(AUDITS), Audit.class);
    double[] micros = new double[3];
    long[] events = new long[3];
    Audit before = new Audit(start, 0, 0);
    for (Audit audit : audits) {
      long second = Duration.between(start, audit.end()).toSeconds();
      if (audit.end().isAfter(start) && second < run.toSeconds()) {
        long queries = audit.queryMicros() - before.queryMicros();
        long threads = workerMicros(audit.end()) - workerMicros(before.end());
        progress.accept(
            "audit until second %d: %d events; CPU in ms: its queries %d, its threads in the worker %d"
                .formatted(second, audit.events(), queries / 1000, threads / 1000));
        int third = (int) (3 * second / run.toSeconds());
        micros[third] += queries + threads;
        events[third] += audit.events();
      }
      before = audit;
    }
    double first = events[0] == 0 ? Double.NaN : micros[0] / events[0];
    double last = events[2] == 0 ? Double.NaN : micros[2] / events[2];
    report.add("the audit's queries and threads, first third, CPU µs/event", first);
    report.add("the audit's queries and threads, last third, CPU µs/event", last);
    report.atMost("the audit's CPU for an event, last ÷ first third", last / first, 1.3);
  }

  private long workerMicros(Instant until) {
    return Objects.requireNonNullElse(
                workerNanosUntil.ceilingEntry(until), workerNanosUntil.lastEntry())
            .getValue()
        / 1000;
  }

  /**
   * Adds up the threads that are named after the audit, and the threads of pools that have ended,
   * because the worker's other pools last as long as the worker.
   */
  private void sample() {
    for (File thread : Objects.requireNonNullElse(workerThreads.listFiles(), new File[0])) {
      try {
        String name = Files.readString(thread.toPath().resolve("comm"));
        if (name.startsWith("audit")) {
          auditThreadNanos.put(thread, CpuTimes.threadNanos(thread.toPath()));
        } else if (name.startsWith("pool-")) {
          poolThreadNanos.put(thread, CpuTimes.threadNanos(thread.toPath()));
        }
      } catch (IOException e) {
        // The thread has ended.
      }
    }
    for (File thread : List.copyOf(poolThreadNanos.keySet())) {
      if (!thread.exists()) {
        auditThreadNanos.put(thread, poolThreadNanos.remove(thread));
      }
    }
    workerNanosUntil.put(
        Instant.now(), auditThreadNanos.values().stream().mapToLong(Long::longValue).sum());
  }

  @Override
  public void close() {
    sampler.shutdownNow();
  }
}
