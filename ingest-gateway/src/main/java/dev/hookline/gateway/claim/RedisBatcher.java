package dev.hookline.gateway.claim;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.Response;

/**
 * Sends commands to Redis from one thread. All queued commands go out as one pipeline, so a busy
 * gateway needs few round trips and an idle one adds no delay.
 */
final class RedisBatcher implements AutoCloseable {
  private static final int QUEUE_CAPACITY = 10_000;
  private static final int MAX_BATCH_SIZE = 500;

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
    return queue.offer(call)
        ? call.reply.orTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS)
        : CompletableFuture.failedFuture(
            new RejectedExecutionException(
                "the Redis queue is full (" + QUEUE_CAPACITY + " commands)"));
  }

  private void sendUntilClosed() {
    try {
      while (true) {
        List<Call> batch = new ArrayList<>(List.of(queue.take()));
        queue.drainTo(batch, MAX_BATCH_SIZE - 1);
        batch.removeIf(call -> call.reply.isDone()); // timed out
        sendBatch(batch);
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
