package dev.hookline.chaos.checker;

import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.traffic.DeliverySpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks the rollup and the current-state table of the workload's payment events against the
 * amounts and times that were sent. The expected values rely on ClickHouse only for what the sender
 * cannot know: when a payment was received, and whether an unacknowledged payment was stored.
 */
public final class PaymentsAgree {
  public static final String NAME = "PaymentsAgree";

  private static final long HOUR = Duration.ofHours(1).toMillis();
  private static final String WINDOWS =
      "SELECT concat(org, ' at ', toInt64(window_start) * 1000) AS name, cents FROM %s_own.revenue";
  private static final String ACCOUNTS =
      "SELECT concat(org, ' account ', account) AS name, cents FROM %s_own.payments_current";

  private record Row(String name, long cents) {}

  private PaymentsAgree() {}

  /**
   * Reads the rollup and the current-state table, and compares them with what was sent. Call it
   * only after the worker has caught up with the job.
   */
  public static List<Violation> check(ClickHouseClient reader, Observations observed) {
    Map<String, Long> receipts = new HashMap<>();
    observed
        .tables()
        .events()
        .forEach(event -> receipts.put(event.identity(), event.receivedAtMillis()));
    Set<String> acknowledged = observed.history().acknowledged();
    Map<String, Long> sums = new HashMap<>();
    Map<String, NavigableMap<Long, List<Long>>> amountsByTime = new HashMap<>();
    for (DeliverySpec spec : observed.history().specs()) {
      String identity = spec.identity();
      if (spec.source().equals(ChaosWorkload.BATCH_SOURCE)
          && (acknowledged.contains(identity) || receipts.containsKey(identity))) {
        long received = receipts.getOrDefault(identity, 0L);
        long time = spec.payloadTimeMillis() == 0 ? received : spec.payloadTimeMillis();
        long cents = ChaosWorkload.cents(identity);
        sums.merge(spec.org() + " at " + time / HOUR * HOUR, cents, Long::sum);
        long rank = time > received + 24 * HOUR ? Long.MIN_VALUE + time : time;
        amountsByTime
            .computeIfAbsent(
                spec.org() + " account " + ChaosWorkload.account(identity), any -> new TreeMap<>())
            .computeIfAbsent(rank, any -> new ArrayList<>())
            .add(cents);
      }
    }
    // The history does not say which of several payments with the same time is the latest, so any
    // of them is allowed.
    Map<String, List<Long>> allowed = new TreeMap<>();
    sums.forEach((window, cents) -> allowed.put(window, List.of(cents)));
    amountsByTime.forEach(
        (account, amounts) -> allowed.put(account, amounts.lastEntry().getValue()));
    List<Violation> violations = new ArrayList<>();
    for (String query : List.of(WINDOWS, ACCOUNTS)) {
      for (Row row : reader.list(Sql.of(query.formatted(reader.database())), Row.class)) {
        List<Long> sent = Objects.requireNonNullElse(allowed.remove(row.name()), List.of());
        if (!sent.contains(row.cents())) {
          violations.add(new Violation(NAME, row.name(), row.cents() + " cents, not " + sent));
        }
      }
    }
    allowed.keySet().forEach(name -> violations.add(new Violation(NAME, name, "has no row")));
    return violations;
  }
}
