package dev.hookline.testsupport.proxy;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Optional;

/**
 * Finds the HTTP/1.1 requests of a connection and applies the faults. A request starts with the
 * first byte after an answer. Pipelining and "100 Continue" are not supported. The threads of both
 * directions share it.
 */
final class FaultFilter {
  private static final String DONE = "HTTP/1.1 200";

  /** What to do with a request, by its head. */
  interface Plans {
    /** Reserves a fault; null if there is none. */
    OneShotFault fault(String requestHead);

    /** The hold that applies; null if there is none. */
    RequestHold hold(String requestHead);

    /** The watches for its answer. */
    List<ResponseCounter> watches(String requestHead);
  }

  private final Plans plans;
  private final HttpHead request = new HttpHead();
  private final HttpHead answer = new HttpHead();

  /** The start of an answer, until it is clear whether to drop it. */
  private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

  private boolean answered;
  private long bodyBytes;
  private OneShotFault fault;
  private RequestHold hold;
  private List<ResponseCounter> watches = List.of();
  private boolean waited;

  FaultFilter(Plans plans) {
    this.plans = plans;
  }

  /** Whether the current request was held. */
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
    if (answered) {
      begin();
    }
    int at = 0;
    if (!request.isComplete()) {
      at = request.add(bytes, length);
      if (request.isComplete()) {
        plan(request.text());
      }
    }
    if (fault == null || fault.swallowsAnswer()) {
      return length;
    }
    long left = fault.bodyBytes() - bodyBytes;
    bodyBytes += length - at;
    if (bodyBytes <= fault.bodyBytes()) {
      return length;
    }
    boolean bitten = fault.bite();
    fault = null;
    return bitten ? at + (int) Math.max(0, left) : length;
  }

  /**
   * Handles bytes from the server. Only an answer with status 200 can be dropped.
   *
   * @return the bytes to pass on, none while the status is not known yet; empty to cut the
   *     connection
   */
  synchronized Optional<byte[]> answer(byte[] bytes, int length) {
    answered = true;
    if (hold != null) {
      hold.wasAnswered();
    }
    if (!answer.isComplete()) {
      answer.add(bytes, length);
      if (answer.isComplete()) {
        watches.forEach(watch -> watch.answered(answer.text()));
      }
    }
    kept.write(bytes, 0, length);
    if (fault != null && fault.swallowsAnswer()) {
      if (answer.size() < DONE.length() && !answer.isComplete()) {
        return Optional.of(new byte[0]);
      }
      if (answer.text().startsWith(DONE) && fault.bite()) {
        fault = null;
        return Optional.empty();
      }
      end();
    } else if (fault != null && answer.isComplete()) {
      end(); // the body was too short for the cut
    }
    byte[] passing = kept.toByteArray();
    kept.reset();
    return Optional.of(passing);
  }

  /** Returns an unused fault, after the end of the request or connection. */
  synchronized void end() {
    if (fault != null) {
      fault.giveBack();
      fault = null;
    }
  }

  private void begin() {
    end();
    hold = null;
    watches = List.of();
    request.begin();
    answer.begin();
    answered = false;
    bodyBytes = 0;
  }

  private void plan(String head) {
    fault = plans.fault(head);
    hold = plans.hold(head);
    watches = plans.watches(head);
    waited = false;
  }
}
