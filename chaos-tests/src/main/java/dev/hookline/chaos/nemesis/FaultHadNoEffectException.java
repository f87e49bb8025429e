package dev.hookline.chaos.nemesis;

/**
 * Thrown if a fault found no process to hit, or if its effect could not be verified. The run of the
 * fault schedule is then inconclusive.
 */
public final class FaultHadNoEffectException extends Exception {

  private static final long serialVersionUID = 1L;

  public FaultHadNoEffectException(String message) {
    super(message);
  }
}
