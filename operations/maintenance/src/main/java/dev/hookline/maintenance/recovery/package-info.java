/** One procedure for a lost or restored ClickHouse, a lost state of the job, and a lost Kafka. */
@NullMarked
package dev.hookline.maintenance.recovery;

import org.jspecify.annotations.NullMarked;
