package dev.hookline.chaos.nemesis;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Injects one fault, once. Every step has a timeout. Steps that return a string return the evidence
 * of the effect, which may be empty. They throw {@link FaultHadNoEffectException} if it is missing.
 */
public interface FaultInjector {

  /** Injects the fault. */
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

  /** Returns the time of the effect, if that was well before {@link #inject} ended. */
  default Optional<Instant> injectedAt() {
    return Optional.empty();
  }

  /** Returns the time of healing, if that was well before {@link #heal} was called. */
  default Optional<Instant> healedAt() {
    return Optional.empty();
  }

  /** A fault that ends with {@link #inject}, so that its duration is ignored. */
  interface OneShot extends FaultInjector {}
}
