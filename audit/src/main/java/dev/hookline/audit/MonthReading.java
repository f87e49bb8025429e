package dev.hookline.audit;

import java.time.Instant;

/**
 * One reading of a month's parts in {@code normalized_events} and {@code event_keys}.
 *
 * @param surplus how many more rows of events than of keys were added since the last comparison
 */
record MonthReading(
    long month,
    long eventRows,
    long keyRows,
    long lastDelete,
    long nextEventBlock,
    long nextKeyBlock,
    long surplus,
    boolean hasChanged,
    boolean isDue,
    Instant readAt) {}
