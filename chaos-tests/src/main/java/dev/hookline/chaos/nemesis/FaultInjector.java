package dev.hookline.chaos.nemesis;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Injects a single fault, verifies its effect and heals it. Every step has a timeout. {@link
 * #inject} and the verify methods return a description of the effect that they observed, which may
 * be empty, and throw {@link FaultHadNoEffectException} if the expected effect did not occur.
 */
public interface FaultInjector {

  /** Injects the fault, and returns the evidence of its effect. */
  String inject() throws FaultHadNoEffectException, IOException, InterruptedException;

  /** Verifies the effect at the end of the fault's duration. */
  default String verifyBeforeHeal()
      throws FaultHadNoEffectException, IOException, InterruptedException {
    return "";
  }

  /** Restores the component. It is called even if an earlier step has failed. */
  void heal() throws InterruptedException;

  /** Verifies an effect that is visible only after healing. */
  default String verifyAfterHeal() throws FaultHadNoEffectException, InterruptedException {
    return "";
  }

  /**
   * Returns the time at which the fault took effect, or empty to use the time at which {@link
   * #inject} returned.
   */
  default Optional<Instant> injectedAt() {
    return Optional.empty();
  }

  /**
   * Returns the time at which the fault ended, or empty to use the time at which {@link #heal}
   * returned.
   */
  default Optional<Instant> healedAt() {
    return Optional.empty();
  }

  /**
   * An injector whose fault is healed right after {@link #inject}, without waiting for the fault's
   * duration.
   */
  interface OneShot extends FaultInjector {}
}
