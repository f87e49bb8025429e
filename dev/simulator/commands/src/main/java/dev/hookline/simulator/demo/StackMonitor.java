package dev.hookline.simulator.demo;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.simulator.traffic.Traffic;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/**
 * Kills the working TaskManager of a local stack in a checkpoint, and measures memory and lag every
 * ten seconds.
 */
final class StackMonitor implements AutoCloseable {

  private static final double KILL_AFTER_SHARE = 0.3;

  private final Supervisor stack;
  private final Terminal terminal;
  private final WebhookLog log;
  private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor();
  private CompletableFuture<List<CheckpointKill.Kill>> killing;
  private List<CheckpointKill.Kill> kills = List.of();
  private volatile boolean closed;
  private volatile long peakPssKib;
  private volatile double maxLagSeconds;

  StackMonitor(Supervisor stack, Terminal terminal) {
    this.stack = stack;
    this.terminal = terminal;
    this.log = new WebhookLog(stack.installation().kafka());
    var unused = ticker.scheduleWithFixedDelay(this::sample, 0, 10, TimeUnit.SECONDS);
  }

  private void sample() {
    long pss = pssKib(ProcessHandle.current().pid());
    for (ManagedService service : stack.processes()) {
      pss += pssKib(service.pid());
    }
    peakPssKib = Math.max(peakPssKib, pss);
    try {
      maxLagSeconds = Math.max(maxLagSeconds, log.lag().age().toMillis() / 1000.0);
    } catch (HooklineException e) {
      // The lag is unknown while the job restarts. The next sample may know it.
    }
  }

  /**
   * Proportional set size: memory that processes share is counted once (proc(5), {@code
   * smaps_rollup}).
   */
  private static long pssKib(long pid) {
    try {
      for (String line : Files.readAllLines(Path.of("/proc/" + pid + "/smaps_rollup"))) {
        if (line.startsWith("Pss:")) {
          return Long.parseLong(line.replaceAll("\\D", ""));
        }
      }
    } catch (IOException gone) {
      // The process has ended and holds no memory.
      return 0;
    }
    return 0;
  }

  /** Kills the TaskManager once 30% of the deliveries have a response. */
  void killDuring(Traffic traffic, int events) {
    terminal.log("a TaskManager will be killed on purpose");
    killing =
        CompletableFuture.supplyAsync(
            () -> {
              Awaitility.await()
                  .forever()
                  .pollDelay(Duration.ZERO)
                  .pollInterval(Duration.ofMillis(20))
                  .pollInSameThread()
                  .dontCatchUncaughtExceptions()
                  .until(() -> closed || traffic.finished() >= events * KILL_AFTER_SHARE);
              return new CheckpointKill(
                      stack.flinkRest(),
                      stack.clickHouse(),
                      taskManager -> stack.flink().taskManager(taskManager).kill())
                  .run();
            });
  }

  /** Waits until the job has recovered. All deliveries must have been answered. */
  void awaitRecovery() {
    try {
      kills = killing.join();
    } catch (CompletionException e) {
      terminal.log("the kill failed: " + e.getCause().getMessage());
    }
  }

  void into(ObjectNode json) {
    CheckpointKill.Kill last = kills.isEmpty() ? null : kills.get(kills.size() - 1);
    json.put("taskmanager_kills", kills.size());
    json.put("checkpoint_in_progress_at_kill", last != null && last.failed());
    json.put("recovery_seconds", last == null ? null : tenths(last.recovery().toMillis() / 1000.0));
    json.put("peak_pss_mib", peakPssKib / 1024);
    json.put("max_lag_seconds", tenths(maxLagSeconds));
  }

  private static Double tenths(double value) {
    return Math.round(value * 10) / 10.0;
  }

  @Override
  public void close() {
    closed = true;
    ticker.execute(log::close); // the client belongs to that thread
    ticker.shutdown();
  }
}
