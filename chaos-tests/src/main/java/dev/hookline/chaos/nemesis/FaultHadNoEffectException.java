package dev.hookline.chaos.nemesis;

/** A fault found no process or had no proven effect, so the schedule is inconclusive. */
final class FaultHadNoEffectException extends Exception {

  private static final long serialVersionUID = 1L;

  FaultHadNoEffectException(String message) {
    super(message);
  }
}
