package dev.hookline.chaos.checker;

import java.util.Map;

/**
 * The measured values of a schedule, with their limits.
 *
 * @param drainSeconds from the end of the last delivery until the job had caught up
 * @param sizes by name, such as the bytes of the latest checkpoint or the keys in Redis
 * @param limits the maximum for each name
 */
public record Measurements(
    double drainSeconds,
    double drainTimeoutSeconds,
    Map<String, Long> sizes,
    Map<String, Long> limits) {}
