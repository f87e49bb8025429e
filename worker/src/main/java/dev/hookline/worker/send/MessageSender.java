package dev.hookline.worker.send;

import dev.hookline.outbox.DestinationQueue;
import dev.hookline.outbox.LeasedMessage;
import dev.hookline.outbox.OutboxException;
import dev.hookline.worker.Task;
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
 * Sends the messages of one destination: lease, send, record the outcome. A slow message holds only
 * its own place.
 */
public final class MessageSender implements Task {
  private static final Logger LOG = LoggerFactory.getLogger(MessageSender.class);
  private static final Duration POLL = Duration.ofMillis(250);

  private static final long MOST_BYTES = 16 << 20;
  private static final SendOutcome ABANDONED =
      Result.UNKNOWN.because("the worker stopped before it noted an answer");

  private final DestinationQueue queue;
  private final DestinationConfig config;
  private final Destination destination;
  private final BiConsumer<LeasedMessage, SendOutcome> listener;
  private final RetrySchedule schedule;
  private final DestinationCircuit circuit;

  /** Both hold only what is in flight. */
  private final BlockingQueue<Answered> answers = new LinkedBlockingQueue<>();

  private final List<Answered> unnoted = new ArrayList<>();

  private int inFlight;
  private long inFlightBytes;
  private boolean stopping;

  private record Answered(LeasedMessage message, SendOutcome outcome) {}

  /**
   * Creates a sender. It owns the destination.
   *
   * @param listener gets each outcome once it is noted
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
    circuit = new DestinationCircuit(schedule.probeEvery(), System::nanoTime);
  }

  /** Returns how long {@link #close} may wait for the requests in flight. */
  public static Duration drainTimeout(DestinationConfig config) {
    return config.timeout().plusSeconds(2);
  }

  @Override
  public void runOnce() throws InterruptedException {
    noteAnswers();
    sendDue();
    Optional.ofNullable(answers.poll(POLL.toMillis(), TimeUnit.MILLISECONDS))
        .ifPresent(unnoted::add);
  }

  private void sendDue() {
    int free = circuit.permits(destination.capacity()) - inFlight;
    if (stopping
        || free <= 0
        || inFlightBytes >= MOST_BYTES
        || (config.dropsResolved() && queue.dropResolved())) {
      return;
    }
    for (LeasedMessage message :
        queue.lease(free, MOST_BYTES - inFlightBytes, config.timeout().multipliedBy(2))) {
      inFlight++;
      inFlightBytes += message.body().length;
      CompletableFuture<SendOutcome> attempt =
          message.abandoned()
              ? CompletableFuture.completedFuture(ABANDONED)
              : destination.send(message);
      var unused = attempt.thenAccept(outcome -> answers.add(new Answered(message, outcome)));
    }
  }

  /**
   * While PostgreSQL is down the answers stay in memory, so its restart alone repeats no request.
   */
  private void noteAnswers() {
    answers.drainTo(unnoted);
    if (unnoted.stream().anyMatch(answered -> answered.outcome().result() == Result.GONE)) {
      queue.disable();
    }
    queue.note(
        unnoted.stream()
            .map(answered -> schedule.after(answered.message(), answered.outcome()))
            .toList());
    for (Answered answered : unnoted) {
      inFlight--;
      inFlightBytes -= answered.message().body().length;
      if (!answered.message().abandoned()) {
        circuit.record(answered.outcome());
      }
      listener.accept(answered.message(), answered.outcome());
    }
    unnoted.stream()
        .filter(answered -> answered.outcome().result() != Result.CONFIRMED)
        .findFirst()
        .ifPresent(
            first ->
                LOG.warn(
                    "destination {} has not confirmed {}: {}",
                    queue.destination(),
                    first.message().id(),
                    first.outcome().detail()));
    unnoted.clear();
  }

  /** Waits until the outcomes of the in-flight messages are noted, so that none is repeated. */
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
          Thread.sleep(POLL.toMillis());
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
