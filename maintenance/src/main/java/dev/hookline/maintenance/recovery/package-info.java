/**
 * The recovery procedure, which handles a lost or restored ClickHouse database, the loss of the
 * job's state, and the loss of Kafka's data.
 */
@NullMarked
package dev.hookline.maintenance.recovery;

import org.jspecify.annotations.NullMarked;
