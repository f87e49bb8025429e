package dev.hookline.worker;

import dev.hookline.application.Application;
import dev.hookline.audit.TopicRetentionTask;
import dev.hookline.clients.Http;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.Connections;
import dev.hookline.config.Urls;
import dev.hookline.maintenance.Sweeper;
import dev.hookline.maintenance.deletion.EventRetention;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.outbox.OutboxEvents;
import dev.hookline.schema.WorkDatabase;
import dev.hookline.server.HttpServers;
import dev.hookline.status.GatewayAvailability;
import dev.hookline.tables.TableProgress;
import dev.hookline.task.PeriodicTask;
import dev.hookline.task.ScheduledTask;
import dev.hookline.watermark.JobTracker;
import dev.hookline.watermark.SharedFeed;
import dev.hookline.watermark.Watermark;
import dev.hookline.worker.rule.RuleRunner;
import dev.hookline.worker.send.HttpDestination;
import dev.hookline.worker.send.KafkaDestination;
import dev.hookline.worker.send.MessageSender;
import io.javalin.Javalin;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the background tasks. A task that needs PostgreSQL or a password is off unless that is
 * configured. A second worker does no harm, but takes no work off the first. An {@link Application}
 * adds further tasks.
 *
 * <ul>
 *   <li>{@code watermark} finds until when the job has stored all events ({@link JobTracker}).
 *   <li>{@code backup} backs up ClickHouse ({@link BackupTask}).
 *   <li>{@code tables} keeps the users' tables up to date ({@link UserTablesTask}).
 *   <li>{@code audit} compares new records with their rows ({@link AuditTask}).
 *   <li>{@code kafka-retention} deletes old records that are stored ({@link TopicRetentionTask}).
 *   <li>{@code erasure} repeats the deletions and erasures on new rows ({@link ErasureTask}).
 *   <li>{@code work-views} stops the builder's refreshable views ({@link WorkDatabase}).
 *   <li>{@code upgrade} rebuilds the objects after an upgrade ({@link UpgradeTask}).
 *   <li>{@code outages} records when senders may have given up on webhooks ({@link OutageTask}).
 *   <li>{@code rules} turns query results into messages in the outbox ({@link RuleRunner}).
 *   <li>{@code send-<destination>} sends them ({@link MessageSender}). One of these destinations is
 *       Kafka, for events that the gateway accepted during an outage.
 *   <li>{@code retention} deletes old payloads ({@link PayloadRetentionTask}).
 *   <li>{@code event-retention} deletes old events ({@link EventRetentionTask}).
 *   <li>{@code cleanup} deletes old messages.
 *   <li>{@code connections} runs the tasks of each provider ({@link ConnectionTaskManager}).
 * </ul>
 */
