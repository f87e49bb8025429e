package dev.hookline.gateway.claim;

import dev.hookline.gateway.limit.Deadline;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;

/**
 * Sends commands to Redis from one thread, all that are queued as one pipeline. Their callbacks run
 * in this thread too, so it claims a group of deliveries, hands them to Kafka's producer, and
 * writes the responses of those that Kafka has acknowledged by then. It never waits for Kafka.
 */
final class RedisBatcher implements AutoCloseable {
  private static final int QUEUE_CAPACITY = 10_000;
  private static final int MAX_BATCH_SIZE = 500;

  /** A busy gateway waits this long for a larger group. A lone delivery does not wait. */
  private static final Duration LINGER = Duration.ofMillis(1);

  private final RedisClient client;
  private final BlockingQueue<Call> queue = new ArrayBlockingQueue<>(QUEUE_CAPACITY);
  private final Thread sender = new Thread(this::sendUntilClosed, "redis-claims");

  /** Adds one command to a pipeline. */
  interface RedisCommand extends Function<AbstractPipeline, Response<?>> {}

  private record Call(RedisCommand command, CompletableFuture<Object> reply) {}

  /** Starts the sender thread. The batcher takes ownership of the client and closes it. */
  RedisBatcher(RedisClient client) {
    this.client = client;
    sender.setDaemon(true);
    sender.start();
  }

  /** Returns Redis's reply, which may be null, or a failure. Callbacks must not block. */
  CompletableFuture<Object> send(RedisCommand command, Duration timeout) {
    Call call = new Call(command, new CompletableFuture<>());
    if (!queue.offer(call)) {
      return CompletableFuture.failedFuture(
          new RejectedExecutionException(
              "the Redis queue is full (" + QUEUE_CAPACITY + " commands)"));
    }
    Deadline.in(timeout)
        .onExpiry(call.reply, () -> call.reply.completeExceptionally(new TimeoutException()));
    return call.reply;
  }

  private void sendUntilClosed() {
    try {
      while (true) {
        List<Call> batch = new ArrayList<>(List.of(queue.take()));
        queue.drainTo(batch, MAX_BATCH_SIZE - 1);
        batch.removeIf(call -> call.reply.isDone()); // timed out
        sendBatch(batch);
        if (batch.size() > 1 && queue.size() < MAX_BATCH_SIZE) {
          Thread.sleep(LINGER);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void sendBatch(List<Call> batch) {
    List<Response<?>> responses = new ArrayList<>();
    try (AbstractPipeline pipeline = client.pipelined()) {
      batch.forEach(call -> responses.add(call.command.apply(pipeline)));
    } catch (RuntimeException e) {
      batch.forEach(call -> call.reply.completeExceptionally(e));
      return;
    }
    for (int i = 0; i < batch.size(); i++) {
      try {
        batch.get(i).reply.complete(responses.get(i).get());
      } catch (RuntimeException e) { // Redis rejected only this command
        batch.get(i).reply.completeExceptionally(e);
      }
    }
  }

  @Override
  public void close() {
    sender.interrupt();
    client.close();
  }
}
