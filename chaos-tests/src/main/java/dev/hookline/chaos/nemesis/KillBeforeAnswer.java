package dev.hookline.chaos.nemesis;

import dev.hookline.chaos.stack.ChaosStack;
import dev.hookline.chaos.stack.Log;
import dev.hookline.clients.kafka.OffsetRanges;
import dev.hookline.simulator.traffic.Attempt;
import dev.hookline.simulator.traffic.HistoryLog;
import dev.hookline.standalone.servers.Service;
import dev.hookline.testsupport.proxy.FaultyProxy;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Kills a gateway with SIGKILL when Kafka has one of its records and the sender has no answer yet.
 * Kafka's responses are delayed until the log has grown, then the gateway is killed. The senders'
 * history shows afterwards which records only this gateway can have written. If there is none, the
 * gateway is killed again after its restart.
 */
final class KillBeforeAnswer implements Worker {

  private static final int MOST_KILLS = 3;
  private static final Duration SLOW = Duration.ofMillis(1500);

  /**
   * First attempts use the gateways in turn, so among this many records some are nearly always from
   * this gateway. The proof is the history, since each gateway may have hundreds of requests in
   * flight.
   */
  private static final int RECORDS = 6;

  /**
   * The first burst is in the log after 1.5 s. A producer that lost its connection needs several
   * responses to reconnect, which do not arrive in time. Then the wait starts again.
   */
  private static final Duration BURST = Duration.ofSeconds(5);

  private static final Duration POLL = Duration.ofMillis(50);
  private static final Duration LATELY = Duration.ofSeconds(10);

  private final Service gateway;
  private final int number;
  private final FaultyProxy kafka;
  private final Sight log;
  private final Supplier<List<Attempt>> history;
  private final Predicate<Instant> isCompleteUpTo;
  private final List<Kill> kills = new ArrayList<>();

  /** When all was restored after the last kill; null until then. */
  private Instant healed;

  /** Reads the topic. */
  interface Sight {
    /** Its current offsets. */
    OffsetRanges now() throws IOException;

    /** As {@link Log#identities}. */
    Set<String> identities(OffsetRanges before, OffsetRanges after);
  }

  /**
   * One kill.
   *
   * @param at just before the kill: senders may notice it before the call returns
   * @param before the end of the log after Kafka had been slowed down
   * @param atKill the end of the log at the kill
   * @param inLog identities of the records between
   * @param own those of them that are evidence
   */
  private record Kill(
      long pid,
      Instant at,
      OffsetRanges before,
      OffsetRanges atKill,
      Set<String> inLog,
      Set<String> own) {
    Kill seen(Set<String> written, Set<String> unanswered) {
      return new Kill(pid, at, before, atKill, written, unanswered);
    }
  }

  /** The part of the log that was written while Kafka's confirmations were delayed. */
  private record Burst(OffsetRanges before, OffsetRanges after) {}

  KillBeforeAnswer(ChaosStack stack, int number, HistoryLog history) {
    this(
        stack.gateway(number),
        number,
        stack.proxy("kafka"),
        new Sight() {
          @Override
          public OffsetRanges now() throws IOException {
            return stack.log().now();
          }

          @Override
          public Set<String> identities(OffsetRanges before, OffsetRanges after) {
            return stack.log().identities(before, after);
          }
        },
        () -> history.history().attempts(),
        history::isCompleteUpTo);
  }

  /**
   * @param isCompleteUpTo whether the history has every attempt that started up to a moment
   */
  KillBeforeAnswer(
      Service gateway,
      int number,
      FaultyProxy kafka,
      Sight log,
      Supplier<List<Attempt>> history,
      Predicate<Instant> isCompleteUpTo) {
    this.gateway = gateway;
    this.number = number;
    this.kafka = kafka;
    this.log = log;
    this.history = history;
    this.isCompleteUpTo = isCompleteUpTo;
  }

