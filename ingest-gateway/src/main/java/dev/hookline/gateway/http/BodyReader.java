package dev.hookline.gateway.http;

import dev.hookline.contract.Topics;
import jakarta.servlet.ReadListener;
import jakarta.servlet.ServletInputStream;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Reads one request body asynchronously, so that a slow sender holds no thread. Size, memory and
 * time are limited. The size is checked while reading, because a body can be chunked or have a
 * false Content-Length. Memory is reserved before it is allocated.
 *
 * <p>After a rejection the rest of the body is read and discarded, for at most 2 s and 32 MiB. If a
 * server closes a connection with unread bytes, the connection is reset and the sender may not
 * receive the response.
 *
 * <p>The server calls the listener's methods one at a time, and the timer runs in its own thread.
 * This object's lock guards the state. The result is completed outside of the lock.
 */
final class BodyReader implements ReadListener {

  private static final int INITIAL_BUFFER_BYTES = 16 * 1024;
  private static final int MAX_BODY_BYTES = Topics.MAX_BODY_BYTES;
  private static final long MAX_DISCARDED_BYTES = 32L * 1024 * 1024;
  private static final Duration DISCARD_TIMEOUT = Duration.ofSeconds(2);

  private final CompletableFuture<BodyReadResult> result = new CompletableFuture<>();
  private final ServletInputStream in;
  private final InFlightBytes.Reservation reservation;
  private final ScheduledExecutorService timer;
  private final long contentLength;

  private byte[] buffer = new byte[0];
  private int size;
  private WebhookResponse rejection;
  private long discarded;
  private boolean done;
  private ScheduledFuture<?> timeoutTask;

  private BodyReader(
      HttpServletRequest request,
      InFlightBytes.Reservation reservation,
      ScheduledExecutorService timer)
      throws IOException {
    this.in = request.getInputStream();
    this.reservation = reservation;
    this.timer = timer;
    this.contentLength = request.getContentLengthLong();
  }

  /**
   * Starts reading. The request must be in asynchronous mode.
   *
   * @param reservation grows with the body; the caller closes it, unless the body is rejected
   * @param timeout how long reading the whole body may take
   */
  static CompletableFuture<BodyReadResult> read(
      HttpServletRequest request,
      InFlightBytes.Reservation reservation,
      ScheduledExecutorService timer,
      Duration timeout)
      throws IOException {
    BodyReader reader = new BodyReader(request, reservation, timer);
    synchronized (reader) {
      reader.scheduleTimeout(timeout, timedOut(timeout));
    }
    reader.in.setReadListener(reader);
    return reader.result;
  }

  /** Reads and discards a body, then completes with {@code response}. */
  static CompletableFuture<BodyReadResult> discard(
      HttpServletRequest request,
      InFlightBytes.Reservation reservation,
      ScheduledExecutorService timer,
      WebhookResponse response)
      throws IOException {
    BodyReader reader = new BodyReader(request, reservation, timer);
    synchronized (reader) {
      reader.reject(response);
    }
    reader.in.setReadListener(reader);
    return reader.result;
  }

  @Override
  public void onDataAvailable() throws IOException {
    BodyReadResult finished = null;
    synchronized (this) {
      while (!done && in.isReady()) {
        int count = in.read(readBuffer(), readOffset(), readLength());
        if (count < 0) {
          finished = finish();
        } else {
          finished = onBytesRead(count);
        }
      }
    }
    complete(finished);
  }

  @Override
  public void onAllDataRead() {
    BodyReadResult finished;
    synchronized (this) {
      finished = done ? null : finish();
    }
    complete(finished);
  }

  @Override
  public void onError(Throwable error) {
    BodyReadResult finished;
    synchronized (this) {
      WebhookResponse response =
          error instanceof TimeoutException
              ? WebhookResponse.problem(Problem.SLOW_BODY, "the connection was idle for too long")
              : WebhookResponse.problem(
                  Problem.INTERRUPTED,
                  "the body is shorter than declared, or its chunks are malformed");
      finished =
          done ? null : end(new BodyReadResult.Rejected(rejection == null ? response : rejection));
    }
    complete(finished);
  }

  private byte[] scratch() {
    return Scratch.BUFFER.get();
  }

  private byte[] readBuffer() {
    return rejection != null || size == buffer.length ? scratch() : buffer;
  }

