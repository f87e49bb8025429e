package dev.hookline.simulator.traffic;

import dev.hookline.clients.gateway.Request;
import dev.hookline.simulator.traffic.ScheduledDelivery.Repeat;
import dev.hookline.simulator.traffic.ScheduledDelivery.Start;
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
import java.util.function.Supplier;

/**
 * A stream of deliveries, at a rate or as fast as they are answered. The order of use is {@link
 * #start}, {@link #stop} to end it early, {@link #awaitResponses}, {@link #close}.
 */
public final class Traffic implements AutoCloseable {

  private static final Duration LAST_ATTEMPTS = Duration.ofMinutes(1);

  private final Sender sender;
  private final Supplier<ScheduledDelivery> workload;
  private final int deliveries;
  private final double perSecond;
  private final Semaphore places;
  private final Thread maker = new Thread(this::make, "traffic");
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final CompletableFuture<Void> made = new CompletableFuture<>();
  private final AtomicInteger finished = new AtomicInteger();
  private final Queue<CompletableFuture<Boolean>> sent = new ConcurrentLinkedQueue<>();
  private final Queue<Runnable> forTheEnd = new ConcurrentLinkedQueue<>();

  /**
   * Prepares; nothing is sent yet.
   *
   * @param sender sends them; closed together with this
   * @param workload makes them, in one thread
   * @param deliveries how many at most
   * @param perSecond how many start in a second; 0 for as fast as they are answered
   * @param atOnce how many may be without a final answer before the next one waits
   */
  public Traffic(
      Sender sender,
      Supplier<ScheduledDelivery> workload,
      int deliveries,
      double perSecond,
      int atOnce) {
    this.sender = sender;
    this.workload = workload;
    this.deliveries = deliveries;
    this.perSecond = perSecond;
    this.places = new Semaphore(atOnce);
    this.maker.setDaemon(true);
  }

  /** Starts to send. */
  public void start() {
    maker.start();
  }

  /** How many deliveries have their final answer or were given up. */
  public int finished() {
    return finished.get();
  }

  /** Starts no new delivery. Those that were started go on. */
  public void stop() {
    stopped.countDown();
  }

  /**
   * Waits for the last delivery to start, sends what was kept for the end, and waits for all final
   * answers.
   *
   * @param limit how long to wait; deliveries without a final answer are then given up, which takes
   *     up to 60 s more
   * @return how many were given up
   * @throws IllegalStateException when the sender itself has failed
   */
  public int awaitResponses(Duration limit) throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    if (!isDone(made, end)) {
      stop();
      isDone(made, System.nanoTime() + LAST_ATTEMPTS.toNanos());
    }
    forTheEnd.forEach(Runnable::run);
    forTheEnd.clear();
    CompletableFuture<Void> all = CompletableFuture.allOf(sent.toArray(CompletableFuture[]::new));
    if (!isDone(all, end)) {
      sender.close();
      isDone(all, System.nanoTime() + LAST_ATTEMPTS.toNanos());
    }
    return (int) sent.stream().filter(one -> !one.getNow(false)).count();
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

  private void make() {
    try {
      long start = System.nanoTime();
      for (int i = 0; i < deliveries; i++) {
        long due = perSecond == 0 ? start : start + (long) (i / perSecond * 1e9);
        if (stopped.await(Math.max(0, due - System.nanoTime()), TimeUnit.NANOSECONDS)
            || !havePlace()) {
          break;
        }
        begin(workload.get());
      }
      made.complete(null);
    } catch (InterruptedException | RuntimeException e) {
      made.completeExceptionally(e);
    }
  }

  private boolean havePlace() throws InterruptedException {
    while (!places.tryAcquire(100, TimeUnit.MILLISECONDS)) {
      if (stopped.getCount() == 0) {
        return false;
      }
    }
    return true;
  }

  private void begin(ScheduledDelivery one) {
    if (one.start() == Start.AT_END) {
      places.release();
      forTheEnd.add(() -> add(send(one)));
    } else {
      add(send(one).whenComplete((any, error) -> places.release()));
    }
    if (one.repeat() == Repeat.AT_END) {
      forTheEnd.add(() -> sent.add(sender.deliver(one.spec(), one.repeated())));
    }
  }

  private void add(CompletableFuture<Boolean> delivery) {
    sent.add(delivery.whenComplete((any, error) -> finished.incrementAndGet()));
  }

  /** Whether the delivery, and its repeat unless that is for the end, had a final answer. */
  private CompletableFuture<Boolean> send(ScheduledDelivery one) {
    CompletableFuture<Boolean> first = send(one.delay(), one.spec(), one.request());
    return switch (one.repeat()) {
      case AT_ONCE ->
          first.thenCombine(send(one.delay(), one.spec(), one.repeated()), Boolean::logicalAnd);
      case AFTER_RESPONSE ->
          first.thenCompose(
              answered ->
                  send(one.pause(), one.spec(), one.repeated())
                      .thenApply(again -> answered && again));
      case NEVER, AT_END -> first;
    };
  }

  private CompletableFuture<Boolean> send(Duration delay, DeliverySpec spec, Request request) {
    return Sender.after(delay).thenCompose(any -> sender.deliver(spec, request));
  }

  /** Starts nothing more, and returns when every outcome is in the history. */
  @Override
  public void close() {
    stop();
    sender.close();
  }
}
