package dev.hookline.chaos.run;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.Wait;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.config.Periodic;
import dev.hookline.contract.Topics;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Polls ClickHouse to record when new rows arrive from each Kafka partition. The times come from
 * the chaos suite's own clock, not from a server's.
 */
final class RowFlowMonitor implements AutoCloseable {

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  /** The timeout of each query, which is needed because a host that has vanished never responds. */
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Counts the rows of each Kafka partition. It computes the partition as Kafka's producer does,
   * from the hash of the record's key, which is the event's identity.
   */
  private static final String ROWS_BY_PARTITION =
      """
      SELECT kafkaMurmurHash(concat(org, ':', source, ':', event_id)) %% %d, count()
      FROM normalized_events GROUP BY 1"""
          .formatted(Topics.DEFAULT_PARTITIONS);

  private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
  private final RowFlow flow = new RowFlow(Topics.DEFAULT_PARTITIONS);
  private final Map<Integer, Long> counts = new ConcurrentHashMap<>();

  /** Starts polling if the stack runs on simulated hosts, and otherwise does nothing. */
  RowFlowMonitor(ChaosStack stack) {
    if (stack.hasHosts()) {
      ClickHouseClient clickHouse = stack.sql().withTimeout(QUERY_TIMEOUT);
      Periodic.schedule(poller, POLL_INTERVAL, () -> poll(clickHouse));
    }
  }

  private void poll(ClickHouseClient clickHouse) {
    String rows;
    try {
      rows = clickHouse.text(ROWS_BY_PARTITION, "TSV");
    } catch (RuntimeException e) {
      return; // no row is visible
    }
    for (String row : rows.lines().toList()) {
      String[] columns = row.split("\t", -1);
      int partition = Integer.parseInt(columns[0]);
      Long count = Long.valueOf(columns[1]);
      if (!count.equals(counts.put(partition, count))) {
        flow.add(partition, Instant.now());
      }
    }
  }

  /**
   * Waits until rows from every partition arrive again, and returns how long after {@code start}
   * that was.
   *
   * @throws Wait.TimedOutException after the timeout
   */
  Duration awaitFlow(Instant start, Duration timeout) {
    Wait wait = new Wait("new rows from each partition", timeout);
    return wait.untilPresent(
        () -> {
          wait.saw("rows by partition " + counts);
          return flow.timeUntilFlowing(start, Instant.now());
        });
  }

  @Override
  public void close() {
    poller.shutdownNow();
  }
}
