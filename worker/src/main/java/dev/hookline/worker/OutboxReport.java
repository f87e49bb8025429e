package dev.hookline.worker;

import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxAdmin.Backlog;
import dev.hookline.outbox.OutboxException;
import dev.hookline.worker.rule.RuleRunner;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Reports on the outbox and the rules, for the console and for Prometheus. Thread-safe. */
final class OutboxReport {

  private static final int MAX_MESSAGES = 50;

  private final OutboxAdmin outbox;
  private final Set<String> destinations;
  private final OutboxMetrics metrics = new OutboxMetrics();
  private volatile Supplier<List<RuleRunner.RuleStatus>> rules = List::of;

  OutboxReport(OutboxAdmin outbox, Set<String> destinations) {
    this.outbox = outbox;
    this.destinations = destinations;
  }

  OutboxMetrics metrics() {
    return metrics;
  }

  /** Reports this runner's rules from now on. */
  RuleRunner watch(RuleRunner runner) {
    rules = runner::statuses;
    return runner;
  }

  Map<String, Object> alerts() {
    return Map.of(
        "destinations",
        backlogs(),
        "rules",
        rules.get(),
        "messages",
        outbox.listOfRules(MAX_MESSAGES));
  }

  /** Leaves the backlogs out while PostgreSQL is down. The failing tasks report that. */
  String scrape() {
    try {
      return metrics.scrape(backlogs(), rules.get());
    } catch (OutboxException e) {
      return metrics.scrape(List.of(), rules.get());
    }
  }

  /** Includes empty backlogs, and the backlogs of destinations that are no longer configured. */
  private List<Backlog> backlogs() {
    Map<String, Backlog> byDestination = new TreeMap<>();
    destinations.forEach(name -> byDestination.put(name, new Backlog(name, 0, 0, 0, false)));
    outbox.backlogs().forEach(backlog -> byDestination.put(backlog.destination(), backlog));
    return List.copyOf(byDestination.values());
  }
}
