package dev.hookline.clients.progress;

import java.io.IOException;
import java.util.Map;

/** The job's progress, as reported by Kafka, Flink and ClickHouse. */
public interface JobProgress {

  /**
   * What the job's source has committed for its group.
   *
   * @return the offset of the next record to read, by partition; one without a commit is missing
   * @throws IOException when the server does not answer
   */
  Map<Integer, Long> committedOffsets() throws IOException;

  /**
   * How many checkpoints the present JobManager has seen completed; a new JobManager counts from 0.
   *
   * @return 0 or more
   * @throws IOException when the server does not answer
   */
  long completedCheckpoints() throws IOException;

  /**
   * The current row counts inside the cut.
   *
   * @return a text that changes when the counts change
   * @throws IOException when the server does not answer
   */
  String counts() throws IOException;
}
