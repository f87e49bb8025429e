package dev.hookline.cli.audit;

import dev.hookline.cli.CliFailure;
import dev.hookline.cli.Progress;
import dev.hookline.cli.Terminal;
import dev.hookline.cli.Waiting;
import dev.hookline.cli.deployment.Target;
import dev.hookline.cli.deployment.WebhookLog;
import dev.hookline.devstack.flink.FlinkRest;
import dev.hookline.outbox.table.Outbox;
import dev.hookline.outbox.table.OutboxDatabase;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/** Waits until every event that Kafka has now is a row. */
public final class CatchUp implements JobProgress {
  private static final Duration LIMIT = Duration.ofMinutes(5);

  private final WebhookLog log;
  private final FlinkRest flink;

  private CatchUp(WebhookLog log, FlinkRest flink) {
    this.log = log;
    this.flink = flink;
  }

  /**
   * Waits.
   *
   * @throws CliFailure if the job stays behind
   */
  public static void await(Target target, Terminal terminal) throws InterruptedException {
    requireNoEventInOutbox(target);
    try (WebhookLog log = new WebhookLog(target.kafka());
        Progress progress = terminal.progress("waiting")) {
      progress.at("for the job to write what was accepted so far");
      Settling settling =
          new Settling(
              new CatchUp(log, new FlinkRest(target.flink())),
              Waiting.REAL,
              Duration.ZERO,
              step -> {});
      if (!settling.await(log.now(), LIMIT)) {
        throw CliFailure.undecided(
            "the job is behind: " + settling.reason() + "; run 'hookline status'");
      }
    }
  }

  private static void requireNoEventInOutbox(Target target) {
    if (target.outbox().url().isPresent()) {
      try (OutboxDatabase database = new OutboxDatabase(target.outbox())) {
        if (new Outbox(database).hasEvents()) {
          throw CliFailure.undecided(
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
