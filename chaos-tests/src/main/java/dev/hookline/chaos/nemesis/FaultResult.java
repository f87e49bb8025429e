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
   * Returns the start of the job's recovery time. Without a proven effect it is the time of
   * healing, so that an earlier checkpoint does not count as the recovery.
   */
  public Instant recoveryStart() {
    return tookEffect && fault.kind().recoversWithoutHealing() ? injectedAt : healedAt;
  }
}
