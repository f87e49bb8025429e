package dev.hookline.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hookline.clients.HooklineException;
import dev.hookline.clients.clickhouse.ClickHouseClient;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.supervisor.Supervisor;
import dev.hookline.tables.UserTableMigrator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Measures the time from the gateway's 2xx response until a query in ClickHouse returns the event.
 */
@Command(
    name = "freshness",
    description = "Measure the time from the gateway's 2xx to the row in v_events.")
public final class FreshnessBench extends Benchmark {
  private static final double INTERVAL_SECONDS = 0.7;
  private static final double TIMEOUT_SECONDS = 120;
  private static final long POLL_MILLIS = 20;
  private static final byte[] BODY =
      "{\"action\":\"started\",\"repository\":{\"id\":1,\"name\":\"freshness\"}}".getBytes(UTF_8);

  private static final Sql VISIBLE_EVENTS =
      Sql.of(
              """
              SELECT event_id FROM v_events
              WHERE org = {org:String} AND source = 'github' AND event_type = 'watch'
                AND event_id IN {ids:Array(String)}""")
          .bind("org", WebhookSender.ORG);

  private static final Sql TYPED_EVENTS =
      Sql.of("SELECT event_id FROM hookline_own.stars WHERE event_id IN {ids:Array(String)}");

  private static final Sql ROLLUP_EVENTS =
      Sql.of("SELECT event_id FROM hookline_own.daily_stars WHERE event_id IN {ids:Array(String)}");

  @Option(
      names = "--typed",
      description = "Compare when a row appears in v_events, in a typed table and in a rollup.")
  private boolean typed;

  @Option(names = "--events", paramLabel = "N", description = "Events to send, one every 0.7 s.")
  private int events = 86;

  private WebhookSender sender;
  private ClickHouseClient analyst;

  @Override
  protected void measure(DataDirectory directory) throws IOException, InterruptedException {
    requireAtLeast("--events", events, 1);
    reportDiskSync(directory);
    if (typed) {
      measureTyped(directory);
      return;
    }
    List<Double> seconds = measure(directory, /* sync= */ true);
    report.atMost("median, s", percentile(seconds, 50), 1);
    report.add("90th percentile, s", percentile(seconds, 90));
    report.atMost("maximum, s", Collections.max(seconds), 2);
    report.add("median without syncing, s", percentile(measure(directory, /* sync= */ false), 50));
  }

  private List<Double> measure(DataDirectory directory, boolean sync) throws InterruptedException {
    try (Supervisor stack = startStack(directory, sync)) {
      return measure(stack, VISIBLE_EVENTS);
    }
  }

  private List<Double> measure(Supervisor stack, Sql visible) throws InterruptedException {
    sender = new WebhookSender(stack.installation());
    analyst = stack.installation().analyst();
    progress("sending one event to warm up");
    sendAndAwait(1, visible);
    progress("sending " + events + " events");
    return sendAndAwait(events, visible);
  }

  private void measureTyped(DataDirectory directory) throws IOException, InterruptedException {
    try (Supervisor stack = startStack(directory, /* sync= */ true)) {
      ClickHouseClient client = stack.installation().migrationClient().orElseThrow();
      Path folder = Files.createDirectories(directory.data("tables"));
      Files.writeString(
          folder.resolve("stars.yaml"),
          "{source: github, columns: {id: {path: repository.id, type: Int64}}}");
      Files.writeString(
          folder.resolve("daily_stars.yaml"),
          "{from: stars, window: 1d, groupBy: event_id, columns: {stars: count()}}");
      new UserTableMigrator(client, this::progress).apply(folder, "");
      report.add("v_events: median, s", percentile(measure(stack, VISIBLE_EVENTS), 50));
      report.atMost("typed table: median, s", percentile(measure(stack, TYPED_EVENTS), 50), 5);
      report.atMost("rollup: median, s", percentile(measure(stack, ROLLUP_EVENTS), 50), 10);
    }
  }

  /**
   * Sends the given number of events, and returns for each the seconds from the gateway's 2xx until
   * its row was visible.
   */
  private List<Double> sendAndAwait(int count, Sql visible) throws InterruptedException {
    List<Double> seconds = new ArrayList<>();
    Map<String, Long> acceptedNanosById = new HashMap<>();
    long start = System.nanoTime();
    int sent = 0;
    while (seconds.size() < count) {
      if (sent < count && secondsSince(start) >= sent * INTERVAL_SECONDS) {
        String id = UUID.randomUUID().toString();
        sender.send("watch", id, BODY);
        acceptedNanosById.put(id, System.nanoTime());
        sent++;
      }
      if (secondsSince(start) > count * INTERVAL_SECONDS + TIMEOUT_SECONDS) {
        throw HooklineException.error(
            "timed out waiting for the rows of " + acceptedNanosById.size() + " events");
      }
      if (!acceptedNanosById.isEmpty()) {
        analyst.forEach(
            visible.bind("ids", acceptedNanosById.keySet()),
            String.class,
            id -> seconds.add(secondsSince(acceptedNanosById.remove(id))));
      }
      Thread.sleep(POLL_MILLIS);
    }
    return seconds;
  }
}
