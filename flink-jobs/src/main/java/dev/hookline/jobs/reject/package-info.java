/** Rejected records and events, and the dead-letter topic. */
@NullMarked
package dev.hookline.jobs.reject;

import org.jspecify.annotations.NullMarked;