public final class Worker implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

  private static final Duration GATEWAY_TIMEOUT = Duration.ofSeconds(10);

  private final List<TaskRunner> runners = new CopyOnWriteArrayList<>();
  private final List<TaskStatus> disabled = new CopyOnWriteArrayList<>();
  private final Optional<OutboxDatabase> database;
  private final ConnectionTaskManager connections;
  private final Javalin server;
  private final SharedFeed feed;
  private final WatermarkReader watermark;
  private volatile Optional<UserTablesTask> tables = Optional.empty();

  /** Starts every configured task, also while the servers that it needs are down. */
  public Worker(WorkerConfig config, Map<String, String> environment) {
    database = config.outbox().url().map(url -> new OutboxDatabase(config.outbox()));
    Optional<OutboxReport> report =
        database.map(
            outbox ->
                new OutboxReport(new OutboxAdmin(outbox), config.activeDestinations().keySet()));
    Connections pipeline =
        new Connections(
            config.kafka(),
            new FlinkClient(config.flink()),
            config.clickhouse().auditor(),
            () -> database.isPresent() && OutboxEvents.mayExist(database.get()));
    CatchUp.Wait job = () -> CatchUp.awaitAccepted(pipeline, step -> {});
    JobTracker tracker =
        new JobTracker(
            config.kafka(),
            pipeline.flink(),
            pipeline.outboxCheck(),
            Clock.systemUTC(),
            System::nanoTime);
    feed =
        new SharedFeed(
            config.clickhouse().writer().orElse(pipeline.clickHouse()), tracker, System::nanoTime);
    watermark = new WatermarkReader(tracker, feed, pipeline.clickHouse(), this::tableProgress);
    ApplicationTasks application = WorkerPlugin.load().tasks(config.taskContext(job, feed));
    AuditTask audit =
        new AuditTask(config, tracker, feed, application.auditCheck(), this::tableProgress);
    List<ScheduledTask> writingTasks = writingTasks(config, application, audit);
    Optional<BackupTask> backup = BackupTask.of(config);
    connections = new ConnectionTaskManager(config, environment, application, job);
    // The server starts first, so that no task is running if the port is taken.
    server =
        new WorkerRoutes(
                this::tasks, () -> readWatermark(audit), application, report, backup, audit)
            .createServer(config);
    HttpServers.start(server, "listen");
    start("watermark", () -> tracker, JobTracker.INTERVAL);
    if (config.clickhouse().writerPassword().isPresent()) {
      writingTasks.forEach(task -> start(task.name(), task.factory(), task.interval()));
      config
          .admin(environment)
          .ifPresentOrElse(
              admin -> startOutageTask(config, admin, tracker),
              () -> reportOff("outages", "admin is not set"));
    } else {
      // The first of these tasks stands for all of them, as the rules do for the outbox's tasks.
      reportOff(writingTasks.get(0).name(), "clickhouse.writerPassword is not set");
    }
    start(
        "kafka-retention",
        () -> new TopicRetentionTask(config.kafka(), pipeline.clickHouse(), Clock.systemUTC()),
        TopicRetentionTask.INTERVAL);
    config.payloadRetention().ifPresent(retention -> startRetention(config, retention));
    EventRetention events =
        EventRetention.of(config.eventRetention(), config.eventRetentionBySource());
    // Also without a retention, so that the commands learn that it was removed.
    if (events.isOn() || config.clickhouse().writerPassword().isPresent()) {
      start(
          "event-retention",
          () ->
              new EventRetentionTask(
                  config.requireWriter(), sweeper(config), events, feed, Clock.systemUTC()),
          EventRetentionTask.INTERVAL);
    }
    if (database.isPresent()) {
      startOutboxTasks(config, database.get(), report.get());
    } else {
      reportOff("rules", "outbox.url is not set");
    }
    backup.ifPresent(task -> start("backup", () -> task, task.pollInterval()));

    start("connections", () -> connections, ConnectionTaskManager.POLL_INTERVAL);
  }

  private List<ScheduledTask> writingTasks(
      WorkerConfig config, ApplicationTasks application, AuditTask audit) {
    List<ScheduledTask> tasks = new ArrayList<>(application.writing());
    tasks.add(new ScheduledTask("tables", () -> newTablesTask(config), UserTablesTask.INTERVAL));
    tasks.add(new ScheduledTask("audit", () -> audit, AuditTask.POLL_INTERVAL));
    tasks.add(
        new ScheduledTask(
            "erasure", () -> new ErasureTask(sweeper(config), feed), ErasureTask.INTERVAL));
    PeriodicTask workViews =
        () -> WorkDatabase.stopRefreshes(config.requireWriter()).forEach(LOG::warn);
    tasks.add(new ScheduledTask("work-views", () -> workViews, Duration.ofMinutes(1)));
    tasks.add(new ScheduledTask("upgrade", () -> newUpgradeTask(config), UpgradeTask.INTERVAL));
    tasks.add(
        new ScheduledTask(
            "confidential-issues",
            () -> ConfidentialTitleTask.ofIssues(config.requireWriter(), feed),
            ConfidentialTitleTask.INTERVAL));
    return tasks;
  }

  private PeriodicTask newUpgradeTask(WorkerConfig config) {
    FlinkClient flink = new FlinkClient(config.flink());
    Connections pipeline = new Connections(config.kafka(), flink, config.requireWriter());
    return new UpgradeTask(
        config.requireWriter(),
        sweeper(config),
        feed,
        () -> flink.providersVersion().value().orElse(0),
        () -> CatchUp.awaitTopic(pipeline, UpgradeTask.JOB_TIMEOUT, Sleeper.SYSTEM, step -> {}));
  }

  private void startOutageTask(WorkerConfig config, Urls admin, JobTracker tracker) {
    Supplier<PeriodicTask> task =
        () ->
            new OutageTask(
                config.requireWriter(),
                () -> GatewayAvailability.read(admin),
                () -> responds(config.imports().gateway()),
                () -> tracker.stored().completeUntil(),
                Clock.systemUTC());
    runners.add(new TaskRunner("outages", task, OutageTask.INTERVAL, OutageTask.STOP_TIMEOUT));
  }

  /** The gateway answers this request with 404, and a proxy without a gateway with 5xx. */
  private static boolean responds(URI gateway) {
    try {
      return Http.get(gateway.resolve("/"), GATEWAY_TIMEOUT).status() < 500;
    } catch (IOException e) {
      return false;
    }
  }

  private PeriodicTask newTablesTask(WorkerConfig config) {
    tables = Optional.of(new UserTablesTask(config.requireWriter(), feed));
    return tables.get();
  }

  private List<TableProgress> tableProgress() {
    return tables.map(UserTablesTask::progress).orElse(List.of());
  }

  /** Whoever asks may have changed a table, or wants to know about damage. */
  private Watermark readWatermark(AuditTask audit) {
    feed.wake();
    Watermark read = watermark.read();
    return audit.interval().map(read::withAuditInterval).orElse(read);
  }

  private void reportOff(String name, String reason) {
    disabled.add(new TaskStatus(name, TaskStatus.OFF, reason));
  }

  /**
   * Starts the retention task. Without the writer's password it fails visibly, and is not just off.
   */
  private void startRetention(WorkerConfig config, Duration retention) {
    start(
        "retention",
        () ->
            new PayloadRetentionTask(
                config.requireWriter(), sweeper(config), retention, Clock.systemUTC()),
        PayloadRetentionTask.INTERVAL);
  }

  private static Sweeper sweeper(WorkerConfig config) {
    return new Sweeper(config.requireWriter(), config.erasure(), config.outbox());
  }

  private void startOutboxTasks(WorkerConfig config, OutboxDatabase outbox, OutboxReport report) {
    start(
        "rules",
        () -> report.watch(new RuleRunner(config, new Outbox(outbox), feed, watermark)),
        config.rulesInterval());
    start("cleanup", () -> new OutboxAdmin(outbox)::clean, CLEANUP_INTERVAL);
    config
        .activeDestinations()
        .forEach(
            (name, settings) -> {
              Supplier<PeriodicTask> sender =
                  () ->
                      new MessageSender(
                          new DestinationQueue(outbox, name),
                          settings,
                          settings.url().isPresent()
                              ? new HttpDestination(settings)
                              : new KafkaDestination(settings, config.kafka()),
                          report.metrics().attemptsOf(name));
              runners.add(
                  new TaskRunner(
                      "send-" + name, sender, Duration.ZERO, MessageSender.drainTimeout(settings)));
            });
  }

  private void start(String name, Supplier<PeriodicTask> factory, Duration interval) {
    Duration stopTimeout = name.equals("tables") ? UserTablesTask.STOP_TIMEOUT : Duration.ZERO;
    runners.add(new TaskRunner(name, factory, interval, stopTimeout));
  }

  private List<TaskStatus> tasks() {
    Stream<TaskRunner> enabled = Stream.concat(runners.stream(), connections.runners());
    return Stream.concat(enabled.map(TaskRunner::status), disabled.stream()).toList();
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
