package dev.hookline.jobs;

import dev.hookline.config.SettingException;
import dev.hookline.config.Settings;
import dev.hookline.jobs.bootstrap.ClickHouseState;
import dev.hookline.jobs.source.WebhookSource;
import dev.hookline.provider.Providers;
import dev.hookline.provider.WebhookNormalizer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.configuration.PipelineOptions;
import org.apache.flink.core.execution.CheckpointingMode;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the job and submits it: {@code --config FILE}. Checkpoints, state backend and restarts are
 * configured on the cluster.
 */
public final class WebhookAnalyticsMain {
  /** The job's name in Flink. */
  public static final String JOB_NAME = "hookline";

  private static final Logger LOG = LoggerFactory.getLogger(WebhookAnalyticsMain.class);
  private static final int EXIT_INVALID_SETTINGS = 2;

  private WebhookAnalyticsMain() {}

  /**
   * Runs the job.
   *
   * @param args {@code --config FILE}
   * @throws Exception if Flink does not accept the job
   */
  public static void main(String[] args) throws Exception {
    StreamExecutionEnvironment env =
        StreamExecutionEnvironment.getExecutionEnvironment(flinkSettings());
    try {
      assemble(env, Settings.load(configFile(args), JobConfig.class, System.getenv()));
    } catch (SettingException e) {
      exitWithError(e);
      return;
    }
    env.execute(JOB_NAME);
  }

  /**
   * Returns the Flink settings that the code relies on. They override those of the cluster.
   *
   * <p>Kryo is disabled. Object reuse is enabled, because records are never modified.
   */
  public static Configuration flinkSettings() {
    Configuration settings = new Configuration();
    settings.set(PipelineOptions.GENERIC_TYPES, false);
    settings.set(PipelineOptions.OBJECT_REUSE, true);
    // An upgrade rebuilds the objects only when no older job writes them any more.
    settings.set(
        PipelineOptions.GLOBAL_JOB_PARAMETERS,
        Map.of(Providers.VERSION_PARAMETER, Integer.toString(Providers.VERSION)));
    // Nearly every identity is new. Without a Bloom filter each lookup would read all SST files.
    settings.setString("state.backend.rocksdb.use-bloom-filter", "true");
    // Partition the filters. Otherwise the filter of a large SST file would be evicted from the
    // block cache and read again for each event.
    settings.setString("state.backend.rocksdb.memory.partitioned-index-filters", "true");
    // The filters live in managed memory, so a state that outgrows it becomes slower instead of
    // exhausting the machine. Each checkpoint empties the write buffers, so they need little of it.
    settings.setString("state.backend.rocksdb.memory.high-prio-pool-ratio", "0.75");
    settings.setString("state.backend.rocksdb.memory.write-buffer-ratio", "0.2");
    settings.setString("state.backend.rocksdb.writebuffer.size", "16mb");
    // An identity is written once and rarely read, so tiers rewrite it far less often than levels.
    settings.setString("state.backend.rocksdb.compaction.style", "UNIVERSAL");
    settings.setString("state.backend.rocksdb.compression.per.level", "NO_COMPRESSION");
    // With Flink's default of 2 threads, a large compaction would hold up the small ones. Each
    // lookup checks the filter of every file that waits for those.
    settings.setString("state.backend.rocksdb.thread.num", "4");
    settings.setString("state.backend.rocksdb.options-factory", RocksDbLimits.class.getName());
    // RocksDB would log several kilobytes for each checkpoint, some of them as warnings.
    settings.setString("state.backend.rocksdb.log.level", "ERROR_LEVEL");
    return settings;
  }

  static void assemble(StreamExecutionEnvironment env, JobConfig config) {
    if (!env.getCheckpointConfig().isCheckpointingEnabled()) {
      throw new SettingException(
          "execution.checkpointing.interval",
          "must be set in Flink's configuration: exactly-once needs checkpoints");
    }
    if (env.getCheckpointConfig().getCheckpointingConsistencyMode()
        != CheckpointingMode.EXACTLY_ONCE) {
      throw new SettingException(
          "execution.checkpointing.mode",
          "must be EXACTLY_ONCE in Flink's configuration: with AT_LEAST_ONCE, a restore can count"
              + " an event twice");
    }
    config.validateCheckpointTimeout(
        Duration.ofMillis(env.getCheckpointConfig().getCheckpointTimeout()));
    LOG.info("starting with {}", config);
    WebhookPipeline.define(
        env,
        config,
        WebhookSource.of(config.kafka()),
        WebhookSource.inspector(config.kafka()),
        new WebhookNormalizer(config.lateness()),
        new ClickHouseState(config),
        WebhookSinks.of(config));
  }

  private static Path configFile(String[] args) {
    if (args.length != 2 || !args[0].equals("--config")) {
      throw new SettingException("arguments", "must be --config FILE");
    }
    return Path.of(args[1]);
  }

  /** Exits with a one-line error, because Flink would print stack traces for an exception. */
  private static void exitWithError(SettingException e) {
    LOG.error("cannot start: {}", e.getMessage());
    System.err.println("cannot start: " + e.getMessage());
    System.exit(EXIT_INVALID_SETTINGS);
  }
}