  @Override
  public String strike() throws DidNotBite, InterruptedException {
    do {
      healed = null;
      try {
        kill();
      } catch (DidNotBite e) {
        throw kills.isEmpty() ? e : new DidNotBite(told() + "; then " + e.getMessage());
      }
      putRight();
      healed = Instant.now();
      look();
    } while (last().own().isEmpty() && kills.size() < MOST_KILLS);
    return told();
  }

  private String told() {
    return kills.stream()
        .map(
            one ->
                "%s with pid %d is gone after %d records whose confirmation was in flight"
                    .formatted(gateway.name(), one.pid(), size(one.atKill()) - size(one.before())))
        .collect(Collectors.joining(", of which none is known to be its own, then "));
  }

  private Kill last() {
    return kills.get(kills.size() - 1);
  }

  private void kill() throws DidNotBite, InterruptedException {
    Service victim = Victim.of(gateway).find();
    Burst burst =
        Await.seen("records whose confirmation is in flight", this::recordsWithoutConfirmation);
    kills.add(
        new Kill(victim.pid(), Instant.now(), burst.before(), burst.after(), Set.of(), Set.of()));
    victim.kill();
  }

  /** Slows Kafka down. If too few records arrive, restores Kafka's speed and returns empty. */
  private Optional<Burst> recordsWithoutConfirmation() throws IOException {
    if (!writes()) {
      return Optional.empty();
    }
    kafka.delay(SLOW);
    OffsetRanges now = log.now();
    OffsetRanges before;
    do {
      before = now;
      LockSupport.parkNanos(POLL.toNanos());
      now = log.now();
    } while (!now.equals(before)); // earlier in-flight records are in the log
    Instant late = Instant.now().plus(BURST);
    while (size(now) < size(before) + RECORDS && Instant.now().isBefore(late)) {
      LockSupport.parkNanos(POLL.toNanos());
      now = log.now();
    }
    if (size(now) < size(before) + RECORDS) {
      kafka.pass();
      return Optional.empty();
    }
    return Optional.of(new Burst(before, now));
  }

  /** Whether the gateway has accepted a delivery lately, so that its producer is connected. */
  private boolean writes() {
    long lately = Instant.now().minus(LATELY).toEpochMilli();
    return history.get().stream()
        .anyMatch(
            one ->
                one.gateway() == number
                    && one.status() == HttpURLConnection.HTTP_ACCEPTED
                    && one.startMillis() >= lately);
  }

  private static long size(OffsetRanges cut) {
    return cut.ranges().values().stream().mapToLong(OffsetRanges.Range::to).sum();
  }

  /** Checks only the records of the last kill: those of another kill are no evidence. */
  private void look() throws DidNotBite, InterruptedException {
    Kill kill = last();
    Await.until(
        "the end of the attempts that had begun before the kill",
        () -> isCompleteUpTo.test(kill.at()));
    Set<String> inLog = log.identities(kill.before(), kill.atKill());
    Set<String> own =
        new OwnRecords(number, kill.at().toEpochMilli()).unanswered(inLog, history.get());
    kills.set(kills.size() - 1, kill.seen(inLog, own));
  }

  private void putRight() {
    kafka.pass();
    if (!gateway.isAlive()) {
      gateway.restart();
    }
  }

  @Override
  public Optional<Instant> struckAt() {
    return kills.isEmpty() ? Optional.empty() : Optional.of(last().at());
  }

  @Override
  public void heal() {
    if (!gateway.isAlive()) {
      healed = null;
    }
    putRight();
  }

  @Override
  public Optional<Instant> healedAt() {
    return Optional.ofNullable(healed);
  }

  @Override
  public String afterHealing() throws DidNotBite {
    if (last().own().isEmpty()) {
      throw new DidNotBite(
          "none of the records "
              + last().inLog()
              + " that were in Kafka when gateway-"
              + number
              + " died was one that only it can have written, and whose sender has no answer");
    }
    return last().own().size() + " of them were its own and of no other gateway, and unanswered";
  }

  @Override
  public boolean endsByItself() {
    return true;
  }
}
