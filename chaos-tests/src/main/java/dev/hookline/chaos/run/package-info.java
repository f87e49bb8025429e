/** Runs schedules and reports their results. */
@NullMarked
package dev.hookline.chaos.run;

import org.jspecify.annotations.NullMarked;
