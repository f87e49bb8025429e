package dev.hookline.chaos.nemesis;

import java.time.Instant;

/**
 * The outcome of one injected fault.
 *
 * @param tookEffect whether the effect was proven
 * @param evidence the proof, or the reason why there is none
 * @param injectedAt equals {@code startedAt} if nothing was injected
 * @param injectorFailed whether the injector threw, which leaves the stack in an unknown state
 */
public record FaultResult(
    Fault fault,
    boolean tookEffect,
    String evidence,
    Instant startedAt,
    Instant injectedAt,
    Instant healedAt,
    boolean injectorFailed) {

  /**
   * Returns the time from which the job's recovery is measured. This is the injection if the job
   * can recover while the fault lasts, and otherwise the healing. It is also the healing if the
   * fault had no verified effect, so that an earlier checkpoint does not count as the recovery.
   */
  public Instant recoveryStart() {
    return tookEffect && fault.kind().recoversWithoutHealing() ? injectedAt : healedAt;
  }
}
