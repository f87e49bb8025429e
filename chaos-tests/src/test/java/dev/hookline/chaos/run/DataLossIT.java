package dev.hookline.chaos.run;

import dev.hookline.chaos.nemesis.FaultKind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Deletes ClickHouse's data, and runs the product's recovery. Each recovery takes minutes, so only
 * {@code ./hookline chaos} loses the data of Flink and of Kafka.
 */
@Tag("long")
class DataLossIT {

  static final Schedule SCHEDULE = ShortSchedules.inSequence(3, FaultKind.RESTORE_CLICKHOUSE);

  @Test
  void theRecoveryRestoresEachEventOnce() throws Exception {
    ShortSchedules.assertPasses(SCHEDULE);
  }
}
