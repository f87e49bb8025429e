package dev.hookline.worker;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.CatchUp;
import dev.hookline.clients.progress.JobProgress;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.reconciler.JobWait;
import java.time.Duration;
import java.util.Optional;

/** Waits for the accepted events in Kafka, and fails while the outbox has any. */
record AcceptedEventsWait(WorkerConfig config, Optional<OutboxDatabase> outbox) implements JobWait {
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(5);

  @Override
  public void await() throws InterruptedException {
    if (outbox.isPresent() && new Outbox(outbox.get()).hasEvents()) {
      throw HooklineException.error(
          "accepted events still wait for Kafka; see 'hookline outbox list --to webhook-events'");
    }
    try (WebhookLog log = WebhookLog.failingFast(config.kafka())) {
      JobProgress job = JobProgress.of(log, new FlinkClient(config.flink()));
      CatchUp catchUp = new CatchUp(job, log.now(), Sleeper.SYSTEM);
      if (!catchUp.await(CATCH_UP_TIMEOUT, step -> {})) {
        throw HooklineException.error("the job is behind, " + catchUp.reason());
      }
    }
  }
}
