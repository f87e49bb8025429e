package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.config.ConnectionStore;
import dev.hookline.factstore.FactStore;
import dev.hookline.importer.api.ApiConfig;
import dev.hookline.maintenance.erasure.Erasures;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.server.HttpServers;
import dev.hookline.worker.rule.RuleRunner;
import dev.hookline.worker.send.HttpDestination;
import dev.hookline.worker.send.KafkaDestination;
import dev.hookline.worker.send.MessageSender;
import io.javalin.Javalin;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the background tasks. A task that needs PostgreSQL or a token is off unless that is
 * configured. The worker itself keeps no state.
 *
 * <ul>
 *   <li>{@code backup} backs up ClickHouse ({@link BackupTask}).
 *   <li>{@code facts} and {@code large-facts} keep the facts current ({@link FactStore}).
 *   <li>{@code audit} compares new records with their rows ({@link AuditTask}).
 *   <li>{@code erasure} repeats the erasures on new rows ({@link ErasureTask}).
 *   <li>{@code rules} turns query results into messages in the outbox ({@link RuleRunner}).
 *   <li>{@code send-<destination>} sends them ({@link MessageSender}). One of these destinations is
 *       Kafka, for events that the gateway accepted during an outage.
 *   <li>{@code retention} deletes old payloads ({@link PayloadRetention}).
 *   <li>{@code cleanup} deletes old messages.
 *   <li>{@code reconcile} requests redelivery of what never arrived from GitHub ({@link
 *       ReconcileTask}).
 *   <li>{@code connections} runs {@code import-<org>} and {@code reconcile-<org>} for each
 *       connected GitHub ({@link ConnectionTasks}).
 * </ul>
 */
public final class Worker implements AutoCloseable {

  /** A round without new objects is one query of ClickHouse's metadata. */
  private static final Duration FACTS_INTERVAL = Duration.ofSeconds(1);

  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

  private final List<TaskRunner> runners = new CopyOnWriteArrayList<>();
  private final List<TaskStatus> off = new CopyOnWriteArrayList<>();
  private final Optional<OutboxDatabase> database;
  private final Optional<ConnectionTasks> connections;
  private final Javalin server;

  /** Starts every configured task, also while the servers that it needs are down. */
  public Worker(WorkerConfig config, ApiConfig apis) {
    database = config.outbox().url().map(url -> new OutboxDatabase(config.outbox()));
    Optional<OutboxReport> report =
        database.map(
            outbox ->
                new OutboxReport(new OutboxAdmin(outbox), config.activeDestinations().keySet()));
    Optional<FactStore> facts = config.clickhouse().writer().map(FactStore::new);
    Optional<BackupTask> backup = BackupTask.of(config);
    connections =
        config
            .connections()
            .map(path -> new ConnectionTasks(config, new ConnectionStore(Path.of(path)), database));
    // The server starts first, so that no task is running if the port is taken.
    server = new WorkerRoutes(this::tasks, facts, report, backup).createServer(config);
    HttpServers.start(server, "listen");
    if (facts.isPresent()) {
      start("facts", () -> facts.get()::update, FACTS_INTERVAL);
      start("large-facts", () -> facts.get()::updateLarge, FACTS_INTERVAL);
      start("audit", () -> new AuditTask(config, facts.get()), AuditTask.POLL_INTERVAL);
      start("erasure", () -> erasureTask(config), ErasureTask.INTERVAL);
    } else {
      off.add(new TaskStatus("facts", TaskStatus.OFF, "clickhouse.writerPassword is not set"));
    }
    config.payloadRetention().ifPresent(retention -> startRetention(config, retention));
    if (database.isPresent()) {
      startOutboxTasks(config, database.get(), report.get());
    } else {
      off.add(new TaskStatus("rules", TaskStatus.OFF, "outbox.url is not set"));
    }
    backup.ifPresent(task -> start("backup", () -> task, task.pollInterval()));
    connections.ifPresent(
        tasks -> start("connections", () -> tasks, ConnectionTasks.POLL_INTERVAL));
    ReconcileTask.whyOff(apis)
        .ifPresentOrElse(
            reason -> off.add(new TaskStatus("reconcile", TaskStatus.OFF, reason)),
            () ->
                start(
                    "reconcile",
                    () ->
                        new ReconcileTask(
                            config,
                            apis.org().orElseThrow(),
                            apis.github(),
                            config.reconcile().repositories()),
                    config.reconcile().interval()));
  }

  /** Without the writer's password the task fails: nobody must believe that payloads expire. */
  private void startRetention(WorkerConfig config, Duration retention) {
    start(
        "retention",
        () ->
            new PayloadRetention(
                config
                    .clickhouse()
                    .writer()
                    .orElseThrow(
                        () -> HooklineException.error("clickhouse.writerPassword is not set")),
                retention,
                Clock.systemUTC()),
        PayloadRetention.INTERVAL);
  }

  private static Task erasureTask(WorkerConfig config) {
    return new ErasureTask(
        new Erasures(
            config.clickhouse().writer().orElseThrow(), config.erasure(), config.outbox()));
  }

  private void startOutboxTasks(WorkerConfig config, OutboxDatabase outbox, OutboxReport report) {
    start(
        "rules",
        () -> report.watch(new RuleRunner(config, new Outbox(outbox))),
        config.rulesInterval());
    start("cleanup", () -> new OutboxAdmin(outbox)::clean, CLEANUP_INTERVAL);
    config
        .activeDestinations()
        .forEach(
            (name, settings) -> {
              Supplier<Task> sender =
                  () ->
                      new MessageSender(
                          new DestinationQueue(outbox, name),
                          settings,
                          settings.url().isPresent()
                              ? new HttpDestination(settings)
                              : new KafkaDestination(settings, config.kafka().access()),
                          report.metrics().attemptsOf(name));
              runners.add(
                  new TaskRunner(
                      "send-" + name, sender, Duration.ZERO, MessageSender.drainTimeout(settings)));
            });
  }

  private void start(String name, Supplier<Task> factory, Duration interval) {
    runners.add(new TaskRunner(name, factory, interval, Duration.ZERO));
  }

  private List<TaskStatus> tasks() {
    Stream<TaskRunner> connected = connections.stream().flatMap(ConnectionTasks::runners);
    List<TaskStatus> on =
        Stream.concat(runners.stream(), connected).map(TaskRunner::status).toList();
    // Beside reconcile-acme, "reconcile is off" would mislead.
    Stream<TaskStatus> stillOff =
        off.stream()
            .filter(task -> on.stream().noneMatch(it -> it.name().startsWith(task.name() + "-")));
    return Stream.concat(on.stream(), stillOff).toList();
  }

  /** Waits for the requests in flight, and records their outcomes. */
  @Override
  public void close() {
    runners.forEach(TaskRunner::stop);
    runners.forEach(TaskRunner::close);
    server.stop();
    database.ifPresent(OutboxDatabase::close);
  }
}
