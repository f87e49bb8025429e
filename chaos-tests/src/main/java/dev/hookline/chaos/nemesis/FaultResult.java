package dev.hookline.chaos.nemesis;

import java.time.Instant;

/**
 * The outcome of one injected fault.
 *
 * @param tookEffect whether the effect was proven
 * @param evidence the observed effect, or why no effect was observed
 * @param injectedAt equals {@code startedAt} if nothing was injected
 * @param injectorFailed whether the injector threw a runtime exception, which leaves the stack in
 *     an unknown state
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
   * Returns the time from which the job's recovery is measured, which is normally {@code healedAt}.
   * It is {@code injectedAt} if the fault took effect and is of a kind from which the job can
   * recover without healing.
   */
  public Instant recoveryStart() {
    return tookEffect && fault.kind().recoversWithoutHealing() ? injectedAt : healedAt;
  }
}
