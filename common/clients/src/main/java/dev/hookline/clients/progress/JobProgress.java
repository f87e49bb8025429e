package dev.hookline.clients.progress;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.WebhookLog;
import java.io.IOException;
import java.util.Map;

/** How far the job is, according to Kafka and Flink. */
public interface JobProgress {

  /** Returns the offset of the next record to read, for each partition that has a commit. */
  Map<Integer, Long> committedOffsets() throws IOException;

  /** Returns a number that grows by one with a completed checkpoint, and never falls. */
  long completedCheckpoints() throws IOException;

  /** Reads the progress from the servers. */
  static JobProgress of(WebhookLog log, FlinkClient flink) {
    CheckpointTally tally = new CheckpointTally();
    return new JobProgress() {
      @Override
      public Map<Integer, Long> committedOffsets() {
        return log.committed();
      }

      @Override
      public long completedCheckpoints() throws IOException {
        return tally.add(flink.checkpointCount().orElseThrow());
      }
    };
  }
}
