package dev.hookline.cli.installation;

import dev.hookline.audit.Settling;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Waits until every event that Kafka has now is a row. */
public final class CatchUp implements JobProgress {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final WebhookLog log;
  private final FlinkClient flink;

  private CatchUp(WebhookLog log, FlinkClient flink) {
    this.log = log;
    this.flink = flink;
  }

  /**
   * Waits.
   *
   * @throws HooklineException if the job stays behind
   */
  public static void await(Installation target, Terminal terminal) throws InterruptedException {
    requireNoEventInOutbox(target);
    try (WebhookLog log = new WebhookLog(target.kafka());
        Progress progress = terminal.progress("waiting")) {
      progress.at("for the job to write what was accepted so far");
      Settling settling =
          new Settling(
              new CatchUp(log, new FlinkClient(target.flink())),
              Sleeper.SYSTEM,
              Duration.ZERO,
              step -> {});
      if (!settling.await(log.now(), LIMIT)) {
        throw HooklineException.error(
            "the job is behind: " + settling.reason() + "; run 'hookline status'");
      }
    }
  }

  private static void requireNoEventInOutbox(Installation target) {
    if (target.outbox().url().isPresent()) {
      try (OutboxDatabase database = new OutboxDatabase(target.outbox())) {
        if (new Outbox(database).hasEvents()) {
          throw HooklineException.error(
              "accepted events still wait for Kafka; try again when 'hookline outbox list --to webhook-events' is empty");
        }
      }
    }
  }

  @Override
  public Map<Integer, Long> committedOffsets() {
    return log.committed();
  }

  @Override
  public long completedCheckpoints() throws IOException {
    return flink.checkpoints().orElseThrow().completed();
  }

  /** Events are written with the checkpoints, so no count is needed. */
  @Override
  public String counts() {
    return "";
  }
}
