package dev.hookline.reconciler;

import java.util.List;

/**
 * The result of one run of a reconciler.
 *
 * @param compared the number of deliveries in the provider's lists that were checked
 * @param redelivered the number of redeliveries that were requested from GitHub, or sent from
 *     GitLab's log
 * @param problems what an operator has to fix, a line each
 */
public record ReconcileResult(long compared, int redelivered, List<String> problems) {}
