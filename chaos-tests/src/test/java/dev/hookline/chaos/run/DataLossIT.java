package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Deletes the data of ClickHouse, Flink and Kafka in turn, and runs the product's recovery. */
@Tag("long")
class DataLossIT {

  static final Schedule SCHEDULE =
      ShortSchedules.inSequence(
          3, FaultKind.RESTORE_CLICKHOUSE, FaultKind.LOSE_FLINK_STATE, FaultKind.LOSE_KAFKA);

  @Test
  void theRecoveryRestoresEachEventOnce() throws Exception {
    ShortSchedules.assertPasses(SCHEDULE);
  }
}
