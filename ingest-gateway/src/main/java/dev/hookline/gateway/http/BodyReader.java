package dev.hookline.gateway.http;

import dev.hookline.contract.Topics;
import dev.hookline.gateway.limit.Deadline;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.thread.Invocable;
import org.jspecify.annotations.Nullable;

/**
 * Reads one request body asynchronously, so that a slow sender does not occupy a thread. The reader
 * limits the body's size, memory and read time. It checks the size while reading, because a body
 * can be chunked, and it reserves memory as the bytes arrive, before allocating it. A newer request
 * can evict this one; see {@link InFlightLimiter}.
 *
 * <p>After a rejection, the rest of the body is read and discarded, for at most 2 s and 32 MiB.
 * Closing a connection that has unread bytes would reset it, and the sender might then never
 * receive the response.
 *
 * <p>Evictions and deadlines come from other threads, so the state is guarded by this object's
 * lock. The result is completed outside the lock.
 */
final class BodyReader implements Invocable.Task {

  private static final int INITIAL_BUFFER_BYTES = 32 * 1024;
  private static final long MAX_DISCARDED_BYTES = 32L * 1024 * 1024;
  private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(2);

  private final CompletableFuture<byte[]> result = new CompletableFuture<>();
  private final Request request;
  private final InvocationType type;

  /** Null if the body is only discarded. */
  private @Nullable Permit permit;

  private int maxBytes;
  private byte[] buffer = new byte[0];
  private int size;
  private @Nullable EarlyResponse rejection;
  private long discarded;
  private boolean done;

  /** Takes whether the reading, and what follows it, may run in the selector's thread. */
  BodyReader(Request request, boolean isQuick) {
    this.request = request;
    this.type = isQuick ? InvocationType.NON_BLOCKING : InvocationType.BLOCKING;
  }

  /**
   * Starts reading.
   *
   * @param permit holds the body's memory; the caller releases it, unless the body is rejected
   * @param timeout how long reading the whole body may take
   * @return the body, or a future that fails with an {@link EarlyResponse}
   */
  CompletableFuture<byte[]> read(Permit permit, int maxBytes, Duration timeout) {
    this.permit = permit;
    this.maxBytes = maxBytes;
    permit.onEviction(() -> reject(EarlyResponse.busy()));
    Deadline deadline = Deadline.in(timeout);
    run();
    deadline.onExpiry(result, () -> timeOut(timeout));
    return result;
  }

  /**
   * Returns a future that fails with the refusal. The body is read and discarded first, unless the
   * sender is still waiting for {@code 100-continue}.
   */
  CompletableFuture<byte[]> discard(EarlyResponse refusal) {
    if (request.getHeaders().contains("Expect")) {
      return CompletableFuture.failedFuture(refusal);
    }
    reject(refusal);
    run();
    return result;
  }

  @Override
  public InvocationType getInvocationType() {
    return type;
  }

  @Override
  public void run() {
    for (Content.Chunk chunk = request.read(); chunk != null; chunk = request.read()) {
      boolean goesOn = append(chunk.getByteBuffer());
      chunk.release();
      if (!goesOn || chunk.isLast() || Content.Chunk.isFailure(chunk)) {
        end(chunk.getFailure());
        return;
      }
    }
    request.demand(this);
  }

  /** Returns whether the reading should go on. */
  private synchronized boolean append(ByteBuffer bytes) {
    int count = bytes.remaining();
    if (rejection != null) {
      discarded += count;
    } else if (size + count > maxBytes) {
      reject(tooLarge(maxBytes));
    } else if (size + count > buffer.length && !growTo(size + count)) {
      reject(EarlyResponse.busy());
    } else {
      bytes.get(buffer, size, count);
      size += count;
    }
    return discarded <= MAX_DISCARDED_BYTES;
  }

  /**
   * Returns false if the memory limit is reached. A declared length is trusted only in steps,
   * because a stranger could otherwise reserve much memory with few bytes.
   */
  private boolean growTo(int needed) {
    boolean hasLength = request.getLength() >= needed;
    int step = Math.max(INITIAL_BUFFER_BYTES, (hasLength ? 4 : 2) * buffer.length);
    return resize(Math.clamp(step, needed, hasLength ? (int) request.getLength() : maxBytes));
  }

  private boolean resize(int capacity) {
    if (!permit.reserve(capacity)) {
      return false;
    }
    int previousCapacity = buffer.length;
    buffer = Arrays.copyOf(buffer, capacity);
    permit.release(previousCapacity);
    return true;
  }

  private synchronized void reject(EarlyResponse refusal) {
    if (!done && rejection == null) {
      rejection = refusal;
      buffer = new byte[0];
      if (permit != null) {
        permit.releaseAll();
      }
      Deadline.in(DISCARD_TIMEOUT).onExpiry(result, () -> timeOut(DISCARD_TIMEOUT));
    }
  }

  /** Makes the next read fail, so that no demand is pending when the response is written. */
  private synchronized void timeOut(Duration timeout) {
    if (!done) {
      String detail = "the body was not received within " + timeout.toMillis() + " ms; send again";
      reject(new EarlyResponse(Problem.SLOW_BODY, detail));
      request.fail(new TimeoutException());
    }
  }

  private void end(@Nullable Throwable failure) {
    byte[] body;
    synchronized (this) {
      if (failure != null) {
        reject(
            failure instanceof TimeoutException
                ? new EarlyResponse(Problem.SLOW_BODY, "the connection was idle for too long")
                : new EarlyResponse(
                    Problem.INTERRUPTED,
                    "the body is shorter than declared, or its chunks are malformed"));
      }
      if (rejection == null
          && !((size == buffer.length || resize(size)) && permit.markBodyComplete())) {
        reject(EarlyResponse.busy());
      }
      done = true;
      body = buffer;
      buffer = new byte[0];
    }
    if (rejection == null) {
      result.complete(body);
    } else {
      result.completeExceptionally(rejection);
    }
  }

  static EarlyResponse tooLarge(int maxBytes) {
    return new EarlyResponse(
        Problem.TOO_LARGE,
        "the body is larger than the limit of "
            + maxBytes
            + (maxBytes == Topics.MAX_BODY_BYTES
                ? " bytes (25 MiB)"
                : " bytes; configure fewer secrets for this source to raise it"));
  }
}
