package dev.hookline.reconciler;

import java.util.List;

/**
 * The result of a run.
 *
 * @param compared deliveries in the provider's lists
 * @param redelivered redeliveries requested from GitHub, or sent for GitLab
 * @param problems what an operator has to fix, a line each
 */
public record ReconcileResult(long compared, int redelivered, List<String> problems) {}
