/** Decodes each Kafka record into an event, or into a reject if the record is invalid. */
@NullMarked
package dev.hookline.jobs.decode;

import org.jspecify.annotations.NullMarked;