  private int readOffset() {
    return rejection != null || size == buffer.length ? 0 : size;
  }

  private int readLength() {
    return rejection != null || size == buffer.length ? scratch().length : buffer.length - size;
  }

  /**
   * Records that {@code count} bytes were read into {@link #readBuffer()}. Returns the result if
   * reading has ended, otherwise null.
   */
  private BodyReadResult onBytesRead(int count) {
    if (rejection != null) {
      discarded += count;
      return discarded > MAX_DISCARDED_BYTES ? end(new BodyReadResult.Rejected(rejection)) : null;
    }
    if (size < buffer.length) {
      size += count;
      return null;
    }
    if (size + count > MAX_BODY_BYTES) {
      reject(tooLarge());
    } else if (!growTo(size + count)) {
      reject(
          WebhookResponse.problem(Problem.BUSY, "too many bytes are in flight; send again later"));
    } else {
      System.arraycopy(scratch(), 0, buffer, size, count);
      size += count;
    }
    return null;
  }

  /**
   * Grows the buffer to at least {@code needed} bytes. Returns false if the memory limit is
   * reached.
   */
  private boolean growTo(int needed) {
    int max = contentLength >= needed ? (int) contentLength : MAX_BODY_BYTES;
    int capacity =
        Math.min(max, Math.max(needed, Math.max(INITIAL_BUFFER_BYTES, 2 * buffer.length)));
    if (!reservation.grow(capacity)) {
      return false;
    }
    int before = buffer.length;
    buffer = Arrays.copyOf(buffer, capacity);
    reservation.shrink(before);
    return true;
  }

  private BodyReadResult finish() {
    if (rejection != null) {
      return end(new BodyReadResult.Rejected(rejection));
    }
    if (size < buffer.length) {
      if (!reservation.grow(size)) {
        return end(
            new BodyReadResult.Rejected(
                WebhookResponse.problem(
                    Problem.BUSY, "too many bytes are in flight; send again later")));
      }
      int before = buffer.length;
      buffer = Arrays.copyOf(buffer, size);
      reservation.shrink(before);
    }
    return end(new BodyReadResult.Complete(buffer));
  }

  private void reject(WebhookResponse response) {
    rejection = response;
    buffer = new byte[0];
    size = 0;
    reservation.close();
    scheduleTimeout(DISCARD_TIMEOUT, response);
  }

  private BodyReadResult end(BodyReadResult body) {
    done = true;
    buffer = new byte[0];
    if (timeoutTask != null) {
      timeoutTask.cancel(false);
    }
    return body;
  }

  private void scheduleTimeout(Duration timeout, WebhookResponse response) {
    if (timeoutTask != null) {
      timeoutTask.cancel(false);
    }
    boolean whileDiscarding = rejection != null;
    timeoutTask =
        timer.schedule(
            () -> timeOut(response, whileDiscarding), timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void timeOut(WebhookResponse response, boolean whileDiscarding) {
    BodyReadResult finished;
    synchronized (this) {
      boolean superseded = !whileDiscarding && rejection != null;
      finished = done || superseded ? null : end(new BodyReadResult.Rejected(response));
    }
    complete(finished);
  }

  private void complete(BodyReadResult body) {
    if (body != null) {
      body.match(
          complete -> null,
          rejected -> {
            reservation.close();
            return null;
          });
      result.complete(body);
    }
  }

  /**
   * Rejects a body whose Content-Length exceeds the limit. Other bodies are checked while reading.
   */
  static Optional<WebhookResponse> tooLarge(HttpServletRequest request) {
    return request.getContentLengthLong() > MAX_BODY_BYTES
        ? Optional.of(tooLarge())
        : Optional.empty();
  }

  private static WebhookResponse tooLarge() {
    return WebhookResponse.problem(
        Problem.TOO_LARGE,
        "the body is larger than the limit of " + MAX_BODY_BYTES + " bytes (25 MiB)");
  }

  private static WebhookResponse timedOut(Duration timeout) {
    return WebhookResponse.problem(
        Problem.SLOW_BODY,
        "the body was not received within " + timeout.toMillis() + " ms; send again");
  }

  /** One buffer per thread, for bytes that may be discarded. */
  private static final class Scratch {
    static final ThreadLocal<byte[]> BUFFER =
        ThreadLocal.withInitial(() -> new byte[INITIAL_BUFFER_BYTES]);
  }
}
