package dev.hookline.chaos.nemesis;

/** A fault found no process or had no proven effect, so the schedule is inconclusive. */
public final class FaultHadNoEffectException extends Exception {

  private static final long serialVersionUID = 1L;

  /** Creates an exception whose message says which evidence is missing. */
  public FaultHadNoEffectException(String message) {
    super(message);
  }
}
