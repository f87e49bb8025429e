package dev.hookline.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.hookline.cli.stack.TopicSetup;
import dev.hookline.contract.Topics;
import dev.hookline.contract.settings.Settings;
import dev.hookline.devstack.DataFolder;
import dev.hookline.devstack.DevStack;
import dev.hookline.devstack.Part;
import dev.hookline.devstack.process.BoundedWait;
import dev.hookline.outbox.send.HttpTarget;
import dev.hookline.outbox.send.KafkaTarget;
import dev.hookline.outbox.send.MessageTarget;
import dev.hookline.outbox.send.SendOutcome;
import dev.hookline.outbox.send.TargetConfig;
import dev.hookline.outbox.send.TargetWorker;
import dev.hookline.outbox.table.LeasedMessage;
import dev.hookline.outbox.table.Message;
import dev.hookline.outbox.table.MessageIds;
import dev.hookline.outbox.table.Outbox;
import dev.hookline.outbox.table.OutboxAdmin;
import dev.hookline.outbox.table.OutboxConfig;
import dev.hookline.outbox.table.OutboxDatabase;
import dev.hookline.outbox.table.TargetQueue;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code hookline bench outbox}: drains a backlog, and sends the same messages without PostgreSQL
 * as the baseline.
 */
@Command(
    name = "outbox",
    description = "The dispatcher's rate into Kafka and to a local HTTP receiver.")
final class OutboxBench extends StackBench {
  private static final int BATCH = 1_000;
  private static final int FIFTHS = 5;
  private static final int MESSAGES_PER_KEY = 4;
  private static final Duration LIMIT = Duration.ofMinutes(30);

  @Option(names = "--kafka", description = "Messages in the backlog for Kafka.")
  private int forKafka = 1_000_000;

  @Option(names = "--http", description = "Messages in the backlog for the receiver.")
  private int forHttp = 100_000;

  @Option(names = "--bytes", description = "Of each body.")
  private int bytes = 500;

