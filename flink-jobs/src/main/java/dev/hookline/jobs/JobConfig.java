package dev.hookline.jobs;

import dev.hookline.contract.settings.Durations;
import dev.hookline.contract.settings.KafkaAccess;
import dev.hookline.contract.settings.Secret;
import dev.hookline.contract.settings.Setting;
import dev.hookline.contract.settings.SettingException;
import dev.hookline.contract.settings.Size;
import dev.hookline.jobs.dedup.DedupHorizon;
import dev.hookline.provider.Lateness;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The job's settings, described in docs/configuration.md.
 *
 * @param kafka the cluster that has the events
 * @param clickhouse the server that stores the rows
 * @param dedup the detection of duplicates
 * @param windows the hourly windows
 */
public record JobConfig(Kafka kafka, ClickHouse clickhouse, Dedup dedup, Windows windows) {

  /** How long before the end of the dedup horizon an hour must close. */
  private static final Duration LATENESS_MARGIN = Duration.ofHours(1);

  /**
   * Checks that an hour closes while duplicates of its events are still detected.
   *
   * @throws SettingException naming the setting
   */
  public JobConfig {
    Duration most = dedup.horizon().minus(LATENESS_MARGIN);
    if (windows.lateness().compareTo(most) > 0) {
      throw new SettingException(
          "windows.lateness",
          "must be at most dedup.horizon - 1h = "
              + Durations.format(most)
              + ", otherwise an undetected duplicate could change an open hour; got "
              + Durations.format(windows.lateness()));
    }
  }

  /**
   * Checks the settings against the cluster's. While ClickHouse is unavailable, a checkpoint waits
   * for the inserts of the previous one.
   *
   * @param checkpointTimeout Flink's {@code execution.checkpointing.timeout}
   * @throws SettingException if a checkpoint would time out before the job gives up an insert
   */
  public void requireBelow(Duration checkpointTimeout) {
    Duration longest = clickhouse.retryBudget().plus(ClickHouse.ATTEMPT);
    if (longest.compareTo(checkpointTimeout) >= 0) {
      throw new SettingException(
          "clickhouse.retryBudget",
          "must be more than "
              + Durations.format(ClickHouse.ATTEMPT)
              + " (one attempt) below execution.checkpointing.timeout = "
              + Durations.format(checkpointTimeout)
              + ", otherwise checkpoints fail during an outage; got "
              + Durations.format(clickhouse.retryBudget()));
    }
  }

  /**
   * Returns the dedup horizon.
   *
   * @return with a state that outlives every duplicate that can still be read
   */
  public DedupHorizon dedupHorizon() {
    return DedupHorizon.of(dedup.horizon(), kafka.readableFor());
  }

  /**
   * Returns the rule that decides which events are late.
   *
   * @return never null
   */
  public Lateness lateness() {
    return new Lateness(windows.lateness());
  }

  /**
   * The Kafka cluster.
   *
   * @param bootstrapServers {@code host:port}, separated by commas
   * @param groupId consumer group that shows the job's progress
   * @param retention the longest {@code retention.ms} that the topic may have
   * @param segment the longest {@code segment.ms} that the topic may have
   * @param clientProperties access settings of the Kafka client
   */
  public record Kafka(
      @Setting(example = "kafka-1:9092,kafka-2:9092") String bootstrapServers,
      @Setting("hookline-job") String groupId,
      @Setting(value = "7d", min = "1min") Duration retention,
      @Setting(value = "1d", min = "1min") Duration segment,
      KafkaAccess clientProperties) {

    /**
     * Returns how long after its receipt a record can be read.
     *
     * @return retention plus one segment
     */
    public Duration readableFor() {
      return retention.plus(segment);
    }
  }

  /**
   * The ClickHouse server.
   *
   * @param url of ClickHouse's HTTP interface
   * @param database holds the tables
   * @param user may insert
   * @param password of the user; empty for none
   * @param flushInterval the longest time that a row of an hour or a reject waits for its block
   * @param retryBudget how long the job retries while the server is unavailable; then it fails and
   *     restarts from its checkpoint
   * @param uncommitted compressed events that each subtask may hold for the next checkpoints
   * @param rejectedBlocksDirectory folder or URI for blocks that the server refuses
   */
  public record ClickHouse(
      URI url,
      @Setting("hookline") String database,
      @Setting("hookline_writer") String user,
      Optional<Secret> password,
      @Setting(value = "1s", min = "10ms", max = "1min") Duration flushInterval,
      @Setting(value = "75s", min = "1s") Duration retryBudget,
      @Setting(value = "16MiB", min = "8MiB") Size uncommitted,
      Optional<String> rejectedBlocksDirectory) {

    /** The timeout of one insert attempt. */
    public static final Duration ATTEMPT = Duration.ofSeconds(20);

    /**
     * Checks the URL.
     *
     * @throws SettingException naming the setting
     */
    public ClickHouse {
      if (!Set.of("http", "https").contains(url.getScheme())) {
        throw new SettingException("url", "must be http://host:port or https://host:port");
      }
    }
  }

  /**
   * The detection of duplicates.
   *
   * @param horizon a duplicate received within this time after the first delivery is dropped
   */
  public record Dedup(@Setting(value = "7d", min = "2h") Duration horizon) {}

  /**
   * The hourly windows.
   *
   * @param lateness how long after its end an hour accepts events, by their time of receipt
   * @param fireInterval how often changed hours are written
   */
  public record Windows(
      @Setting(value = "4d", min = "1min") Duration lateness,
      @Setting(value = "5s", min = "100ms", max = "1h") Duration fireInterval) {}
}
