package dev.hookline.worker;

import dev.hookline.outbox.OutboxAdmin;
import dev.hookline.outbox.OutboxAdmin.Backlog;
import dev.hookline.outbox.OutboxException;
import dev.hookline.worker.rule.RuleRunner;
import io.javalin.Javalin;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/**
 * Serves {@code /readyz}, {@code /metrics}, and {@code /alerts} for the console. It has no
 * authentication.
 */
final class WorkerServer implements AutoCloseable {
  private static final int THREADS = 8;
  private static final int MESSAGES = 50;

  private final OutboxAdmin outbox;
  private final Set<String> targets;
  private final Javalin server;

  WorkerServer(
      InetSocketAddress listen,
      OutboxAdmin outbox,
      Set<String> targets,
      RuleRunner rules,
      DispatcherMetrics metrics) {
    this.outbox = outbox;
    this.targets = targets;
    server =
        Javalin.create(
                javalin -> {
                  javalin.startup.showJavalinBanner = false;
                  javalin.startup.showOldJavalinVersionWarning = false;
                  javalin.jetty.host = listen.getHostString();
                  javalin.jetty.port = listen.getPort();
                  javalin.jetty.threadPool = new QueuedThreadPool(THREADS, 2);
                  javalin.routes.get(
                      "/readyz",
                      request -> {
                        outbox.database().ping();
                        request.result("ok\n");
                      });
                  javalin.routes.get(
                      "/metrics",
                      request ->
                          request
                              .contentType("text/plain; version=0.0.4")
                              .result(metrics.scrape(backlogs(), rules.statuses())));
                  javalin.routes.get(
                      "/alerts",
                      request ->
                          request.json(
                              Map.of(
                                  "targets",
                                  backlogs(),
                                  "rules",
                                  rules.statuses(),
                                  "messages",
                                  outbox.listOfRules(MESSAGES))));
                  javalin.routes.exception(
                      OutboxException.class,
                      (e, request) -> request.status(503).result(e.getMessage()));
                })
            .start();
  }

  /** Also those that are empty, and those of targets that are no longer configured. */
  private List<Backlog> backlogs() {
    Map<String, Backlog> all = new TreeMap<>();
    targets.forEach(target -> all.put(target, new Backlog(target, 0, 0, 0, false)));
    outbox.backlogs().forEach(backlog -> all.put(backlog.target(), backlog));
    return List.copyOf(all.values());
  }

  @Override
  public void close() {
    server.stop();
  }
}
