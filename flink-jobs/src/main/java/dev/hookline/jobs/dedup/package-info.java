/** Drops duplicates, so that each event counts once. */
@NullMarked
package dev.hookline.jobs.dedup;

import org.jspecify.annotations.NullMarked;
