package dev.hookline.contract;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Turns records into the rows that the job would write, without Kafka or a Flink cluster. The job's
 * jar provides it as a service, because that jar is not on the commands' class path.
 */
public interface OfflineJob {

  /**
   * Processes the records in their order, as a job without state would.
   *
   * @param settings the job's settings file
   * @return the rows in RowBinary, by their table with its columns, as in {@code t (a, b)}
   */
  Map<String, byte[]> run(
      List<WebhookRecord> records, Path settings, Map<String, String> environment);
}