  @Override
  protected void measure(DataFolder folder, Report report)
      throws IOException, InterruptedException {
    requireAtLeast("--kafka", forKafka, 10_000);
    requireAtLeast("--http", forHttp, 10_000);
    requireAtLeast("--bytes", bytes, 2);
    HttpServer receiver =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 256);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            exchange.sendResponseHeaders(200, -1);
          }
        });
    receiver.start();
    try (DevStack stack =
            DevStack.builder(folder.root(), DIST)
                .parts(List.of(Part.KAFKA, Part.POSTGRES))
                .progress(this::progress)
                .start();
        OutboxDatabase database =
            new OutboxDatabase(OutboxConfig.at(stack.postgres().endpoint()))) {
      TopicSetup.apply(stack.kafka().bootstrapServers());
      TargetConfig http =
          Settings.of(
              TargetConfig.class,
              Map.of(
                  "url",
                  "http://127.0.0.1:" + receiver.getAddress().getPort(),
                  "network",
                  "private",
                  "concurrency",
                  "64",
                  "secrets",
                  List.of("x".repeat(32))));
      new Drain(new TargetQueue(database, "http"), http, new HttpTarget(http), forHttp)
          .into(report, 1_000);
      TargetConfig kafka = Settings.of(TargetConfig.class, Map.of("topic", Topics.WEBHOOK_EVENTS));
      KafkaTarget topic =
          new KafkaTarget(kafka, Map.of("bootstrap.servers", stack.kafka().bootstrapServers()));
      new Drain(new TargetQueue(database, "kafka"), kafka, topic, forKafka).into(report, 5_000);
    } finally {
      receiver.stop(0);
    }
  }

  /** The measurement of one target. */
  private final class Drain {
    private final TargetQueue queue;
    private final TargetConfig config;
    private final MessageTarget target;
    private final int count;
    private final Random random = new Random(1);

    Drain(TargetQueue queue, TargetConfig config, MessageTarget target, int count) {
      this.queue = queue;
      this.config = config;
      this.target = target;
      this.count = count / BATCH * BATCH;
    }

    void into(Report report, int goal) throws InterruptedException {
      String name = queue.target();
      progress(name + ": the client alone");
      direct(); // warms up
      double baseline = direct();
      progress(name + ": inserting " + count + " messages");
      long start = System.nanoTime();
      for (int first = 0; first < count; first += BATCH) {
        new Outbox(queue.database())
            .insert(IntStream.range(first, first + BATCH).mapToObj(this::message).toList());
      }
      report.add(name + ": inserts/s", rate(count, start, System.nanoTime()));
      progress(name + ": draining");
      AtomicLongArray marks = drain();
      double rate = rate(count, marks.get(0), marks.get(FIFTHS));
      double[] fifths =
          IntStream.range(0, FIFTHS)
              .mapToDouble(i -> rate(count / FIFTHS, marks.get(i), marks.get(i + 1)))
              .toArray();
      report.add(name + ": messages/s of the client alone", baseline);
      report.atLeast(name + ": messages/s from the outbox", rate, goal);
      report.add(name + ": outbox / client alone", rate / baseline);
      for (int i = 0; i < FIFTHS; i++) {
        report.add(name + ": messages/s in fifth " + (i + 1), fifths[i]);
      }
      report.atLeast(name + ": last fifth / first fifth", fifths[FIFTHS - 1] / fifths[0], 0.8);
    }

    private Message message(int number) {
      byte[] noise = new byte[bytes / 2];
      random.nextBytes(noise);
      String subject = "subject-" + number / MESSAGES_PER_KEY;
      return new Message(
          MessageIds.of(queue.target(), Integer.toString(number)),
          "acme",
          "bench",
          queue.target(),
          subject,
          MessageIds.of(queue.target(), subject),
          false,
          subject,
          Map.of(),
          HexFormat.of().formatHex(noise).getBytes(UTF_8),
          Instant.now(),
          Duration.ofDays(1));
    }

    private double direct() throws InterruptedException {
      Semaphore free = new Semaphore(target.capacity());
      AtomicInteger confirmed = new AtomicInteger();
      List<Message> prepared = IntStream.range(0, 10 * BATCH).mapToObj(this::message).toList();
      long start = System.nanoTime();
      for (int i = 0; i < count / FIFTHS; i++) {
        Message message = prepared.get(i % prepared.size());
        free.acquire();
        var unused =
            target
                .send(
                    new LeasedMessage(
                        message.id(),
                        message.id(),
                        message.subject(),
                        Map.of(),
                        message.body(),
                        message.causedAt(),
                        0,
                        false))
                .thenAccept(
                    outcome -> {
                      confirmed.addAndGet(outcome.result() == SendOutcome.Result.CONFIRMED ? 1 : 0);
                      free.release();
                    });
      }
      free.acquire(target.capacity());
      return rate(confirmed.get(), start, System.nanoTime());
    }

    /** Returns the start, and the end of each fifth. */
    private AtomicLongArray drain() {
      AtomicLongArray marks = new AtomicLongArray(FIFTHS + 1);
      AtomicInteger sent = new AtomicInteger();
      marks.set(0, System.nanoTime());
      TargetWorker worker =
          new TargetWorker(
              queue,
              config,
              target,
              (message, outcome) -> {
                if (outcome.result() == SendOutcome.Result.CONFIRMED
                    && sent.incrementAndGet() % (count / FIFTHS) == 0) {
                  marks.set(sent.get() / (count / FIFTHS), System.nanoTime());
                }
              });
      try (worker) {
        BoundedWait.until("the backlog to drain", LIMIT, () -> sent.get() >= count);
      }
      if (sent.get() != count || !new OutboxAdmin(queue.database()).backlogs().isEmpty()) {
        throw new BenchFailure(
            sent + " of " + count + " messages were confirmed, or some are still open");
      }
      return marks;
    }
  }

  private static double rate(int messages, long fromNanos, long toNanos) {
    return messages * 1e9 / (toNanos - fromNanos);
  }
}
