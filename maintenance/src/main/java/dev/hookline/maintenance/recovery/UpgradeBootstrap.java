package dev.hookline.maintenance.recovery;

import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.status.RebuildRequest;
import dev.hookline.status.RecoveryState;
import java.util.function.Consumer;

/**
 * Continues an upgrade that cannot use the job's state, with the steps of a {@link Recovery} that
 * need a stopped job. The job then takes its state from the stored events and reads Kafka from the
 * first record, which includes the events of the blocks in its discarded checkpoint. The worker
 * rebuilds the objects, because the {@link RebuildRequest} is open.
 */
public final class UpgradeBootstrap {

  private UpgradeBootstrap() {}

  /**
   * Does nothing unless the state is {@link RecoveryState#UPGRADING}. The job must be stopped.
   *
   * @param discardState deletes the job's checkpoints
   */
  public static void runIfNeeded(
      KafkaConfig kafka,
      ClickHouseClient writer,
      Runnable discardState,
      Consumer<String> progress) {
    if (RecoveryState.read(writer) != RecoveryState.UPGRADING) {
      return;
    }
    progress.accept("upgrading: computing the hourly tables");
    new EventTableRepair(writer.withTimeout(Recovery.STATEMENT_TIMEOUT)).recount();
    try (WebhookLog log = new WebhookLog(kafka)) {
      log.rewindJob();
    }
    discardState.run();
    RecoveryState.RECOVERED.store(writer);
  }
}
