package dev.hookline.clients.progress;

import dev.hookline.clients.flink.FlinkClient;
import dev.hookline.clients.kafka.WebhookLog;
import java.io.IOException;
import java.util.Map;

/** How far the job is, according to Kafka and Flink. */
public interface JobProgress {

  /** Returns the offset of the next record to read, for each partition that has a commit. */
  Map<Integer, Long> committedOffsets() throws IOException;

  /** Returns the number of completed checkpoints. A new JobManager counts from 0. */
  long completedCheckpoints() throws IOException;

  /** Reads the progress from the servers. */
  static JobProgress of(WebhookLog log, FlinkClient flink) {
    return new JobProgress() {
      @Override
      public Map<Integer, Long> committedOffsets() {
        return log.committed();
      }

      @Override
      public long completedCheckpoints() throws IOException {
        return flink.checkpoints().orElseThrow().completed();
      }
    };
  }
}
