/**
 * The wire format between the gateway and the job: identity, headers, encoding, topics and reject
 * reasons. Does not depend on Kafka, Flink or HTTP.
 */
package dev.hookline.contract;
