package dev.hookline.facts.failure;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a rollout: whether it failed, when it recovered, and whether it was rework.
 *
 * @param failure "incident", "rolled back", "reverted", "failure status", "hotfix" or "correction";
 *     null if it did not fail
 * @param rolledBackAt null unless a rollback replaced it
 * @param recoveredAt null unless it failed and recovered
 * @param isRework whether it repaired an earlier rollout
 */
public record Outcome(
    @Nullable String failure,
    @Nullable Instant rolledBackAt,
    @Nullable Instant recoveredAt,
    long incidents,
    boolean isRework) {

  /** The outcome of a deployment that is in no rollout. */
  public static final Outcome NONE = new Outcome(null, null, null, 0, false);
}
