package dev.hookline.model;

/**
 * The event that an object's row comes from.
 *
 * @param version among rows with the same key, the highest version wins; see {@link Versions}
 */
public record Origin(String org, String source, String eventId, long version) {}
