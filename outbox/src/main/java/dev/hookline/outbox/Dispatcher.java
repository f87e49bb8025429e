package dev.hookline.outbox;

import dev.hookline.contract.Topics;
import dev.hookline.contract.settings.Settings;
import dev.hookline.outbox.rule.RuleRunner;
import dev.hookline.outbox.send.HttpTarget;
import dev.hookline.outbox.send.KafkaTarget;
import dev.hookline.outbox.send.TargetConfig;
import dev.hookline.outbox.send.TargetWorker;
import dev.hookline.outbox.table.Message;
import dev.hookline.outbox.table.Outbox;
import dev.hookline.outbox.table.OutboxAdmin;
import dev.hookline.outbox.table.OutboxDatabase;
import dev.hookline.outbox.table.OutboxException;
import dev.hookline.outbox.table.TargetQueue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running dispatcher: one thread for the rules, and one for each target. All its state is in
 * PostgreSQL.
 */
public final class Dispatcher implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Dispatcher.class);

  private final OutboxDatabase database;
  private final RuleRunner rules;
  private final DispatcherServer server;
  private final List<TargetWorker> workers = new ArrayList<>();
  private final Thread ruleThread;
  private volatile boolean stopping;

  /** Starts everything, also while PostgreSQL, Kafka or ClickHouse is down. */
  public Dispatcher(DispatcherConfig config) {
    Map<String, TargetConfig> targets = new TreeMap<>(config.targets());
    targets.values().removeIf(target -> !target.isOn());
    targets.put(
        Message.EVENTS, Settings.of(TargetConfig.class, Map.of("topic", Topics.WEBHOOK_EVENTS)));
    database = new OutboxDatabase(config.outbox());
    rules = new RuleRunner(config, new Outbox(database));
    DispatcherMetrics metrics = new DispatcherMetrics();
    server =
        new DispatcherServer(
            config.listen(), new OutboxAdmin(database), targets.keySet(), rules, metrics);
    targets.forEach(
        (name, target) ->
            workers.add(
                new TargetWorker(
                    new TargetQueue(database, name),
                    target,
                    target.url().isPresent()
                        ? new HttpTarget(target)
                        : new KafkaTarget(target, config.kafka().access()),
                    metrics.attemptsOf(name))));
    ruleThread = new Thread(() -> runRules(config.interval()), "rules");
    ruleThread.start();
    LOG.info("sending to {}", targets.keySet());
  }

  private void runRules(Duration interval) {
    try {
      while (!stopping) {
        rules.runOnce();
        try {
          new OutboxAdmin(database).clean();
        } catch (OutboxException e) {
          LOG.warn("cannot clean the outbox: {}", e.getMessage());
        }
        Thread.sleep(interval.toMillis());
      }
    } catch (InterruptedException e) {
      LOG.info("the rules have stopped");
    } finally {
      rules.close();
    }
  }

  /** Waits for the in-flight requests, and notes their outcomes. */
  @Override
  public void close() {
    stopping = true;
    ruleThread.interrupt();
    workers.forEach(TargetWorker::stop);
    workers.forEach(TargetWorker::close);
    server.close();
    database.close();
  }
}
