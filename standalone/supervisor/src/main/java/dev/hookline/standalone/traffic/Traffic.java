package dev.hookline.standalone.traffic;

import dev.hookline.clients.gateway.Request;
import dev.hookline.standalone.traffic.ScheduledDelivery.Repeat;
import dev.hookline.standalone.traffic.ScheduledDelivery.Start;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Supplier;

/**
 * Sends a workload's deliveries through a {@link Sender}, either at a fixed rate or as fast as
 * possible. Call {@link #start}, optionally {@link #stop} to end it early, then {@link
 * #awaitResponses}, and finally {@link #close}.
 */
public final class Traffic implements AutoCloseable {

  private static final Duration DRAIN_TIMEOUT = Duration.ofMinutes(1);

  private final Sender sender;
  private final Supplier<ScheduledDelivery> workload;
  private final int deliveries;
  private final double perSecond;
  private final Semaphore permits;
  private final Thread producer = new Thread(this::produce, "traffic");
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CompletableFuture<Void> produced = new CompletableFuture<>();
  private final AtomicInteger finished = new AtomicInteger();
  private final Queue<CompletableFuture<Boolean>> sent = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> deferred = new ConcurrentLinkedQueue<>();
  private volatile IntConsumer onFinished = count -> {};

  /**
   * Creates the traffic without starting it. Closing it also closes the sender.
   *
   * @param workload supplies the deliveries; it is called from a single thread
   * @param perSecond the rate of new deliveries; 0 for no limit
   */
  public Traffic(
      Sender sender,
      Supplier<ScheduledDelivery> workload,
      int deliveries,
      double perSecond,
      int maxInFlight) {
    this.sender = sender;
    this.workload = workload;
    this.deliveries = deliveries;
    this.perSecond = perSecond;
    this.permits = new Semaphore(maxInFlight);
    this.producer.setDaemon(true);
  }

  public void start() {
    producer.start();
  }

  /**
   * Starts sending. The listener is called, from any thread, with each new value of {@link
   * #finished}.
   */
  public void start(IntConsumer listener) {
    onFinished = listener;
    start();
  }

  /** Returns how many deliveries have their final response or were abandoned. */
  public int finished() {
    return finished.get();
  }

  /** Stops starting new deliveries, but lets those in flight continue. */
  public void stop() {
    stopped.countDown();
  }

  /**
   * Waits until every delivery has been sent and has its final response. Deliveries and duplicates
   * that are scheduled for the end are sent by this method. After the timeout it closes the sender
   * and abandons the unfinished deliveries, so it can return later than the timeout.
   *
   * @return the number of abandoned deliveries
   */
  public int awaitResponses(Duration timeout) throws InterruptedException {
    long end = System.nanoTime() + timeout.toNanos();
    if (!isDone(produced, end)) {
      stop();
      isDone(produced, System.nanoTime() + DRAIN_TIMEOUT.toNanos());
    }
    deferred.forEach(Runnable::run);
    deferred.clear();
    CompletableFuture<Void> allResponses =
        CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new));
    if (!isDone(allResponses, end)) {
      sender.close();
      isDone(allResponses, System.nanoTime() + DRAIN_TIMEOUT.toNanos());
    }
    return (int) sent.stream().filter(delivery -> !delivery.getNow(false)).count();
  }

  private static boolean isDone(CompletableFuture<?> future, long end) throws InterruptedException {
    try {
      future.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException("the sender failed: " + e.getCause(), e.getCause());
    }
  }

  private void produce() {
    try {
      long start = System.nanoTime();
      for (int i = 0; i < deliveries; i++) {
        long due = perSecond == 0 ? start : start + (long) (i / perSecond * 1e9);
        if (stopped.await(Math.max(0, due - System.nanoTime()), TimeUnit.NANOSECONDS)
            || !acquirePermit()) {
          break;
        }
        begin(workload.get());
      }
      produced.complete(null);
    } catch (InterruptedException | RuntimeException e) {
      produced.completeExceptionally(e);
    }
  }

  private boolean acquirePermit() throws InterruptedException {
    while (!permits.tryAcquire(100, TimeUnit.MILLISECONDS)) {
      if (stopped.getCount() == 0) {
        return false;
      }
    }
    return true;
  }

  private void begin(ScheduledDelivery delivery) {
    if (delivery.start() == Start.AT_END) {
      permits.release();
      deferred.add(() -> add(send(delivery)));
    } else {
      add(send(delivery).whenComplete((any, error) -> permits.release()));
    }
    if (delivery.repeat() == Repeat.AT_END) {
      deferred.add(() -> sent.add(sender.deliver(delivery.spec(), delivery.repeated())));
    }
  }

  private void add(CompletableFuture<Boolean> delivery) {
    sent.add(delivery.whenComplete((any, error) -> onFinished.accept(finished.incrementAndGet())));
  }

  /**
   * Sends a delivery and its duplicate, unless the duplicate is deferred. The result is true if all
   * requests got a final response.
   */
  private CompletableFuture<Boolean> send(ScheduledDelivery delivery) {
    CompletableFuture<Boolean> first = send(delivery.delay(), delivery.spec(), delivery.request());
    return switch (delivery.repeat()) {
      case AT_ONCE ->
          first.thenCombine(
              send(delivery.delay(), delivery.spec(), delivery.repeated()), Boolean::logicalAnd);
      case AFTER_RESPONSE ->
          first.thenCompose(
              answered ->
                  send(delivery.pause(), delivery.spec(), delivery.repeated())
                      .thenApply(duplicateAnswered -> answered && duplicateAnswered));
      case NEVER, AT_END -> first;
    };
  }

  private CompletableFuture<Boolean> send(Duration delay, DeliverySpec spec, Request request) {
    return Sender.after(delay).thenCompose(any -> sender.deliver(spec, request));
  }

  /** Stops sending, and waits until the outcomes of all attempts in flight have been recorded. */
  @Override
  public void close() {
    stop();
    sender.close();
  }
}
