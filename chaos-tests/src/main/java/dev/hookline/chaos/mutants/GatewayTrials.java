package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Violation;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.contract.RecordCodec;
import dev.hookline.contract.Topics;
import dev.hookline.contract.WireRecord;
import dev.hookline.provider.NormalizedEvent;
import dev.hookline.simulator.traffic.History;
import dev.hookline.simulator.traffic.HistoryLog;
import dev.hookline.simulator.traffic.Intent;
import dev.hookline.simulator.traffic.Intent.Fate;
import dev.hookline.simulator.traffic.Sender;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.kafka.KafkaBroker;
import dev.hookline.standalone.servers.process.BoundedWait;
import dev.hookline.standalone.servers.redis.RedisServer;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/**
 * The mutants before Kafka: two wrong gateways and a right one between a real Redis and a real
 * Kafka. The connections to Kafka are cut for longer than a producer tries, and the sender repeats
 * what had no 2xx.
 */
final class GatewayTrials {

  private static final int BEFORE = 3;
  private static final int DURING = 5;
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private record Side(String org, SmallGateway gateway, HistoryLog log, Sender sender) {}

  private GatewayTrials() {}

  static List<Trial> run(
      EmbeddedClickHouse clickHouse, DataDirectory data, Path dist, Random random)
      throws Exception {
    int proxied = LoopbackPort.free();
    try (FaultyProxy proxy = FaultyProxy.to(proxied);
        KafkaBroker kafka =
            KafkaBroker.builder(dist.resolve("lib/kafka"), data)
                .proxied(proxied, proxy.port())
                .start();
        RedisServer redis = RedisServer.start(data)) {
      TopicSetup.apply(kafka.bootstrapServers());
      Map<Optional<Mutant>, Side> sides = new HashMap<>();
      try {
        for (Optional<Mutant> version :
            List.of(
                Optional.<Mutant>empty(),
                Optional.of(Mutant.ANSWER_WITHOUT_KAFKA),
                Optional.of(Mutant.DONE_BEFORE_THE_SEND))) {
          String org = "org" + sides.size();
          SmallGateway gateway =
              new SmallGateway(version, org, "127.0.0.1:" + proxy.port(), URI.create(redis.url()));
          HistoryLog log = new HistoryLog(data.root().resolve(org + ".jsonl"));
          sides.put(version, new Side(org, gateway, log, new Sender(List.of(gateway.uri()), log)));
        }
        deliver(sides.values(), proxy, random);
      } finally {
        sides.values().forEach(GatewayTrials::close);
      }
      List<NormalizedEvent> log = read(kafka);
      List<Trial> trials = new ArrayList<>();
      List<Violation> control = check(clickHouse, log, sides.get(Optional.<Mutant>empty()));
      for (Mutant mutant : List.of(Mutant.ANSWER_WITHOUT_KAFKA, Mutant.DONE_BEFORE_THE_SEND)) {
        trials.add(
            new Trial(mutant, check(clickHouse, log, sides.get(Optional.of(mutant))), control));
      }
      return trials;
    }
  }

  private static void deliver(Collection<Side> sides, FaultyProxy proxy, Random random) {
    join(sides.stream().flatMap(side -> some(side, BEFORE, random)).toList());
    proxy.cut();
    List<CompletableFuture<Boolean>> during =
        sides.stream().flatMap(side -> some(side, DURING, random)).toList();
    BoundedWait.until(
        "every delivery to be attempted, and every producer to give up",
        LIMIT,
        () ->
            sides.stream()
                .allMatch(
                    side -> isAttempted(side.log().history()) && side.gateway().isProducerIdle()));
    proxy.pass();
    join(during);
  }

  private static void close(Side side) {
    side.sender().close();
    side.log().close();
    side.gateway().close();
  }

  private static Stream<CompletableFuture<Boolean>> some(Side side, int count, Random random) {
    return Stream.generate(() -> Pings.next(side.org(), random))
        .limit(count)
        .map(
            one ->
                side.sender().deliver(Intent.of(one, Fate.ROW), one.request(SmallGateway.SECRET)));
  }

  private static boolean isAttempted(History history) {
    return history.intents().stream()
        .noneMatch(intent -> history.attempts(intent.identity()).isEmpty());
  }

  private static void join(List<CompletableFuture<Boolean>> deliveries) {
    CompletableFuture.allOf(deliveries.toArray(CompletableFuture[]::new)).join();
  }

  /** What the right job makes of the log. */
  private static List<Violation> check(
      EmbeddedClickHouse clickHouse, List<NormalizedEvent> log, Side side) throws Exception {
    try (Database database = new Database(clickHouse);
        JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), database.sink().build(), null)) {
      task.read(log.stream().filter(one -> one.identity().org().equals(side.org())).toList());
      task.checkpoint(1);
      return database.check(side.log().history());
    }
  }

  private static List<NormalizedEvent> read(KafkaBroker kafka) {
    List<NormalizedEvent> events = new ArrayList<>();
    try (KafkaConsumer<byte[], byte[]> consumer =
        new KafkaConsumer<>(
            Map.of("bootstrap.servers", kafka.bootstrapServers()),
            new ByteArrayDeserializer(),
            new ByteArrayDeserializer())) {
      List<TopicPartition> partitions =
          consumer.partitionsFor(Topics.WEBHOOK_EVENTS).stream()
              .map(one -> new TopicPartition(one.topic(), one.partition()))
              .toList();
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      BoundedWait.until(
          "the end of the log",
          LIMIT,
          () -> {
            consumer.poll(Duration.ofMillis(100)).forEach(record -> events.add(event(record)));
            return partitions.stream().allMatch(one -> consumer.position(one) >= ends.get(one));
          });
    }
    return events;
  }

  private static NormalizedEvent event(ConsumerRecord<byte[], byte[]> record) {
    Map<String, byte[]> headers = new HashMap<>();
    record.headers().forEach(header -> headers.put(header.key(), header.value()));
    return RecordCodec.decode(new WireRecord(record.key(), headers, record.value()))
        .match(
            decoded -> Pings.event(decoded.record(), record.offset()),
            rejected -> {
              throw new IllegalStateException("a record that is unreadable: " + rejected);
            });
  }
}
