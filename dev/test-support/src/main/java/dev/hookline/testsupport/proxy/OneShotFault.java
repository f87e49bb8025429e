package dev.hookline.testsupport.proxy;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;

/** A fault that a {@link FaultyProxy} applies to the first matching request. Thread-safe. */
public final class OneShotFault {

  private enum State {
    ARMED,
    CLAIMED,
    APPLIED,
    DISARMED
  }

  private final String marker;
  private final long bodyBytes;
  private final AtomicReference<State> state = new AtomicReference<>(State.ARMED);

  private OneShotFault(String marker, long bodyBytes) {
    this.marker = Objects.requireNonNull(marker, "marker");
    this.bodyBytes = bodyBytes;
  }

  static OneShotFault cutBody(String marker, long bodyBytes) {
    return new OneShotFault(marker, bodyBytes);
  }

  static OneShotFault dropResponse(String marker) {
    return new OneShotFault(marker, Long.MAX_VALUE);
  }

  /**
   * Returns whether the fault was applied. A test must check this, or it may have tested nothing.
   */
  public boolean wasApplied() {
    return state.get() == State.APPLIED;
  }

  /** Cancels the fault unless it was applied. */
  public void disarm() {
    state.updateAndGet(current -> current == State.APPLIED ? State.APPLIED : State.DISARMED);
  }

  /** Returns whether the fault was applied or cancelled. */
  boolean isOver() {
    return state.get() == State.APPLIED || state.get() == State.DISARMED;
  }

  boolean dropsResponse() {
    return bodyBytes == Long.MAX_VALUE;
  }

  /** Returns how many bytes of the request's body are forwarded before the connection is cut. */
  long bodyBytes() {
    return bodyBytes;
  }

  /** Reserves the fault for a request, if it matches and no other request has it. */
  boolean claim(String requestHead) {
    return requestHead.contains(marker) && state.compareAndSet(State.ARMED, State.CLAIMED);
  }

  /**
   * Makes the fault available again, after the request that reserved it has ended without
   * triggering it.
   */
  void unclaim() {
    state.compareAndSet(State.CLAIMED, State.ARMED);
  }

  /** Marks the fault as applied. Returns false if it was cancelled after it was reserved. */
  boolean markApplied() {
    return state.compareAndSet(State.CLAIMED, State.APPLIED);
  }

  @Override
  public String toString() {
    String what = dropsResponse() ? "drop the response" : "cut after " + bodyBytes + " bytes";
    return what + " of a request with '" + marker + "': " + state.get();
  }
}
