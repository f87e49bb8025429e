/** Reads, replays and drops rejected events. */
@NullMarked
package dev.hookline.maintenance.rejects;

import org.jspecify.annotations.NullMarked;
