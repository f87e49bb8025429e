package dev.hookline.chaos.nemesis;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;

/**
 * Injects a single fault, verifies its effect and heals it. Every step has a timeout. A step that
 * returns a string returns a description of the observed effect, which may be empty, and throws
 * {@link FaultHadNoEffectException} if the effect was not observed.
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

  /** Returns when the fault took effect, if that was well before {@link #inject} returned. */
  default Optional<Instant> injectedAt() {
    return Optional.empty();
  }

  /** Returns when the fault ended, if that was well before {@link #heal} was called. */
  default Optional<Instant> healedAt() {
    return Optional.empty();
  }

  /** A fault that ends with {@link #inject}, so that its duration is ignored. */
  interface OneShot extends FaultInjector {}
}
