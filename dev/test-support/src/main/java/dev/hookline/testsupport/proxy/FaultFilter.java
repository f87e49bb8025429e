package dev.hookline.testsupport.proxy;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of one proxied connection into HTTP/1.1 requests and responses, and applies the
 * proxy's faults to them. A request starts with the first byte after a response, so pipelining and
 * "100 Continue" are not supported. The threads of both directions share one filter.
 */
final class FaultFilter {
  private static final String STATUS_OK = "HTTP/1.1 200";

  private final FaultyProxy proxy;
  private final HttpHead request = new HttpHead();
  private final HttpHead response = new HttpHead();

  /** The start of a response, buffered until its status shows whether to drop it. */
  private final ByteArrayOutputStream bufferedResponse = new ByteArrayOutputStream();

  private boolean responseStarted;
  private long bodyBytes;
  private @Nullable OneShotFault fault;
  private @Nullable RequestHold hold;
  private List<ResponseCounter> counters = List.of();
  private boolean waited;

  FaultFilter(FaultyProxy proxy) {
    this.proxy = proxy;
  }

  synchronized boolean isHeld() {
    return hold != null;
  }

  synchronized boolean startsSingleHold() {
    return hold != null && hold.isSingle() && !waited;
  }

  /** Waits while the current request is held. */
  void awaitHold() throws InterruptedException {
    RequestHold pendingHold;
    synchronized (this) {
      pendingHold = waited ? null : hold;
      waited = true;
    }
    if (pendingHold != null) {
      pendingHold.await();
    }
  }

  /**
   * Handles bytes from the client.
   *
   * @return the number of bytes to pass on; if it is less than {@code length}, the caller must cut
   *     the connection after them
   */
  synchronized int request(byte[] bytes, int length) {
    if (responseStarted) {
      reset();
    }
    int headBytes = 0;
    if (!request.isComplete()) {
      headBytes = request.add(bytes, length);
      if (request.isComplete()) {
        lookUpRules(request.text());
      }
    }
    if (fault == null || fault.dropsResponse()) {
      return length;
    }
    long bytesUntilCut = fault.bodyBytes() - bodyBytes;
    bodyBytes += length - headBytes;
    if (bodyBytes <= fault.bodyBytes()) {
      return length;
    }
    boolean applied = fault.markApplied();
    fault = null;
    return applied ? headBytes + (int) Math.max(0, bytesUntilCut) : length;
  }

  /**
   * Handles bytes from the server. If a fault is to drop the response, it does so only for status
   * 200.
   *
   * @return the bytes to pass on (none while waiting for the status), or an empty Optional if the
   *     caller must cut the connection
   */
  synchronized Optional<byte[]> response(byte[] bytes, int length) {
    responseStarted = true;
    if (!response.isComplete()) {
      response.add(bytes, length);
      if (response.isComplete()) {
        counters.forEach(counter -> counter.onResponse(response.text()));
      }
    }
    bufferedResponse.write(bytes, 0, length);
    if (fault != null && fault.dropsResponse()) {
      if (response.size() < STATUS_OK.length() && !response.isComplete()) {
        return Optional.of(new byte[0]);
      }
      if (response.text().startsWith(STATUS_OK) && fault.markApplied()) {
        fault = null;
        return Optional.empty();
      }
      releaseFault();
    } else if (fault != null && response.isComplete()) {
      releaseFault(); // the body was too short for the cut
    }
    byte[] forwarded = bufferedResponse.toByteArray();
    bufferedResponse.reset();
    return Optional.of(forwarded);
  }

  /**
   * Makes the {@link OneShotFault} that this request reserved available to other requests, unless
   * it was applied. Called when the request or the connection ends.
   */
  synchronized void releaseFault() {
    if (fault != null) {
      fault.unclaim();
      fault = null;
    }
  }

  private void reset() {
    releaseFault();
    hold = null;
    counters = List.of();
    request.reset();
    response.reset();
    responseStarted = false;
    bodyBytes = 0;
  }

  private void lookUpRules(String head) {
    fault = proxy.claimFault(head);
    hold = proxy.claimHold(head);
    counters = proxy.counters(head);
    waited = false;
  }
}
