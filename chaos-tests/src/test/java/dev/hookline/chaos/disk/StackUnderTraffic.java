package dev.hookline.chaos.disk;

import static dev.hookline.chaos.stack.RunningStack.TIMEOUT;
import static dev.hookline.chaos.stack.RunningStack.await;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.DrainedInTime;
import dev.hookline.chaos.checker.Observations;
import dev.hookline.chaos.stack.RunningStack;
import dev.hookline.chaos.stack.StackPlan;
import dev.hookline.chaos.tables.TablesReader;
import dev.hookline.chaos.workload.ChaosWorkload;
import dev.hookline.cli.CommandRun;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.outbox.Outbox;
import dev.hookline.outbox.OutboxDatabase;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.HistoryLog;
import dev.hookline.standalone.traffic.Sender;
import dev.hookline.standalone.traffic.Traffic;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The stack of {@code hookline up} on a loop disk, with the chaos suite's sender and checkers. */
final class StackUnderTraffic implements AutoCloseable {

  private static final double DELIVERIES_PER_SECOND = 10;

  /** The maximum number of deliveries that wait while the stack is down. */
  private static final int MAX_PENDING_DELIVERIES = 100;

  final LoopDisk disk;
  final HistoryLog history;
  RunningStack up;
  private final Path home;
  private Traffic traffic;
  private long seed;

  /** Prepares the disk. {@link #start} must follow. */
  StackUnderTraffic(Path work) throws IOException {
    disk = new LoopDisk(work);
    home = Files.createDirectories(disk.root.resolve("home"));
    history = new HistoryLog(work.resolve("history.jsonl"));
    RunningStack.execute(home, "cp", "-r", Checkout.root() + "/conf", ".");
    String demo = Files.readString(home.resolve("conf/demo.yaml"));
    StringBuilder settings = new StringBuilder(demo.substring(0, demo.indexOf("demo: true")));
    settings.append("organisations:\n");
    for (String org : ChaosWorkload.ORGS) {
      settings.append("  " + org + ":\n    secrets:\n");
      for (String source : ChaosWorkload.SOURCES) {
        settings.append("      " + source + ": [" + StackPlan.secret(org, source) + "]\n");
      }
    }
    Files.writeString(home.resolve("conf/gateway.yaml"), settings);
    RunningStack.execute(home, "sync", "--file-system", ".");
  }

  /** Runs {@code hookline up}, and expects it to give this advice to the operator. */
  void start(String advice) {
    up = new RunningStack(home, RunningStack.CLASS_PATH, Map.of(), advice);
  }

  ClickHouseClient writer() {
    return up.installation.requireWriter();
  }

  void startTraffic() {
    traffic =
        new Traffic(
            new Sender(List.of(up.installation.gateway()), history),
            new ChaosWorkload(++seed, Clock.systemUTC(), StackPlan::secret),
            Integer.MAX_VALUE,
            DELIVERIES_PER_SECOND,
            MAX_PENDING_DELIVERIES);
    traffic.start();
  }

  /** Waits until ClickHouse has that many more events. */
  void awaitMoreEvents(int count) {
    String events = "SELECT count() FROM v_events";
    long expected = up.number(events) + count;
    await(count + " more events").until(() -> up.number(events) >= expected);
  }

  /**
   * Pauses Kafka until new elements of a batch have been acknowledged, which is then possible only
   * through the outbox.
   */
  void sendABatchThroughTheOutbox() {
    long kafka =
        up.home.state().orElseThrow().processes().stream()
            .filter(process -> process.name().equals("kafka"))
            .findAny()
            .orElseThrow()
            .pid();
    RunningStack.execute(home, "sh", "-c", "kill -STOP " + kafka);
    try {
      List<DeliverySpec> earlier = history.history().specs();
      await("a batch in the outbox").until(() -> acknowledgedElementsBut(earlier) >= 10);
    } finally {
      RunningStack.execute(home, "sh", "-c", "kill -CONT " + kafka);
    }
  }

  private long acknowledgedElementsBut(List<DeliverySpec> excluded) {
    Set<String> identities = history.history().acknowledged();
    excluded.forEach(spec -> identities.remove(spec.identity()));
    return identities.stream().filter(id -> id.contains(ChaosWorkload.BATCH_SOURCE)).count();
  }

  /** Ends the traffic, and waits until the audit has found every record in ClickHouse. */
  void drain() throws InterruptedException {
    traffic.stop();
    traffic.awaitResponses(TIMEOUT);
    traffic.close();
    assertThat(DrainedInTime.neverAccepted(history.history())).isEmpty();
    try (OutboxDatabase outbox = new OutboxDatabase(up.installation.outbox())) {
      await("the outbox to drain").until(() -> !new Outbox(outbox).hasEvents());
    }
    up.audit();
  }

  /**
   * Runs the checkers on ClickHouse and the senders' history. The object tables are left out,
   * because the audit has already compared them.
   */
  void assertExact() {
    Observations observed = new Observations(history.history(), new TablesReader(writer()).read());
    assertThat(Checkers.check(observed)).isEmpty();
  }

  void run(String... arguments) {
    CommandRun run = up.run(arguments);
    assertThat(run.exitCode()).as("%s", run).isZero();
  }

  @Override
  @SuppressWarnings("try") // the traffic is only there to be closed
  public void close() {
    try (disk;
        history;
        RunningStack stack = up;
        Traffic unused = traffic) {
      if (stack != null) {
        // Copy the logs off the disk, so that they are available if the test has failed.
        RunningStack.execute(home, "cp", "-r", "logs", disk.root.getParent().toString());
      }
    }
  }
}
