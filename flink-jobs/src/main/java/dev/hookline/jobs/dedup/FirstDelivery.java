package dev.hookline.jobs.dedup;

/**
 * The state of an identity: its first delivery.
 *
 * @param receivedAt milliseconds since 1970 UTC
 * @param hashPrefix the first 8 bytes of the content hash. They only tell a conflict from a
 *     duplicate, and neither becomes a row
 * @param hookId empty if the provider gives none
 */
public record FirstDelivery(long receivedAt, long hashPrefix, String hookId) {}
