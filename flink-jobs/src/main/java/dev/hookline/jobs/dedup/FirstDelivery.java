package dev.hookline.jobs.dedup;

/**
 * The deduplication state of an identity, which describes its first delivery. Do not rename or move
 * this class or its components, because checkpoints refer to them by name.
 *
 * @param receivedAt epoch millis
 * @param hashPrefix the first 8 bytes of the content hash. A prefix is enough, because it only
 *     distinguishes a conflict from a duplicate, and neither of those is counted.
 * @param hookId empty if the provider sends none
 */
public record FirstDelivery(long receivedAt, long hashPrefix, String hookId) {}
