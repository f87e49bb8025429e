package dev.hookline.worker;

import dev.hookline.alerts.AlertConfig;
import dev.hookline.config.HostCheck;
import dev.hookline.outbox.OutboxException;
import dev.hookline.server.HttpServers;
import dev.hookline.watermark.Watermark;
import dev.hookline.worker.rule.RuleRunner;
import io.javalin.Javalin;
import io.javalin.config.JavalinConfig;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The routes of the worker: its health, watermark, tasks, metrics and alerts. */
final class WorkerRoutes {
  private static final String ALERTS_ARE_OFF =
      "Alerts are off. Start the stack with “hookline up --with outbox”, or set the worker's outbox.url.";

  private final Supplier<List<TaskStatus>> tasks;
  private final Supplier<Watermark> watermark;
  private final ApplicationTasks application;
  private final Optional<OutboxReport> outbox;
  private final Optional<BackupTask> backup;
  private final AuditTask audit;

  WorkerRoutes(
      Supplier<List<TaskStatus>> tasks,
      Supplier<Watermark> watermark,
      ApplicationTasks application,
      Optional<OutboxReport> outbox,
      Optional<BackupTask> backup,
      AuditTask audit) {
    this.tasks = tasks;
    this.watermark = watermark;
    this.application = application;
    this.outbox = outbox;
    this.backup = backup;
    this.audit = audit;
  }

  /** Creates a server that does not listen yet. */
  Javalin createServer(WorkerConfig config) {
    return HttpServers.createAdmin(
        config.listen(),
        new HostCheck(config.allowedHosts()),
        this::readinessError,
        this::metrics,
        javalin -> addRoutes(javalin, config.alerts()));
  }

  private void addRoutes(JavalinConfig javalin, AlertConfig alerts) {
    javalin.routes.get("/tasks", request -> request.json(tasks.get()));
    javalin.routes.get(
        "/watermark",
        request -> request.contentType("application/json").result(watermark.get().toJson()));
    javalin.routes.get(
        "/alerts",
        request ->
            request.json(
                outbox
                    .map(OutboxReport::alerts)
                    .orElseGet(
                        () ->
                            Map.of(
                                "problem",
                                ALERTS_ARE_OFF,
                                "rules",
                                RuleRunner.withoutOutbox(alerts)))));
    javalin.routes.exception(
        OutboxException.class,
        (e, request) ->
            request.status(503).result("The worker cannot read the outbox. " + e.getMessage()));
  }

  private Optional<String> readinessError() {
    List<String> failures =
        tasks.get().stream()
            .filter(task -> task.state().equals(TaskStatus.FAILING))
            .map(task -> "task " + task.text())
            .toList();
    return failures.isEmpty() ? Optional.empty() : Optional.of(String.join("\n", failures));
  }

  private String metrics() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    for (TaskStatus task : tasks.get()) {
      Gauge.builder("hookline.worker.task", () -> 1)
          .tags("task", task.name(), "state", task.state())
          .register(registry);
    }
    Map<String, Number> gauges = new HashMap<>(application.gauges().get());
    audit.lag().ifPresent(records -> gauges.put("audit.lag.records", records));
    backup.ifPresent(
        task -> {
          gauges.put("backup.interval.seconds", task.interval().toSeconds());
          task.age().ifPresent(age -> gauges.put("backup.age.seconds", age.toSeconds()));
        });
    gauges.forEach(
        (name, value) -> Gauge.builder("hookline.worker." + name, () -> value).register(registry));
    return registry.scrape() + outbox.map(OutboxReport::scrape).orElse("");
  }
}
