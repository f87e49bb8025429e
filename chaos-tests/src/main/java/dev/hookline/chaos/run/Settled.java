package dev.hookline.chaos.run;

import dev.hookline.audit.Settling;
import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.clients.progress.JobProgress;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/** Waits as the audit does: until the job has read and written everything that is in the log. */
record Settled(ChaosStack stack) implements JobProgress {

  /** The period after which a changed hour is written, the flush's, and some of each. */
  private static final Duration FIRING_AND_FLUSH = Duration.ofSeconds(8);

  private static final String COUNTS =
      "SELECT (SELECT count() FROM normalized_events), (SELECT count() FROM"
          + " employee_metrics_hourly), (SELECT count() FROM rejected_events), (SELECT count() FROM"
          + " events_by_hour)";

  /**
   * Waits.
   *
   * @return empty when settled; else what was missing after the limit
   * @throws IOException when Kafka does not say where the log ends
   */
  Optional<String> await(Duration limit) throws IOException, InterruptedException {
    Settling settling = new Settling(this, Sleeper.SYSTEM, FIRING_AND_FLUSH, step -> {});
    return settling.await(stack.log().now(), limit)
        ? Optional.empty()
        : Optional.of(settling.reason());
  }

  @Override
  public Map<Integer, Long> committedOffsets() throws IOException {
    return stack.log().committed(WebhookLog.JOB_GROUP);
  }

  @Override
  public long completedCheckpoints() throws IOException {
    return stack.flink().checkpoints().orElseThrow().completed();
  }

  @Override
  public String counts() throws IOException {
    try {
      return stack.sql().text(COUNTS, "TSV").strip();
    } catch (HooklineException e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
