package dev.hookline.chaos.mutants;

import dev.hookline.chaos.checker.Violation;
import dev.hookline.chaos.stack.Wait;
import dev.hookline.clients.kafka.KafkaConfig;
import dev.hookline.clients.kafka.TopicSetup;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.config.KafkaAccess;
import dev.hookline.contract.RecordCodec;
import dev.hookline.jobs.rows.EncodedEvent;
import dev.hookline.standalone.servers.DataDirectory;
import dev.hookline.standalone.servers.LoopbackPort;
import dev.hookline.standalone.servers.clickhouse.EmbeddedClickHouse;
import dev.hookline.standalone.servers.kafka.KafkaBroker;
import dev.hookline.standalone.servers.redis.RedisServer;
import dev.hookline.standalone.traffic.DeliverySpec;
import dev.hookline.standalone.traffic.DeliverySpec.Expectation;
import dev.hookline.standalone.traffic.HistoryLog;
import dev.hookline.standalone.traffic.Sender;
import dev.hookline.standalone.traffic.SenderHistory;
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

/**
 * Runs two mutant gateways and a correct one against real Redis and Kafka. Kafka is cut off for
 * longer than the producer's delivery timeout, and the senders retry their failed deliveries.
 */
final class GatewayTrials {

  private static final int DELIVERIES_BEFORE_CUT = 3;
  private static final int DELIVERIES_DURING_CUT = 5;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofMinutes(5);

  /** One gateway under test, with its own organisation and sender. */
  private record Setup(String org, EmbeddedGateway gateway, HistoryLog log, Sender sender) {}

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
      Map<Optional<Mutant>, Setup> setups = new HashMap<>();
      try {
        for (Optional<Mutant> version :
            List.of(
                Optional.<Mutant>empty(),
                Optional.of(Mutant.RESPOND_WITHOUT_KAFKA),
                Optional.of(Mutant.DONE_BEFORE_THE_SEND))) {
          String org = "org" + setups.size();
          EmbeddedGateway gateway =
              new EmbeddedGateway(
                  version, org, "127.0.0.1:" + proxy.port(), URI.create(redis.url()));
          HistoryLog log = new HistoryLog(data.root().resolve(org + ".jsonl"));
          setups.put(
              version, new Setup(org, gateway, log, new Sender(List.of(gateway.uri()), log)));
        }
        deliver(setups.values(), proxy, random);
      } finally {
        setups.values().forEach(GatewayTrials::close);
      }
      List<EncodedEvent> events = new ArrayList<>();
      try (WebhookLog log =
          new WebhookLog(new KafkaConfig(kafka.bootstrapServers(), KafkaAccess.NONE))) {
        log.read(log.now(), record -> events.add(event(record)), count -> {});
      }
      List<Trial> trials = new ArrayList<>();
      List<Violation> control = check(clickHouse, events, setups.get(Optional.<Mutant>empty()));
      for (Mutant mutant : List.of(Mutant.RESPOND_WITHOUT_KAFKA, Mutant.DONE_BEFORE_THE_SEND)) {
        trials.add(
            new Trial(mutant, check(clickHouse, events, setups.get(Optional.of(mutant))), control));
      }
      return trials;
    }
  }

  private static void deliver(Collection<Setup> setups, FaultyProxy proxy, Random random) {
    join(setups.stream().flatMap(setup -> send(setup, DELIVERIES_BEFORE_CUT, random)).toList());
    proxy.cut();
    List<CompletableFuture<Boolean>> deliveriesDuringCut =
        setups.stream().flatMap(setup -> send(setup, DELIVERIES_DURING_CUT, random)).toList();
    new Wait("all deliveries to be attempted, and all sends to time out", TIMEOUT)
        .until(
            () ->
                setups.stream()
                    .filter(
                        setup ->
                            !isAttempted(setup.log.history()) || !setup.gateway.isProducerIdle())
                    .map(setup -> setup.org + " is still sending")
                    .toList(),
            List::isEmpty);
    proxy.pass();
    join(deliveriesDuringCut);
  }

  private static void close(Setup setup) {
    setup.sender.close();
    setup.log.close();
    setup.gateway.close();
  }

  private static Stream<CompletableFuture<Boolean>> send(Setup setup, int count, Random random) {
    return Stream.generate(() -> PingGenerator.next(setup.org, random))
        .limit(count)
        .map(
            ping ->
                setup.sender.deliver(
                    DeliverySpec.of(ping, Expectation.ROW), ping.request(EmbeddedGateway.SECRET)));
  }

  private static boolean isAttempted(SenderHistory history) {
    return history.specs().stream().noneMatch(spec -> history.attempts(spec.identity()).isEmpty());
  }

  private static void join(List<CompletableFuture<Boolean>> deliveries) {
    new Wait("the number of unanswered deliveries to be 0", RESPONSE_TIMEOUT)
        .until(() -> deliveries.stream().filter(sent -> !sent.isDone()).count(), open -> open == 0);
    deliveries.forEach(CompletableFuture::join);
  }

  /** Runs the correct job on one gateway's records, and checks the result. */
  private static List<Violation> check(
      EmbeddedClickHouse clickHouse, List<EncodedEvent> events, Setup setup) throws Exception {
    try (TrialDatabase database = new TrialDatabase(clickHouse);
        JobTask<?> task = JobTask.start(JobTask.dropDuplicates(), database.sink().build(), null)) {
      task.read(
          events.stream().filter(event -> event.identity().startsWith(setup.org + ":")).toList());
      task.checkpoint(1);
      return database.check(setup.log.history());
    }
  }

  private static EncodedEvent event(ConsumerRecord<byte[], byte[]> record) {
    return RecordCodec.decode(WebhookLog.toWireRecord(record))
        .match(
            decoded -> PingGenerator.event(decoded.record(), record.offset()),
            rejected -> {
              throw new IllegalStateException("unreadable record: " + rejected);
            });
  }
}
