package dev.hookline.maintenance.recovery;

import java.time.Instant;

/**
 * A Kafka partition that has lost the end of its log.
 *
 * @param offset the first offset that is known to have lost its record
 * @param from when the last event before that offset was received; the epoch if it is unknown
 * @param until when a recovery found the truncation
 */
public record Truncation(int partition, long offset, Instant from, Instant until) {}
