/**
 * The wire format between the gateway and the job: identity, headers, encoding, topics and reject
 * reasons. Does not depend on Kafka, Flink or HTTP.
 */
@NullMarked
package dev.hookline.contract;

import org.jspecify.annotations.NullMarked;
