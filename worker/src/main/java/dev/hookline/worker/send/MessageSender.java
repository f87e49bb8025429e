package dev.hookline.worker.send;

import dev.hookline.alerts.DestinationConfig;
import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.LeasedMessage;
import dev.hookline.outbox.OutboxException;
import dev.hookline.task.PeriodicTask;
import dev.hookline.worker.send.SendOutcome.Result;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages of one destination: lease, send, record the outcome. A slow message occupies
 * only its own slot.
 */
public final class MessageSender implements PeriodicTask {
  private static final Logger LOG = LoggerFactory.getLogger(MessageSender.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private static final long MAX_IN_FLIGHT_BYTES = 16 << 20;
  private static final SendOutcome ABANDONED =
      Result.UNKNOWN.because("the worker stopped before it recorded a response");

  private final DestinationQueue queue;
  private final DestinationConfig config;
  private final Destination destination;
  private final BiConsumer<LeasedMessage, SendOutcome> listener;
  private final RetrySchedule schedule;
  private final DestinationCircuit circuit;

  /** This queue and {@link #unrecorded} are bounded by the number of messages in flight. */
  private final BlockingQueue<Completion> completions = new LinkedBlockingQueue<>();

  private final List<Completion> unrecorded = new ArrayList<>();

  private int inFlight;
  private long inFlightBytes;
  private boolean stopping;

  private record Completion(LeasedMessage message, SendOutcome outcome) {}

  /**
   * Creates a sender. It owns the destination.
   *
   * @param listener receives each outcome once it is recorded
   */
  public MessageSender(
      DestinationQueue queue,
      DestinationConfig config,
      Destination destination,
      BiConsumer<LeasedMessage, SendOutcome> listener) {
    this.queue = queue;
    this.config = config;
    this.destination = destination;
    this.listener = listener;
    schedule = RetrySchedule.of(queue.destination(), config);
    circuit = new DestinationCircuit(schedule.probeInterval());
  }

  /** Returns how long {@link #close} may wait for the requests in flight. */
  public static Duration drainTimeout(DestinationConfig config) {
    return config.timeout().plusSeconds(2);
  }

  @Override
  public void runOnce() throws InterruptedException {
    recordAttempts();
    sendDue();
    Optional.ofNullable(completions.poll(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS))
        .ifPresent(unrecorded::add);
  }

  private void sendDue() {
    int free = circuit.permits(destination.capacity()) - inFlight;
    if (stopping
        || free <= 0
        || inFlightBytes >= MAX_IN_FLIGHT_BYTES
        || (config.dropsResolved() && queue.dropResolved())) {
      return;
    }
    for (LeasedMessage message :
        queue.lease(free, MAX_IN_FLIGHT_BYTES - inFlightBytes, config.timeout().multipliedBy(2))) {
      inFlight++;
      inFlightBytes += message.body().length;
      CompletableFuture<SendOutcome> attempt =
          message.abandoned()
              ? CompletableFuture.completedFuture(ABANDONED)
              : destination.send(message);
      var unused = attempt.thenAccept(outcome -> completions.add(new Completion(message, outcome)));
    }
  }

  /**
   * Stores the outcomes. While PostgreSQL is down they stay in memory, so its restart repeats no
   * request.
   */
  private void recordAttempts() {
    completions.drainTo(unrecorded);
    if (unrecorded.stream().anyMatch(completion -> completion.outcome().result() == Result.GONE)) {
      queue.disable();
    }
    queue.recordAttempts(
        unrecorded.stream()
            .map(completion -> schedule.after(completion.message(), completion.outcome()))
            .toList());
    for (Completion completion : unrecorded) {
      inFlight--;
      inFlightBytes -= completion.message().body().length;
      if (!completion.message().abandoned()) {
        circuit.record(completion.outcome());
      }
      listener.accept(completion.message(), completion.outcome());
    }
    unrecorded.stream()
        .filter(completion -> completion.outcome().result() != Result.CONFIRMED)
        .findFirst()
        .ifPresent(
            first ->
                LOG.warn(
                    "destination {} has not confirmed {}: {}",
                    queue.destination(),
                    first.message().id(),
                    first.outcome().detail()));
    unrecorded.clear();
  }

  /** Waits until the outcomes of the in-flight messages are recorded, so that none is repeated. */
  @Override
  public void close() {
    stopping = true;
    long deadline = System.nanoTime() + drainTimeout(config).toNanos();
    try {
      while (inFlight > 0 && System.nanoTime() - deadline < 0) {
        try {
          runOnce();
        } catch (OutboxException e) {
          LOG.warn(
              "destination {} cannot record its outcomes yet: {}",
              queue.destination(),
              e.getMessage());
          Thread.sleep(POLL_INTERVAL.toMillis());
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      if (inFlight > 0) {
        LOG.warn("destination {} stops with {} unknown outcomes", queue.destination(), inFlight);
      }
      destination.close();
    }
  }
}
