package dev.hookline.gateway.http;

import dev.hookline.contract.Topics;
import dev.hookline.gateway.limit.InFlightLimiter;
import dev.hookline.gateway.limit.InFlightLimiter.Permit;
import dev.hookline.gateway.respond.EarlyResponse;
import dev.hookline.gateway.respond.Problem;
import dev.hookline.gateway.respond.WebhookResponse;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Reads one request body asynchronously, so that a slow sender does not occupy a thread. The reader
 * limits the body's size, memory and read time. It checks the size while reading, because a body
 * can be chunked or have a false Content-Length, and it reserves memory as the bytes arrive, before
 * allocating it. A newer request can evict this one; see {@link InFlightLimiter}.
 *
 * <p>After a rejection, the rest of the body is read and discarded, for at most 2 s and 32 MiB.
 * Closing a connection that has unread bytes would reset it, and the sender might then never
 * receive the response.
 *
 * <p>The server calls the listener's methods one at a time, but the timer runs in its own thread,
 * so the state is guarded by this object's lock. The result is completed outside the lock.
 */
final class BodyReader implements ReadListener {

  private static final int INITIAL_BUFFER_BYTES = 16 * 1024;
  private static final long MAX_DISCARDED_BYTES = 32L * 1024 * 1024;
  private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(2);

  /** One buffer per thread, for bytes that have no reserved memory yet or are discarded. */
  private static final ThreadLocal<byte[]> SCRATCH =
      ThreadLocal.withInitial(() -> new byte[INITIAL_BUFFER_BYTES]);

  private final CompletableFuture<byte[]> result = new CompletableFuture<>();
  private final ServletInputStream in;

  /** Null if the body is only discarded. */
  private final @Nullable Permit permit;

  private final int maxBytes;
  private final ScheduledExecutorService timer;
  private final long contentLength;

  private byte[] buffer = new byte[0];
  private int size;
  private EarlyResponse rejection;
  private long discarded;
  private boolean done;
  private ScheduledFuture<?> timeoutTask;

  private BodyReader(
      HttpServletRequest request,
      @Nullable Permit permit,
      int maxBytes,
      ScheduledExecutorService timer)
      throws IOException {
    this.in = request.getInputStream();
    this.permit = permit;
    this.maxBytes = maxBytes;
    this.timer = timer;
    this.contentLength = request.getContentLengthLong();
  }

  /**
   * Starts reading. The request must be in asynchronous mode.
   *
   * @param permit holds the body's memory; the caller releases it, unless the body is rejected
   * @param timeout how long reading the whole body may take
   * @return the body, or a future that fails with an {@link EarlyResponse}
   */
  static CompletableFuture<byte[]> read(
      HttpServletRequest request,
      Permit permit,
      int maxBytes,
      ScheduledExecutorService timer,
      Duration timeout)
      throws IOException {
    BodyReader reader = new BodyReader(request, permit, maxBytes, timer);
    synchronized (reader) {
      reader.scheduleTimeout(timeout, () -> reader.end(timedOut(timeout)));
    }
    permit.onEviction(reader::evict);
    reader.in.setReadListener(reader);
    return reader.result;
  }

  /**
   * Completes with the refusal's response. The body is read and discarded first, unless it is empty
   * or the sender is still waiting for {@code 100-continue}.
   */
  static CompletableFuture<WebhookResponse> discard(
      HttpServletRequest request, ScheduledExecutorService timer, EarlyResponse refusal) {
    if (request.getHeader("Expect") != null || request.getContentLengthLong() == 0) {
      return CompletableFuture.completedFuture(refusal.response());
    }
    try {
      BodyReader reader = new BodyReader(request, null, 0, timer);
      synchronized (reader) {
        reader.reject(refusal);
      }
      reader.in.setReadListener(reader);
      return reader.result.handle((never, error) -> refusal.response());
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public void onDataAvailable() throws IOException {
    while (true) {
      // Hold the lock for one read at a time, so that an eviction or a timeout does not have to
      // wait until a long body has been read.
      synchronized (this) {
        if (done || !in.isReady()) {
          return;
        }
        int count =
            size < buffer.length
                ? in.read(buffer, size, buffer.length - size)
                : in.read(SCRATCH.get());
        if (count >= 0) {
          onBytesRead(count);
        }
        if (count < 0 || discarded > MAX_DISCARDED_BYTES) {
          break;
        }
      }
    }
    onAllDataRead();
  }

  @Override
  public void onAllDataRead() {
    end(null);
  }

  @Override
  public void onError(Throwable error) {
    end(
        error instanceof TimeoutException
            ? new EarlyResponse(Problem.SLOW_BODY, "the connection was idle for too long")
            : new EarlyResponse(
                Problem.INTERRUPTED,
                "the body is shorter than declared, or its chunks are malformed"));
  }

  /**
   * Records that {@code count} bytes were read into the buffer, or into {@link #SCRATCH} if the
   * buffer is full.
   */
  private void onBytesRead(int count) {
    if (rejection != null) {
      discarded += count;
    } else if (size < buffer.length) {
      size += count;
    } else if (size + count > maxBytes) {
      reject(tooLarge(maxBytes));
    } else if (!growTo(size + count)) {
      reject(EarlyResponse.busy());
    } else {
      System.arraycopy(SCRATCH.get(), 0, buffer, size, count);
      size += count;
    }
  }

  /**
   * Grows the buffer to at least {@code needed} bytes. Returns false if the memory limit is
   * reached.
   */
  private boolean growTo(int needed) {
    int max = contentLength >= needed ? (int) contentLength : maxBytes;
    return resize(
        Math.min(max, Math.max(needed, Math.max(INITIAL_BUFFER_BYTES, 2 * buffer.length))));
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

  private synchronized void evict() {
    if (!done && rejection == null) {
      reject(EarlyResponse.busy());
    }
  }

  private void reject(EarlyResponse refusal) {
    rejection = refusal;
    buffer = new byte[0];
    size = 0;
    releaseMemory();
    scheduleTimeout(DISCARD_TIMEOUT, () -> end(refusal));
  }

  private void releaseMemory() {
    if (permit != null) {
      permit.releaseAll();
    }
  }

  /**
   * Stops reading and completes the result, unless that has happened already.
   *
   * @param error null if the whole body has arrived; an earlier rejection takes precedence
   */
  private void end(@Nullable EarlyResponse error) {
    EarlyResponse refusal;
    byte[] body;
    synchronized (this) {
      if (done) {
        return;
      }
      refusal = rejection == null ? error : rejection;
      if (refusal == null
          && !((size == buffer.length || resize(size)) && permit.markBodyComplete())) {
        refusal = EarlyResponse.busy();
      }
      done = true;
      timeoutTask.cancel(false);
      body = buffer;
      buffer = new byte[0];
    }
    if (refusal == null) {
      result.complete(body);
    } else {
      releaseMemory();
      result.completeExceptionally(refusal);
    }
  }

  private void scheduleTimeout(Duration timeout, Runnable action) {
    if (timeoutTask != null) {
      timeoutTask.cancel(false);
    }
    timeoutTask = timer.schedule(action, timeout.toNanos(), TimeUnit.NANOSECONDS);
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

  private static EarlyResponse timedOut(Duration timeout) {
    return new EarlyResponse(
        Problem.SLOW_BODY,
        "the body was not received within " + timeout.toMillis() + " ms; send again");
  }
}
