package dev.hookline.worker;

import dev.hookline.config.Settings;
import dev.hookline.contract.Topics;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.Message;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.outbox.OutboxException;
import dev.hookline.worker.rule.RuleRunner;
import dev.hookline.worker.send.DestinationConfig;
import dev.hookline.worker.send.HttpDestination;
import dev.hookline.worker.send.KafkaDestination;
import dev.hookline.worker.send.MessageSender;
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
  private final WorkerServer server;
  private final List<MessageSender> workers = new ArrayList<>();
  private final Thread ruleThread;
  private volatile boolean stopping;

  /** Starts everything, also while PostgreSQL, Kafka or ClickHouse is down. */
  public Dispatcher(WorkerConfig config) {
    Map<String, DestinationConfig> targets = new TreeMap<>(config.targets());
    targets.values().removeIf(target -> !target.isOn());
    targets.put(
        Message.EVENTS,
        Settings.of(DestinationConfig.class, Map.of("topic", Topics.WEBHOOK_EVENTS)));
    database = new OutboxDatabase(config.outbox());
    rules = new RuleRunner(config, new Outbox(database));
    DispatcherMetrics metrics = new DispatcherMetrics();
    server =
        new WorkerServer(
            config.listen(), new OutboxAdmin(database), targets.keySet(), rules, metrics);
    targets.forEach(
        (name, target) ->
            workers.add(
                new MessageSender(
                    new DestinationQueue(database, name),
                    target,
                    target.url().isPresent()
                        ? new HttpDestination(target)
                        : new KafkaDestination(target, config.kafka().access()),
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
    workers.forEach(MessageSender::stop);
    workers.forEach(MessageSender::close);
    server.close();
    database.close();
  }
}
