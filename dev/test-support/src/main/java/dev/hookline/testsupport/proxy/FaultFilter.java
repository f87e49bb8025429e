package dev.hookline.testsupport.proxy;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Finds the HTTP/1.1 requests of a connection and applies the faults. A request starts with the
 * first byte after a response. Pipelining and "100 Continue" are not supported. The threads of both
 * directions share it.
 */
final class FaultFilter {
  private static final String STATUS_OK = "HTTP/1.1 200";

  /** What to do with a request, by its head. */
  interface Rules {
    /** Reserves a fault; null if there is none. */
    @Nullable OneShotFault fault(String requestHead);

    /** The hold that applies; null if there is none. */
    @Nullable RequestHold hold(String requestHead);

    /** The counters for its response. */
    List<ResponseCounter> counters(String requestHead);
  }

  private final Rules rules;
  private final HttpHead request = new HttpHead();
  private final HttpHead response = new HttpHead();

  /** The start of a response, until it is clear whether to drop it. */
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

  private boolean responseStarted;
  private long bodyBytes;
  private @Nullable OneShotFault fault;
  private @Nullable RequestHold hold;
  private List<ResponseCounter> counters = List.of();
  private boolean waited;

  FaultFilter(Rules rules) {
    this.rules = rules;
  }

  synchronized boolean isHeld() {
    return hold != null;
  }

  /** Waits while the current request is held. */
  void awaitHold() throws InterruptedException {
    RequestHold waiting;
    synchronized (this) {
      waiting = waited ? null : hold;
      waited = true;
    }
    if (waiting != null) {
      waiting.await();
    }
  }

  /**
   * Handles bytes from the client.
   *
   * @return the number of bytes to pass on; if less than {@code length}, cut the connection then
   */
  synchronized int request(byte[] bytes, int length) {
    if (responseStarted) {
      begin();
    }
    int at = 0;
    if (!request.isComplete()) {
      at = request.add(bytes, length);
      if (request.isComplete()) {
        plan(request.text());
      }
    }
    if (fault == null || fault.dropsResponse()) {
      return length;
    }
    long left = fault.bodyBytes() - bodyBytes;
    bodyBytes += length - at;
    if (bodyBytes <= fault.bodyBytes()) {
      return length;
    }
    boolean applied = fault.markApplied();
    fault = null;
    return applied ? at + (int) Math.max(0, left) : length;
  }

  /**
   * Handles bytes from the server. Only a response with status 200 can be dropped.
   *
   * @return the bytes to pass on, none while the status is not known yet; empty to cut the
   *     connection
   */
  synchronized Optional<byte[]> response(byte[] bytes, int length) {
    responseStarted = true;
    if (hold != null) {
      hold.markAnswered();
    }
    if (!response.isComplete()) {
      response.add(bytes, length);
      if (response.isComplete()) {
        counters.forEach(counter -> counter.onResponse(response.text()));
      }
    }
    kept.write(bytes, 0, length);
    if (fault != null && fault.dropsResponse()) {
      if (response.size() < STATUS_OK.length() && !response.isComplete()) {
        return Optional.of(new byte[0]);
      }
      if (response.text().startsWith(STATUS_OK) && fault.markApplied()) {
        fault = null;
        return Optional.empty();
      }
      end();
    } else if (fault != null && response.isComplete()) {
      end(); // the body was too short for the cut
    }
    byte[] passing = kept.toByteArray();
    kept.reset();
    return Optional.of(passing);
  }

  /** Returns an unused fault, after the end of the request or connection. */
  synchronized void end() {
    if (fault != null) {
      fault.unclaim();
      fault = null;
    }
  }

  private void begin() {
    end();
    hold = null;
    counters = List.of();
    request.begin();
    response.begin();
    responseStarted = false;
    bodyBytes = 0;
  }

  private void plan(String head) {
    fault = rules.fault(head);
    hold = rules.hold(head);
    counters = rules.counters(head);
    waited = false;
  }
}
