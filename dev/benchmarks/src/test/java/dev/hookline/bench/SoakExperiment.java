package dev.hookline.bench;

import static dev.hookline.bench.Benchmark.percentile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.hookline.cli.CliContext;
import dev.hookline.clients.HooklineException;
import dev.hookline.clients.Sleeper;
import dev.hookline.simulator.receiver.Receiver;
import dev.hookline.standalone.servers.FileTree;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.servers.PrivateFile;
import dev.hookline.standalone.supervisor.StackSettings;
import dev.hookline.standalone.supervisor.Supervisor;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/**
 * A manual experiment that the build does not run. It looks for resources that grow with the
 * uptime, and writes {@code target/soak/samples.tsv}. The stack has the outbox, an alert for each
 * event, and a derived table. The first round sends one event per checkpoint, and the other rounds
 * one per ten checkpoints.
 */
class SoakExperiment {
  private static final Path ROOT = Path.of(System.getProperty("hookline.root", "../.."));
  private static final Path DIST =
      Path.of(System.getProperty("hookline.dist", "../../target/dist"));
  private static final Path HOME = ROOT.resolve("target/soak");
  private static final int CHECKPOINTS = 20_000;
  private static final int ROUNDS = 20;
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final String DERIVED_TABLE =
      """
      -- every: 5s
      SELECT event_type, count() AS events FROM v_events GROUP BY event_type""";

  private static final String ALERT_RULE =
      """
      -- rule: soak
      -- to: team
      -- expire: 2min
      -- text: {subject} has arrived
      SELECT event_id AS subject, 'stored' AS cause, received_at AS at
      FROM v_events WHERE org = {org:String}""";

  private Path checkpointDirectory;
  private long checkpoint;
  private int events;

  @Test
  void anIdleCheckpointDoesNotGrow() throws Exception {
    FileTree.delete(HOME);
    List<DeliveryFactory.Body> bodies = DeliveryFactory.averaging(8_500).bodies();
    ResourceSamples samples = new ResourceSamples(HOME);
    List<Double> idleKilobytes = new ArrayList<>();
    try (Receiver receiver = new Receiver();
        Supervisor stack = start(receiver)) {
      shortenCheckpointInterval(stack, HOME.resolve("flink"));
      var failureAtStart = stack.flink().rest().latestFailure().value();
      for (int round = 1; round <= ROUNDS; round++) {
        idleKilobytes.add(runRound(stack, bodies, round == 1 ? 1 : 10));
        samples.add(round, "flink: median checkpoint, kB", idleKilobytes.get(round - 1));
        samples.addAll(round, stack.processes());
        System.out.printf("round %d of %d: %d events%n", round, ROUNDS, events);
      }
      assertThat(stack.flink().rest().latestFailure().value())
          .as("a restart of the job, which would hide what has grown")
          .isEqualTo(failureAtStart);
      await("one alert for each event")
          .atMost(TIMEOUT)
          .untilAsserted(() -> assertThat(receiver.messages().size()).isEqualTo(events));
    }
    // The size grows until RocksDB starts a new MANIFEST file, so compare the peaks.
    assertThat(Collections.max(idleKilobytes.subList(ROUNDS / 2, ROUNDS)))
        .as("kB of an idle checkpoint in the second half")
        .isLessThan(1.2 * Collections.max(idleKilobytes.subList(1, ROUNDS / 2)));
  }

  private static Supervisor start(Receiver receiver) throws IOException {
    Path conf = HOME.resolve("conf");
    PrivateFile.write(conf.resolve("tables/soak.sql"), DERIVED_TABLE);
    PrivateFile.write(conf.resolve("rules/soak.sql"), ALERT_RULE);
    for (String file : List.of("job.yaml", "console.yaml", "worker.yaml", "apis.yaml")) {
      Files.copy(ROOT.resolve("conf").resolve(file), conf.resolve(file));
    }
    CliContext context =
        new CliContext(System.getenv(), ROOT, DIST, HOME, System.err, System.err)
            .with(StackSettings.WITH, StackSettings.OUTBOX)
            .with("HOOKLINE_ALERT_URL", receiver.url())
            .with("HOOKLINE_ALERT_NETWORK", "private");
    return Supervisor.start(context, ROOT.resolve("conf/demo.yaml"), context.terminal(false))
        .requireJob();
  }

  /**
   * Shortens the checkpoint interval in Flink's configuration and kills the JobManager, which the
   * supervisor then restarts with the changed file.
   */
  private void shortenCheckpointInterval(Supervisor stack, Path flink)
      throws IOException, InterruptedException {
    Path config = flink.resolve("conf/config.yaml");
    Files.writeString(
        config,
        Files.readString(config)
            .replaceFirst("interval: .*(\\s+)min-pause: .*", "interval: 40 ms$1min-pause: 20 ms"));
    String jobId = stack.flink().rest().job().value().orElseThrow().id();
    checkpointDirectory = flink.resolve("state/checkpoints/000002").resolve(jobId);
    stack.flink().jobManager().kill();
    awaitCheckpoint();
  }

  /** Returns the kilobytes that Flink's processes wrote for the round's median checkpoint. */
  private double runRound(
      Supervisor stack, List<DeliveryFactory.Body> bodies, int checkpointsPerEvent)
      throws IOException, InterruptedException {
    WebhookSender sender = new WebhookSender(stack.installation());
    List<Double> kilobytes = new ArrayList<>();
    for (int i = 0; i < CHECKPOINTS / ROUNDS; i++) {
      long previousCheckpoint = checkpoint;
      long previousBytes = writtenByFlink(stack);
      if (i % checkpointsPerEvent == 0) {
        DeliveryFactory.Body body = bodies.get(events++ % bodies.size());
        sender.send(body.eventType(), UUID.randomUUID().toString(), body.bytes());
      }
      awaitCheckpoint();
      kilobytes.add(
          (writtenByFlink(stack) - previousBytes) / 1e3 / (checkpoint - previousCheckpoint));
    }
    return percentile(kilobytes, 50);
  }

  private static long writtenByFlink(Supervisor stack) throws IOException {
    long bytes = 0;
    for (ManagedService process : stack.flink().members()) {
      bytes += ResourceSamples.writtenBytes(process.pid());
    }
    return bytes;
  }

  private void awaitCheckpoint() throws InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    if (!Sleeper.SYSTEM.pollUntil(deadline, Duration.ofMillis(3), this::findNewCheckpoint)) {
      throw HooklineException.error("timed out waiting for a checkpoint in " + checkpointDirectory);
    }
  }

  /**
   * Returns whether a new checkpoint has completed. It reads the checkpoint directory, because
   * Flink's REST API caches its responses for the length of several checkpoints.
   */
  private boolean findNewCheckpoint() {
    long previousCheckpoint = checkpoint;
    String[] names = checkpointDirectory.toFile().list();
    for (String name : names == null ? new String[0] : names) {
      if (Files.exists(checkpointDirectory.resolve(name).resolve("_metadata"))) {
        checkpoint = Math.max(checkpoint, Long.parseLong(name.substring("chk-".length())));
      }
    }
    return checkpoint > previousCheckpoint;
  }
}
