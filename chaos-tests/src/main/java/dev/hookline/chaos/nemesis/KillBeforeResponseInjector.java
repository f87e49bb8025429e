package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.Wait;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.clients.kafka.WebhookLog;
import dev.hookline.standalone.servers.ManagedService;
import dev.hookline.standalone.traffic.HistoryLog;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Kills a gateway after it has written a record to Kafka, but before it has responded to the
 * sender. It delays Kafka's traffic until the topic has grown, and then sends SIGKILL. If {@link
 * InFlightRecords} shows that the kill missed that moment, it tries again, up to three kills in
 * total.
 */
final class KillBeforeResponseInjector implements FaultInjector.OneShot {

  private static final int MAX_KILLS = 3;
  private static final Duration KAFKA_DELAY = Duration.ofMillis(1500);

  /**
   * The number of new records to wait for before the kill. Senders alternate between the gateways,
   * so this many records nearly always include some from the gateway to be killed.
   */
  private static final int BURST_RECORDS = 6;

  /**
   * How long to wait for {@link #BURST_RECORDS} new records before starting over. They normally
   * take 1.5 s, unless a producer has to reconnect.
   */
  private static final Duration BURST_TIMEOUT = Duration.ofSeconds(5);

  private static final Duration MAX_IDLE_TIME = Duration.ofSeconds(10);

  private final int gatewayNumber;
  private final ManagedService gateway;
  private final FaultyProxy kafka;
  private final ChaosStack stack;
  private final HistoryLog history;
  private Instant killedAt;
  private Instant healedAt;

  KillBeforeResponseInjector(ChaosStack stack, int gatewayNumber, HistoryLog history) {
    this.gatewayNumber = gatewayNumber;
    this.gateway = stack.gateway(gatewayNumber);
    this.kafka = stack.proxy("kafka");
    this.stack = stack;
    this.history = history;
  }

  @Override
  public String inject() throws FaultHadNoEffectException, InterruptedException {
    try (WebhookLog log = stack.openLog()) {
      return inject(log);
    }
  }

  private String inject(WebhookLog log) throws FaultHadNoEffectException, InterruptedException {
    for (int kill = 1; kill <= MAX_KILLS; kill++) {
      healedAt = null;
      ProcessSelector.of(gateway).select();
      OffsetRanges burst =
          Await.value("records with a delayed acknowledgement", () -> delayBurst(log));
      // Take the time first: a sender may notice the kill before kill() returns.
      killedAt = Instant.now();
      gateway.kill();
      heal();
      healedAt = Instant.now();
      Await.until("earlier attempts to end", () -> history.isCompleteUpTo(killedAt));
      Set<String> written = new HashSet<>();
      log.read(
          burst,
          record -> written.add(new String(record.key(), StandardCharsets.UTF_8)),
          count -> {});
      Set<String> inFlight =
          new InFlightRecords(gatewayNumber, killedAt.toEpochMilli())
              .find(written, history.history().attempts());
      if (!inFlight.isEmpty()) {
        return "kill %d hit %s with %d records in Kafka whose senders had no response"
            .formatted(kill, gateway.name(), inFlight.size());
      }
    }
    throw new FaultHadNoEffectException(
        "none of %d kills hit %s between a write and its response"
            .formatted(MAX_KILLS, gateway.name()));
  }

  /**
   * Delays Kafka's traffic, waits for a burst of new records, and returns their offsets. After a
   * timeout, it ends the delay and returns empty.
   */
  private Optional<OffsetRanges> delayBurst(WebhookLog log) {
    if (!isProducerConnected()) {
      return Optional.empty();
    }
    kafka.delay(KAFKA_DELAY);
    try {
      AtomicReference<OffsetRanges> previous = new AtomicReference<>();
      OffsetRanges startOffsets =
          new Wait("earlier records to arrive", Await.TIMEOUT)
              .until(log::now, offsets -> offsets.equals(previous.getAndSet(offsets)));
      long expected = startOffsets.size() + BURST_RECORDS;
      OffsetRanges endOffsets =
          new Wait("a burst of records", BURST_TIMEOUT)
              .until(log::now, offsets -> offsets.size() >= expected);
      Map<Integer, OffsetRanges.Range> burst = new HashMap<>();
      startOffsets
          .ranges()
          .forEach(
              (id, range) ->
                  burst.put(
                      id, new OffsetRanges.Range(range.to(), endOffsets.ranges().get(id).to())));
      return Optional.of(new OffsetRanges(burst));
    } catch (Wait.TimedOutException e) {
      kafka.pass();
      return Optional.empty();
    }
  }

  private boolean isProducerConnected() {
    long since = Instant.now().minus(MAX_IDLE_TIME).toEpochMilli();
    return history.history().attempts().stream()
        .filter(attempt -> attempt.gateway() == gatewayNumber && attempt.startMillis() >= since)
        .anyMatch(attempt -> attempt.status() == HttpURLConnection.HTTP_ACCEPTED);
  }

  @Override
  public Optional<Instant> injectedAt() {
    return Optional.ofNullable(killedAt);
  }

  @Override
  public void heal() {
    kafka.pass();
    if (!gateway.isAlive()) {
      healedAt = null;
      gateway.restart();
    }
  }

  @Override
  public Optional<Instant> healedAt() {
    return Optional.ofNullable(healedAt);
  }
}
