package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.checker.DataLoss;
import dev.hookline.chaos.stack.BreakableView;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.tables.Ledger;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.config.Settings;
import dev.hookline.maintenance.backup.Backup;
import dev.hookline.maintenance.backup.BackupConfig;
import dev.hookline.maintenance.backup.BackupService;
import java.io.IOException;
import java.util.Map;
import java.util.function.Consumer;

/** Injects the loss of ClickHouse's, Flink's or Kafka's data. */
final class DataLossInjectors {

  private DataLossInjectors() {}

  /**
   * Backs up ClickHouse, waits for newer events, and then kills ClickHouse and deletes its data.
   * The job keeps running and keeps its state.
   */
  static final class ClickHouse extends DataLossInjector {

    private final BackupService backups;

    ClickHouse(ChaosStack stack, Consumer<DataLoss> losses) {
      super(stack, losses);
      Map<String, Object> settings = Map.of("to", stack.directory().data("backups").toString());
      this.backups = new BackupService(stack.sql(), Settings.of(BackupConfig.class, settings));
    }

    @Override
    String lose() throws FaultHadNoEffectException, IOException, InterruptedException {
      backups.create(/* full= */ true);
      awaitMoreEvents();
      Backup incremental = backups.create(/* full= */ false);
      long newerEvents = awaitMoreEvents();
      recordWritten();
      KillInjector.kill(stack.clickHouse());
      delete("clickhouse");
      return "ClickHouse lost all data, with %d events that the backup %s lacks"
          .formatted(newerEvents, incremental.name());
    }

    private long awaitMoreEvents() throws FaultHadNoEffectException, InterruptedException {
      long startCount = countEvents();
      Await.until("an event that is not in the backup", () -> countEvents() > startCount);
      return countEvents() - startCount;
    }

    @Override
    void replace() {
      stack.clickHouse().restart();
      stack.createSchema();
    }

    @Override
    void restore() {
      backups.restore(backups.find(BackupService.LATEST), this::onStep);
      // A backup does not copy all tables at the same instant, so the targets of these views must
      // be refilled, like those of a user's views.
      Ledger.refill(stack.sql());
      new BreakableView(stack.sql()).refill();
    }
  }

  /** Kills all Flink processes, and deletes the checkpoints and savepoints. */
  static final class FlinkState extends DataLossInjector {

    FlinkState(ChaosStack stack, Consumer<DataLoss> losses) {
      super(stack, losses);
    }

    @Override
    String lose() throws FaultHadNoEffectException, IOException {
      KillInjector.kill(stack.job().cluster());
      recordWritten();
      delete("flink/state");
      return "Flink lost its state of " + countEvents() + " stored events";
    }

    /** Starts the job, as a supervisor does before anybody has noticed the loss. */
    @Override
    void replace() {
      stack.job().cluster().restart();
    }
  }

  /**
   * Deletes Kafka's data. Flink is killed first, so that the deleted data includes records that the
   * job has not read.
   */
  static final class Kafka extends DataLossInjector {

    /** The number of unread records to wait for, which is about two seconds of deliveries. */
    private static final int MIN_UNREAD_RECORDS = 40;

    Kafka(ChaosStack stack, Consumer<DataLoss> losses) {
      super(stack, losses);
    }

    @Override
    String lose() throws FaultHadNoEffectException, IOException, InterruptedException {
      KillInjector.kill(stack.job().cluster());
      try (WebhookLog log = stack.openLog()) {
        long recordsAtKill = log.now().size();
        Await.until("new records", () -> log.now().size() >= recordsAtKill + MIN_UNREAD_RECORDS);
      }
      recordWritten();
      KillInjector.kill(stack.kafka());
      delete("kafka/data");
      return "Kafka lost all data, with at least %d records that the job had not read"
          .formatted(MIN_UNREAD_RECORDS);
    }

    @Override
    void replace() {
      stack.kafka().restart();
      stack.migrate();
    }

    @Override
    boolean losesEvents() {
      return true;
    }
  }
}
