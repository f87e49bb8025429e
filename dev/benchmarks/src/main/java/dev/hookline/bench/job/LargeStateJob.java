package dev.hookline.bench.job;

import dev.hookline.config.Settings;
import dev.hookline.jobs.JobConfig;
import dev.hookline.jobs.WebhookAnalyticsMain;
import dev.hookline.jobs.WebhookPipeline;
import dev.hookline.jobs.WebhookSinks;
import dev.hookline.jobs.bootstrap.StoredState;
import dev.hookline.jobs.dedup.FirstDelivery;
import dev.hookline.jobs.source.WebhookSource;
import dev.hookline.provider.WebhookNormalizer;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Random;
import org.apache.flink.streaming.api.environment.StreamExecutionEnvironment;
import org.apache.flink.util.function.ThrowingConsumer;

/** The Flink job with generated deduplication state. Its main method runs in the JobManager. */
public final class LargeStateJob {

  private LargeStateJob() {}

  /** The arguments are the job's settings file and the number of identities in its state. */
  public static void main(String[] args) throws Exception {
    var env =
        StreamExecutionEnvironment.getExecutionEnvironment(WebhookAnalyticsMain.flinkSettings());
    JobConfig config = Settings.load(Path.of(args[0]), JobConfig.class, System.getenv());
    WebhookPipeline.define(
        env,
        config,
        WebhookSource.of(config.kafka()),
        WebhookSource.inspector(config.kafka()),
        new WebhookNormalizer(config.lateness()),
        new RandomState(Integer.parseInt(args[1])),
        WebhookSinks.of(config));
    env.execute("large-state");
  }

  /**
   * Deduplication state with the given number of random identities, which stands in for the state
   * that a job accumulates from real events.
   */
  private record RandomState(int identities) implements StoredState {
    @Override
    public void forEachFirstDelivery(
        long receivedFrom, long receivedUntil, ThrowingConsumer<Delivery, Exception> action)
        throws Exception {
      long now = System.currentTimeMillis();
      Random random = new Random(1);
      for (int i = 0; i < identities; i++) {
        String id =
            HexFormat.of().toHexDigits(random.nextLong())
                + HexFormat.of().toHexDigits(random.nextLong());
        action.accept(
            new Delivery(
                "acme:custom-backend:" + id, now, new FirstDelivery(now, random.nextLong(), "")));
      }
    }
  }
}
