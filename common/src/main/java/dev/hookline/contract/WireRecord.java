package dev.hookline.contract;

import java.util.Map;

/**
 * A Kafka record's key, headers and value, without a dependency on Kafka. If a header repeats, its
 * last value counts. The map and the arrays are shared, not copied.
 *
 * @param key null if the record has none
 * @param headers the headers in order; a value may be null
 * @param value null if the record has none
 */
public record WireRecord(byte[] key, Map<String, byte[]> headers, byte[] value) {}
